// How far public fleets grow beyond their coordinators' cores, among colluders.
import { round } from "../lib/figures.ts";
import type { BenchContext, Row } from "../lib/report.ts";
import { type GrowthMeasured, type GrowthScenario, measureGrowth } from "./growth/scenario.ts";
import { row } from "./row.ts";

const NEWCOMERS = 100;

const percent = (share: number): string => `${Math.round(100 * share)} %`;

const useNote = ({ busyShare, checkShare, startHours }: GrowthMeasured): string =>
  `${percent(busyShare)} of the threads were busy, ${percent(checkShare)} of that with checks${startHours ? `; half of them after ${Math.round(startHours)} h` : ""}`;

function forgingRow(name: string, { cheatOverHonest, forfeited, forgeries, wrongPaid }: GrowthMeasured): Row {
  const note = `${forgeries} forgeries, ${wrongPaid} batches with one became final; ${Math.round(forfeited)} CON forfeited`;
  return row(name, cheatOverHonest, "x", null, note);
}

export async function growthRows(context: BenchContext): Promise<Row[]> {
  const measure = async (tasks: GrowthScenario["tasks"], forges: boolean, newcomers = 0): Promise<GrowthMeasured> => {
    const measured = await measureGrowth({ tasks, forges, newcomers, seed: 1 }, context);
    if (measured.honestExcluded > 0) throw new Error(`${measured.honestExcluded} honest nodes were excluded`);
    return measured;
  };
  const short = await measure("short", true, NEWCOMERS);
  const long = await measure("long", true);
  const sampled = await measure("sampled", true);
  const copying = await measure("short", false);
  const cheats = [
    forgingRow("cheat_forging", short),
    forgingRow("cheat_forging_long", long),
    row("cheat_copying", copying.cheatOverHonest, "x", null),
  ];
  const honestNote = `on short tasks, an honest thread earns ${round(short.honestHourlyPay)} CON for an hour of computing`;
  return [
    row("threads_per_core", short.threadsPerCore, "threads", 40, useNote(short)),
    row("long_threads_per_core", long.threadsPerCore, "threads", 20, "coordinators compute every confirmation"),
    row("sampled_threads_per_core", sampled.threadsPerCore, "threads", null, useNote(sampled)),
    row(
      "coordinator_over_worker",
      short.coordinatorOverWorker,
      "x",
      3,
      `${round(long.coordinatorOverWorker)} on long tasks`,
    ),
    row("newcomer_hours", short.newcomerHours ?? Number.NaN, "h", 24),
    row("cheat_over_honest", Math.max(...cheats.map(({ value }) => value)), "x", 1, honestNote),
    ...cheats,
  ];
}
