// Tiny Python calls through a lab's scheduler, with two machines of one thread. They take turns with Dask.
import { at } from "../../scripts/lib/workspace.ts";
import { median } from "../lib/figures.ts";
import type { BenchContext, Row } from "../lib/report.ts";
import { cacheImage, daskRows, repeat, secondsRow, withUser } from "../python/lab.ts";

const SCRIPT = at("bench", "breadth", "tiny_calls.py");
const CASES = [
  { name: "submits", step: "submits 10000", goal: 0.25 },
  { name: "map_100", ratio: "map_over_dask_100", step: "one_map 100", goal: 2 },
  { name: "map_10000", ratio: "map_over_dask_10000", step: "one_map 10000", goal: 1.6 },
] as const;

export function pythonRows(context: BenchContext): Promise<Row[]> {
  const measure: Parameters<typeof withUser>[1] = async (user) => {
    await cacheImage(user, SCRIPT);
    using script = user.start(SCRIPT);
    const time = async (step: string, side: string): Promise<number> => Number(await script.ask(`${step} ${side}`));
    const rows: Row[] = [];
    for (const one of CASES) {
      context.log(one.name);
      const runs = await repeat(context, async () => ({
        dask: await time(one.step, "dask"),
        own: await time(one.step, "conun"),
      }));
      const [ratio, dask] = daskRows(one.name, one.goal, median(runs.own), runs.dask) as [Row, Row];
      rows.push({ ...ratio, ...("ratio" in one && { name: one.ratio }) }, secondsRow(one.name, runs.own), dask);
    }
    const { own } = await repeat(context, async () => ({ own: await time("one_map 1", "conun") }));
    return [...rows, { ...secondsRow("small_map", own), goal: 0.1 }];
  };
  return withUser(context.signal, measure);
}
