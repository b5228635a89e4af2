// Long tasks among faulty workers, while their requester is away.
import { round } from "../lib/figures.ts";
import { runIsolated } from "../lib/isolated.ts";
import type { BenchContext, Row } from "../lib/report.ts";
import type { Role } from "./home-worker.ts";

export interface LongScenario {
  readonly tasks: number;
  readonly segments: number;
  /** Passed as `--segment-seconds`; without it, segments have their default length. */
  readonly segmentSeconds?: number;
  readonly honest: number;
  readonly faulty: readonly Role[];
  /** Whether a count of the workers' messages goes to standard error. */
  readonly trace?: boolean;
}

export interface LongMeasured {
  readonly rightTasks: number;
  readonly segments: number;
  readonly confirmed: number;
  /** From the command's start until the last task has ended and its confirmations are over. */
  readonly seconds: number;
  readonly idealSeconds: number;
  readonly costOverSingle: number;
  /** The workers' thread time, paid or not, over that of computing each segment once. */
  readonly workOverSingle: number;
  readonly honestFined: number;
  /** Claims and results that were neither paid nor fined in the end. */
  readonly unsettled: number;
  readonly kills: number;
  /** Results of the dishonest workers. */
  readonly wrong: { readonly revealed: number; readonly paid: number };
}

const MANY: LongScenario = { tasks: 20, segments: 50, honest: 7, faulty: ["corrupts", "forges", "killed"] };
const DEEP: LongScenario = { tasks: 1, segments: 720, segmentSeconds: 5, honest: 2, faulty: ["forges"] };

const measure = (scenario: LongScenario, context: BenchContext): Promise<LongMeasured> =>
  runIsolated(new URL("./long-main.ts", import.meta.url), scenario, context);

function rightShare(name: string, { tasks }: LongScenario, measured: LongMeasured): Row {
  const { rightTasks, confirmed, segments, wrong } = measured;
  const note = `${confirmed} of ${segments} segments confirmed; ${wrong.paid} of ${wrong.revealed} wrong results paid`;
  return { name, value: rightTasks / tasks, unit: "of the tasks", goal: 1, note };
}

export async function longTaskRows(context: BenchContext): Promise<Row[]> {
  const measured = await measure(MANY, context);
  const { seconds, idealSeconds, costOverSingle, workOverSingle, honestFined, unsettled, kills, wrong } = measured;
  const note = `${Math.round(seconds)} s against ${idealSeconds} s; ${kills} kills`;
  return [
    rightShare("long_right_share", MANY, measured),
    { name: "long_time_over_ideal", value: round(seconds / idealSeconds), unit: "x", goal: 1.4, note },
    { name: "long_cost_over_single", value: round(costOverSingle), unit: "x", goal: 2.3 },
    { name: "long_work_over_single", value: round(workOverSingle), unit: "x", goal: 2.3 },
    { name: "long_forgeries_paid", value: wrong.paid, unit: "segments", goal: 0, note: `of ${wrong.revealed} forged` },
    { name: "honest_fined", value: honestFined, unit: "fines", goal: 0, note: `${unsettled} results left unsettled` },
  ];
}

export async function deepTaskRows(context: BenchContext): Promise<Row[]> {
  return [rightShare("deep_right_share", DEEP, await measure(DEEP, context))];
}
