/** A task stream as one job, for the commands that bill, list and stop it. */
import type { Address, Client, Conun, Job, JobState, PostedJob } from "@conun/sdk";
import { sum } from "@conun/sdk/internal";
import { hasStreamStop, mapAtOnce, streamKeyOf } from "@conun/sdk/internal/pools";
import {
  chainTime,
  JobTree,
  mayHaveSegments,
  type Names,
  postingsIn,
  type QueuedJob,
  readStates,
  STREAM_ROLES,
  sumCounts,
  taskCounts,
} from "@conun/sdk/internal/status";

export const JOBS_AT_ONCE = 16;

export const isInStream = ({ spec }: Pick<Job, "spec">): boolean => streamKeyOf(spec) !== undefined;

/** A stream may pause for any time, so all postings are read. @param requester Undefined: everybody's. */
export async function readWholeTree(
  client: Client,
  requester: Address | undefined,
  signal: AbortSignal,
): Promise<JobTree<PostedJob>> {
  return new JobTree<PostedJob>().add(await postingsIn(client, requester, { fromBlock: 0, signal }));
}

export interface TaskStream {
  /** Oldest first, without their checks and reposts. */
  readonly jobs: readonly JobState[];
  /** Wei, with checks, reposts and segments. */
  readonly spent: bigint;
  /** The jobs, checks and reposts that are open or hold money. */
  readonly unfinished: readonly Job[];
}

/** @param job Any job of the stream. */
export async function readStream(
  conun: Pick<Conun, "attach">,
  job: Job,
  signal: AbortSignal,
  knownTree?: JobTree<PostedJob>,
): Promise<TaskStream> {
  const { client, spec } = job;
  const tree = knownTree ?? (await readWholeTree(client, spec.requester, signal));
  const [first] = tree.streamOf(job);
  const postings =
    first === undefined ? [] : [first, ...tree.descendantsOf(first, STREAM_ROLES).map((link) => link.job)];
  const states = await readStates(client, postings, signal);
  const parts = await mapAtOnce(JOBS_AT_ONCE, states, async (state) => {
    const attach = (): Promise<Job> => conun.attach(state.jobId, { fromBlock: state.postedBlock, signal });
    const run = mayHaveSegments(state.spec) ? await (await attach()).longRun({ signal }) : undefined;
    const { spent = state.spent, left = 0n } = (await run?.state({ signal })) ?? {};
    const held = left + state.funded - state.spent - sum([...state.refunded.values()]);
    return { spent, unfinished: state.closed && held === 0n ? [] : [await attach()] };
  });
  return {
    jobs: states.filter(isInStream),
    spent: sum(parts.map(({ spent }) => spent)),
    unfinished: parts.flatMap(({ unfinished }) => unfinished),
  };
}

export const isStreamCancelled = async (job: Job, names: Names, signal: AbortSignal): Promise<boolean> =>
  names.isStopped(job) || hasStreamStop(job, signal);

export async function countTasks(
  client: Client,
  { jobs }: TaskStream,
  names: Names,
  signal: AbortSignal,
): Promise<QueuedJob["tasks"]> {
  const now = await chainTime(client, signal);
  return sumCounts(jobs.map((state) => taskCounts(names.withStop(state), now)));
}
