import { ConunError } from "../../errors/error.ts";
import { failure } from "../../errors/failure.ts";
import { mayRestOnPool } from "../../runtimes/guarantee.ts";
import type { Job, ResultsOptions } from "../job.ts";
import { runJob } from "../run/run-job.ts";
import type { RunConnection, RunEvent, RunOptions } from "../run/types.ts";
import type { TaskResult } from "../track/outputs.ts";

/** A job that has been run to its end. */
export interface CheckedJob {
  /** Its `results` are those that the run delivered, also where the chain has accepted another one or none. */
  readonly job: Job;
  /** Wei that it and its reposts cost; undefined if the run did not settle it. */
  readonly spent: bigint | undefined;
  /** Tasks whose spot checks could not be run. */
  readonly unchecked: number;
  /** Why no other job may read its outputs. */
  readonly refusal: ConunError | undefined;
}

const corrected = new WeakSet<Job>();

/** Whether some of a job's results are not the stored outputs that the chain has accepted. */
export const isCorrected = (job: Job): boolean => corrected.has(job);

/** Runs a job whose outputs another job may read. They are not downloaded; only those that storage lacks are kept. */
export async function runChecked(conun: RunConnection, job: Job, options: RunOptions): Promise<CheckedJob> {
  const { signal } = options;
  const own = new Map<number, TaskResult>();
  const delivered = new Map<number, Pick<TaskResult, "batch" | "root">>();
  let trouble: unknown;
  const onEvent = (event: RunEvent): unknown => {
    if (event.type === "trouble" && event.doing === "checking") trouble = event.error;
    if (event.type !== "result") return options.onEvent?.(event);
    const { index, batch, root, check, repost } = event.result;
    if (check === "corrected" || repost !== undefined) own.set(index, event.result);
    return delivered.set(index, { batch, root });
  };
  // A resumed pipeline could not tell which tasks were computed here as backups. Those of a pool are on chain.
  const backup = mayRestOnPool(job.spec) && options.policy?.check?.backup !== false;
  const policy = { ...options.policy, outputs: false, check: { ...options.policy?.check, backup } };
  const { settled, checked, guarantee, verdicts } = await runJob(conun, job, { ...options, policy, onEvent });
  if (guarantee.kind === "pool") {
    const open = verdicts.find(({ outcome }) => outcome === "disputed" || outcome === "incomplete");
    const refusal = open && refusalOf(job, checked.unchecked, failure("PIPELINE_STOPPED", open.message));
    // What this machine has redone is stored nowhere else.
    const whole = withResults(await conun.withReposts(job, { repost: false }), own);
    return { job: whole, spent: settled?.spent, unchecked: checked.unchecked, refusal };
  }
  const { batches } = await job.state({ signal });
  for (const [index, place] of delivered) {
    const [batch, mine] = [batches.get(place.batch), own.get(index)];
    if (mine !== undefined && mine.repost === undefined && batch?.resultRoot === mine.root) own.delete(index);
    if (mine !== undefined || batch?.status === "settled") continue;
    // A right result in a refuted batch that no other worker has computed.
    const { task: _, log: __, ...ended } = await job.replay(index, { signal });
    const text = (): string => new TextDecoder().decode(ended.output);
    own.set(index, { ...ended, ...place, index, final: true, check: "recomputed", text });
  }
  return {
    job: own.size === 0 ? job : withResults(await conun.withReposts(job, { repost: false }), own),
    spent: settled?.spent,
    unchecked: checked.unchecked,
    refusal: checked.unchecked === 0 ? undefined : refusalOf(job, checked.unchecked, trouble),
  };
}

/** Makes a handle that nobody else holds give these results in the place of the chain's. */
function withResults(job: Job, own: ReadonlyMap<number, TaskResult>): Job {
  const accepted = job.results.bind(job);
  job.results = async function* (options?: ResultsOptions) {
    for (const result of own.values()) yield { ...result, final: true };
    for await (const result of accepted(options)) if (!own.has(result.index)) yield result;
  };
  corrected.add(job);
  return job;
}

function refusalOf({ id }: Job, unchecked: number, cause: unknown): ConunError | undefined {
  // Inputs that have expired from storage can never be recomputed.
  if (cause instanceof ConunError && cause.code === "STORAGE_NOT_FOUND") return undefined;
  return failure("PIPELINE_STOPPED", `${unchecked} results of job ${id} could not be checked, so no step reads them.`, {
    cause,
    hint: "Run the pipeline again to repeat the checks. With --check 0 (`check: { share: 0 }`), it goes on without them.",
    details: { jobId: id },
  });
}
