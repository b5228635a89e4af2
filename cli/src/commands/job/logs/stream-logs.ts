import { type Conun, ConunError, type Job, type JobId, type LogEntry, type PostedJob, progressOf } from "@conun/sdk";
import { sleep, throughOutage } from "@conun/sdk/internal";
import { chainTime, postingsIn, readStates, STREAM_ACTIVE_SECONDS } from "@conun/sdk/internal/status";
import { readWholeTree } from "../track/task-stream.ts";

const POLL_MS = 2_000;
/** Each one polls its storage services. Further jobs wait for their turn. */
const MAX_FOLLOWED = 32;
/** A stream may also have WebAssembly jobs, and jobs whose manifests have expired. */
const WITHOUT_LOGS: readonly string[] = ["ARGUMENT_INVALID", "STORAGE_NOT_FOUND"];

interface Printing {
  readonly follow: boolean;
  readonly print: (entry: LogEntry, jobId: JobId) => Promise<void>;
  /** The caller aborts it afterwards, because a failure leaves other jobs followed. */
  readonly signal: AbortSignal;
}

/** Prints the logs of all jobs of a task stream. @throws As `Job.logs`, if none of them can have logs. */
export async function printStreamLogs(
  conun: Pick<Conun, "attach">,
  job: Job,
  { follow, print, signal }: Printing,
): Promise<void> {
  const { client, spec } = job;
  const tree = await readWholeTree(client, spec.requester, signal);
  const started = new Set<JobId>();
  const refusals: ConunError[] = [];
  const printJob = async ({ jobId, log }: PostedJob, isLive: boolean): Promise<void> => {
    started.add(jobId);
    try {
      const one = await conun.attach(jobId, { fromBlock: log.blockNumber, signal });
      for await (const entry of one.logs(isLive ? { follow, signal } : { tree, signal })) await print(entry, jobId);
    } catch (error) {
      if (!(error instanceof ConunError && WITHOUT_LOGS.includes(error.code))) throw error;
      refusals.push(error);
    }
  };

  const now = await chainTime(client, signal);
  const states = follow ? await readStates(client, tree.streamOf(job), signal) : [];
  const live = new Set(states.filter((state) => !progressOf(state, now).done).map(({ jobId }) => jobId));
  for (const posted of tree.streamOf(job)) if (!live.has(posted.jobId)) await printJob(posted, false);

  const findNew = async (): Promise<PostedJob[]> => {
    const span = { fromBlock: tree.streamOf(job).at(-1)?.log.blockNumber ?? 0, signal };
    tree.add(await throughOutage(() => postingsIn(client, spec.requester, span), signal, { seconds: Infinity }));
    return tree.streamOf(job).filter(({ jobId }) => !started.has(jobId));
  };
  if (follow && refusals.length < tree.streamOf(job).length) {
    await followJobs(findNew, (posted) => printJob(posted, true), signal);
  }
  if (refusals.length > 0 && refusals.length === started.size) throw refusals[0];
}

/** Ends when the stream has been without a job for a while. */
async function followJobs(
  findNew: () => Promise<PostedJob[]>,
  followJob: (posted: PostedJob) => Promise<void>,
  signal: AbortSignal,
): Promise<void> {
  const failures: unknown[] = [];
  let followed = 0;
  for (let idleMs = 0; idleMs < 1000 * STREAM_ACTIVE_SECONDS; idleMs += POLL_MS) {
    for (const posted of (await findNew()).slice(0, MAX_FOLLOWED - followed)) {
      followed++;
      followJob(posted).then(
        () => followed--,
        (error: unknown) => failures.push(error),
      );
    }
    if (followed > 0) idleMs = 0;
    await sleep(POLL_MS, signal);
    if (failures.length > 0) throw failures[0];
  }
}
