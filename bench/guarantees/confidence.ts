// How many default jobs end entirely right, where one of three owners forges a tenth of its results.
import { runIsolated } from "../lib/isolated.ts";
import type { BenchContext, Row } from "../lib/report.ts";
import { FORGERS, type ForgedJob, type ForgedOutcome, type Forger, type RealJob } from "./forgers.ts";
import { rightShare } from "./sampled-jobs.ts";

const GOAL = 0.99;
const SAMPLED_JOBS = 20_000;
const TASKS = [40, 1_000];
/** The requester's machine samples quick tasks, and slow ones are audited. */
const SECONDS = [0.05, 20];
const READERS = { default: false, away: true } as const;

/** A real job takes up to minutes of CPU time. */
const REAL_JOBS: readonly RealJob[] = [
  { tasks: 40, seconds: 20, forger: "batches" },
  { tasks: 1_000, seconds: 0.05, forger: "last" },
];

const casesOf = (isAway: boolean): ForgedJob[] =>
  (Object.keys(FORGERS) as Forger[]).flatMap((forger) =>
    TASKS.flatMap((tasks) => SECONDS.map((seconds) => ({ tasks, seconds, forger, isAway }))),
  );

const describe = ({ tasks, seconds, forger }: RealJob): string => `${tasks} tasks of ${seconds} s, forger "${forger}"`;

/** The worst case for each reader, over enough jobs to tell 0.99 from less. */
export async function sampledRows({ log }: BenchContext): Promise<Row[]> {
  return Object.entries(READERS).map(([reader, isAway]) => {
    const shares = casesOf(isAway).map((job) => {
      const share = rightShare(job, SAMPLED_JOBS);
      log(`${reader}, ${describe(job)}: ${share}`);
      return { job, share };
    });
    const { job, share } = shares.reduce((worst, one) => (one.share < worst.share ? one : worst));
    const note = `planner and sampler only; ${SAMPLED_JOBS} jobs in each of ${shares.length} cases; the worst is ${describe(job)}`;
    return { name: `${reader}_right_share`, value: Number(share.toFixed(4)), unit: "of the jobs", goal: GOAL, note };
  });
}

/** So few jobs can show only that the whole product does what its sampler promises. */
export async function awayRows(context: BenchContext): Promise<Row[]> {
  const outcomes: ForgedOutcome[] = [];
  for (const job of REAL_JOBS) {
    const outcome = await runIsolated<ForgedOutcome>(new URL("./forged-main.ts", import.meta.url), job, context);
    context.log(`${describe(job)}: ${JSON.stringify(outcome)}`);
    if (outcome.forged > 0) outcomes.push(outcome);
  }
  const total = (key: keyof ForgedOutcome): number => outcomes.reduce((sum, one) => sum + one[key], 0);
  const value = outcomes.filter(({ wrong }) => wrong === 0).length / outcomes.length;
  const note = `real workers and contracts; ${outcomes.length} jobs with ${total("forged")} forged results, of which ${total("forgedPaid")} were paid`;
  return [{ name: "away_real_right_share", value, unit: "of the jobs", goal: null, note }];
}
