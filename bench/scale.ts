// How much sooner many workers finish a job. Command, workers, contracts and storage are real and have their default
// options; tasks wait instead of computing. Arguments: parts to run, all if none is named.
// With --trace, each run reports its progress every second.
import { round } from "./lib/figures.ts";
import { DASK_VERSION } from "./lib/native-python.ts";
import { runParts } from "./lib/parts.ts";
import type { Bench, BenchContext, Row } from "./lib/report.ts";
import { startMembers } from "./network/members.ts";
import { daskSpeedup } from "./scale/dask.ts";
import { originCopies } from "./scale/origin.ts";
import { type Measured, measure, type Scenario } from "./scale/scenario.ts";

type Part = (context: BenchContext) => Promise<readonly Row[]>;

// These three have fewer than 100 tasks for each worker, so audits repeat most of them. Their goals allow for twice the work.
const FIRST: Scenario = { workers: 32, threads: 1, tasks: 128, seconds: 20 };
const SMALL: Scenario = { ...FIRST, isBilled: true };
const SECOND: Scenario = { workers: 16, threads: 8, tasks: 1_000, seconds: 20 };
const THIRD: Scenario = { workers: 128, threads: 8, tasks: 10_000, seconds: 20 };
const LARGE: Scenario = { workers: 32, threads: 8, tasks: 10_000, seconds: 20, isBilled: true, sharesReads: true };

const TRACE = "--trace";

const runs = new Map<Scenario, Promise<Measured>>();

/** Several parts read the same run. */
function once(scenario: Scenario, context: BenchContext): Promise<Measured> {
  const run = runs.get(scenario) ?? measure({ ...scenario, trace: context.args.includes(TRACE) }, context);
  runs.set(scenario, run);
  return run;
}

function row(name: string, value: number, unit: string, goal: number | null = null, note?: string): Row {
  return { name, value: round(value), unit, goal, ...(note !== undefined && { note }) };
}

async function speedup(name: string, scenario: Scenario, goal: number | null, context: BenchContext): Promise<Row> {
  const { seconds, threadSeconds, postedSeconds } = await once(scenario, context);
  const clock = scenario.wallClock === true ? "wall clock" : "virtual clock";
  const note = `${clock}; posted after ${Math.round(postedSeconds)} s, done after ${Math.round(seconds)} s`;
  return row(name, threadSeconds / seconds, "x one thread", goal, note);
}

/** What the capacity model is fitted to. */
async function costs(threads: number, scenario: Scenario, context: BenchContext): Promise<Row[]> {
  const { gasPerTask, rpcBytesPerWorkerSecond, storageBytesPerTask } = await once(scenario, context);
  return [
    row(`gas_${threads}`, Math.round(gasPerTask), "gas a task"),
    row(`rpc_${threads}`, rpcBytesPerWorkerSecond / 1000, "kB a worker and second"),
    row(`storage_${threads}`, storageBytesPerTask / 1000, "kB a task"),
  ];
}

/** What the default checks add to a job's price, and what an hour of its tasks then costs. */
async function prices(size: string, scenario: Scenario, goal: number | null, context: BenchContext): Promise<Row[]> {
  const { bill, threadSeconds } = await once(scenario, context);
  if (bill === undefined) throw new Error("the run has no bill");
  const note = `${bill.auditedBatches} audits and ${bill.boughtTasks} bought checks`;
  return [
    row(`${size}_cost_over_unchecked`, bill.con / bill.uncheckedCon, "x", goal, note),
    row(`${size}_hour_con`, (3_600 * bill.con) / threadSeconds, "CON a thread-hour"),
  ];
}

const only =
  (name: string, scenario: Scenario, goal: number | null): Part =>
  async (context) => [await speedup(name, scenario, goal, context)];

const PARTS: Readonly<Record<string, Part>> = {
  async first(context) {
    const { duplicateShare, windowOverTask, bond } = await once(SMALL, context);
    return [
      await speedup("speedup_32", SMALL, 11, context),
      row("duplicate_share", duplicateShare, "of the tasks' time", 0.05, "virtual clock"),
      row("final_over_task", windowOverTask, "x a task", 10),
      row("bond_con", bond, "CON a batch"),
      ...(await prices("small", SMALL, null, context)),
      ...(await costs(32, SMALL, context)),
    ];
  },
  second: async (context) => [
    await speedup("speedup_128", SECOND, 50, context),
    ...(await costs(128, SECOND, context)),
  ],
  async third(context) {
    const [few, many] = [await once(SECOND, context), await once(THIRD, context)];
    return [
      await speedup("speedup_1024", THIRD, 375, context),
      row("rpc_growth", many.rpcBytesPerWorkerSecond / few.rpcBytesPerWorkerSecond, "x", 1.5, "virtual clock"),
      ...(await costs(1024, THIRD, context)),
    ];
  },
  // It takes about half an hour of CPU time.
  async large(context) {
    const { value, note } = await speedup("large", LARGE, null, context);
    return [
      row("large_speedup_share", value / (LARGE.workers * LARGE.threads), "of the threads", 0.75, note),
      ...(await prices("large", LARGE, 1.25, context)),
    ];
  },
  slow: only("speedup_slow", { ...FIRST, slow: 2 }, 8.5),
  killed: only("speedup_killed", { ...FIRST, killed: 3 }, 8.5),
  async small(context) {
    const { seconds } = await once({ workers: 16, threads: 1, tasks: 192, seconds: 20, smallJob: 8 }, context);
    return [row("small_job_s", seconds, "s", null, "virtual clock")];
  },
  // As much work as the first row.
  short: only("speedup_32_short", { ...FIRST, seconds: 1, tasks: 2_560 }, 11),
  long: only("speedup_32_long", { ...FIRST, seconds: 200 }, 11),
  // The longest of only 128 such tasks would take longer than the first row's goal allows.
  tail: only("speedup_32_tail", { ...FIRST, tasks: 1_000, heavyTail: true }, 11),
  wall: only("speedup_32_wall", { ...FIRST, wallClock: true }, 11),
  async validators(context) {
    await using members = await startMembers(context);
    const [{ url }, , payer] = members.hosts;
    const scenario = { ...FIRST, wallClock: true, validator: { url, key: payer.folder.keys.account } };
    return [await speedup("speedup_32_validators", scenario, 11, context)];
  },
  async dask(context) {
    const note = `Dask ${DASK_VERSION}, wall clock`;
    const first = await daskSpeedup(FIRST, context);
    return [
      row("dask_32", first, "x one thread", null, note),
      row("dask_128", await daskSpeedup(SECOND, context), "x one thread", null, note),
    ];
  },
  async origin() {
    const { copies } = await originCopies({ workers: 16, megabytes: 200 });
    return [row("origin_copies", copies, "copies", 4)];
  },
};

export const run: Bench = (context) =>
  runParts(
    context.args.filter((name) => name !== TRACE),
    Object.entries(PARTS),
    context,
  );
