// Python with default options, beside native CPython and Dask: `pnpm bench python [PART]...`.

import { withDev } from "./lib/dev.ts";
import { runParts } from "./lib/parts.ts";
import type { Bench } from "./lib/report.ts";
import { callRows, labMapRows, nativeRows, roundsRows } from "./python/lab.ts";
import { mapRows, secondMapRows, sklearnRows, submitRows } from "./python/maps.ts";
import { nativeSmallRows } from "./python/pool.ts";
import { arrayRows, plainRows, priceRows } from "./python/workloads.ts";

export const run: Bench = (context) =>
  runParts(
    context.args,
    Object.entries({
      plain: () => plainRows(context),
      arrays: () => arrayRows(context),
      price: () => withDev(0, (conun) => priceRows(conun, context)),
      map: () => withDev(0, (_, dev) => mapRows(dev, context)),
      call: () => callRows(context),
      rounds: () => roundsRows(context),
      "lab-map": () => labMapRows(context),
      native: () => nativeRows(context),
      small: () => nativeSmallRows(context),
      sklearn: () => sklearnRows(context),
      submit: () => withDev(0, (_, dev) => submitRows(dev, context)),
      second: () => withDev(0, (_, dev) => secondMapRows(dev, context)),
    }),
  );
