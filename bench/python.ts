// Python with default options, beside native CPython and Dask: `pnpm bench python [map] [second]`.
import { runParts } from "./lib/parts.ts";
import type { Bench } from "./lib/report.ts";
import { withDev } from "./plan/network.ts";
import { mapRows, secondMapRows } from "./python/maps.ts";

export const run: Bench = (context) =>
  runParts(
    context.args,
    Object.entries({
      map: () => withDev(0, (_, dev) => mapRows(dev, context)),
      second: () => withDev(0, (_, dev) => secondMapRows(dev, context)),
    }),
  );
