/** Gives a task stream one row in `conun job list`. */
import type { Conun, Job, PostedJob } from "@conun/sdk";
import { batchCount } from "@conun/sdk";
import type { JobsQuestion, PastJob, PastJobs, Provenance } from "@conun/sdk/internal";
import { sum } from "@conun/sdk/internal";
import { type JobTree, type Names, type QueuedJob, STREAM_ROLES } from "@conun/sdk/internal/status";
import type { JobNames } from "./job-names.ts";
import type { Standing } from "./track/standing.ts";
import { countTasks, isInStream, isStreamCancelled, readStream } from "./track/task-stream.ts";

const PAGE_SIZE = 1000;

/** Whether a job is on the bill of a stream, and is not its first job. */
function isFolded(tree: JobTree<PostedJob>, id: PastJob["id"]): boolean {
  const job = tree.get(id);
  const link = job && tree.linkOf(job);
  if (link === undefined || !STREAM_ROLES.includes(link.role)) return false;
  return isInStream(link.parent) || isFolded(tree, link.parent.jobId);
}

/** Keeps only the first job of each stream, and fills the page up with older jobs. */
export async function withStreamsFolded(
  { history }: Conun,
  newest: PastJobs & Provenance,
  tree: JobTree<PostedJob>,
  question: JobsQuestion,
): Promise<PastJob[]> {
  const rows: PastJob[] = [];
  for (let page = newest; ;) {
    rows.push(...page.jobs.filter(({ id }) => !isFolded(tree, id)));
    if (page.jobs.length === 0 || rows.length >= newest.jobs.length) return rows.slice(0, newest.jobs.length);
    page = await history.jobs({ ...question, first: PAGE_SIZE, after: page.jobs.at(-1), cursor: page.cursor });
  }
}

function standingOfStream(tasks: QueuedJob["tasks"], isCancelled: boolean, isFinal: boolean): Standing {
  const { total, done, running, waiting } = tasks;
  if (running > 0) return "running";
  if (waiting > 0) return "waiting";
  if (isCancelled) return "cancelled";
  if (!isFinal) return "not final";
  return done === total ? "done" : "incomplete";
}

/** The totals that replace those of a stream's first job. */
export async function streamColumns(
  conun: Conun,
  job: Job,
  tree: JobTree<PostedJob>,
  { names, titles }: { readonly names: Names; readonly titles: JobNames },
  signal: AbortSignal,
): Promise<Partial<PastJob> & { readonly state: Standing; readonly streamJobs: number }> {
  const stream = await readStream(conun, job, signal, tree);
  const { jobs, spent } = stream;
  const [tasks, isCancelled, name] = await Promise.all([
    countTasks(job.client, stream, names, signal),
    isStreamCancelled(job, names, signal),
    titles.nameOfStream(jobs),
  ]);
  const statuses = jobs.flatMap(({ batches }) => [...batches.values()].map(({ status }) => status));
  return {
    ...(name !== undefined && { name }),
    streamJobs: jobs.length,
    state: standingOfStream(tasks, isCancelled, !statuses.includes("revealed")),
    tasks: BigInt(tasks.total),
    batches: sum(jobs.map(({ spec }) => batchCount(spec))),
    settledBatches: BigInt(statuses.filter((status) => status === "settled").length),
    refundedBatches: BigInt(statuses.filter((status) => status === "refunded").length),
    closed: jobs.every(({ closed }) => closed),
    closedAt: undefined,
    funded: sum(jobs.map(({ funded }) => funded)),
    spent,
    refunded: sum(jobs.flatMap(({ refunded }) => [...refunded.values()])),
  };
}
