import { isLost, undelivered } from "../../files/stored-output.ts";
import { LAB_OUTAGE_SECONDS, outageLimit } from "../../outages/limit.ts";
import { operations } from "../../outages/operation.ts";
import { afterOutages } from "../../outages/requests.ts";
import { isOutage, throughOutage } from "../../outages/retry.ts";
import type { Address, JobId } from "../../protocol/primitives.ts";
import type { Job } from "../job.ts";
import { isCutOff } from "../local/short-run.ts";
import type { MapOptions, Repost } from "../options.ts";
import { type JobOutcome, JobRun } from "./job-run.ts";
import { loggedWarnings } from "./logged.ts";
import { OffMarketJob } from "./off-market-job.ts";
import { summarise } from "./summary.ts";
import type { RunConnection, RunNews, RunOptions, RunSummary } from "./types.ts";

const [MISSING, SUCCEEDED, FAILED] = [0, 1, 2];
const NO_NEW_REPOSTS = { repost: false } as const;

/** The original job, or one of its retries. */
interface Part {
  readonly job: Job;
  /** For each task of a retry, its index in the original job. */
  readonly tasks: readonly number[] | undefined;
}

/** Runs a job and its retries as one. See `runJob`. */
export async function run(conun: RunConnection, original: Job, options: RunOptions = {}): Promise<RunSummary> {
  const { policy = {}, store, signal, onEvent } = options;
  const { until = "final", retry, repost } = policy;
  const endings = new Uint8Array(Number(original.spec.taskCount));
  const steps = new Float32Array(endings.length);
  const count = (ending: number): number => endings.reduce((all, one) => all + Number(one === ending), 0);
  const cutOff = new Set<number>();
  const dishonest = new Set<Address>();
  const parts = new Map<JobId, Part>();
  const outcomes = new Map<JobId, JobOutcome>();
  /** The last retry that contains a task. */
  const retriedBy = new Map<number, JobId>();
  let lastJob = original;

  const { client } = original;
  const seconds = outageLimit(client);
  // A browser cannot hold single requests, so on a closed network it repeats the step that an outage has broken off.
  const repeatsSteps =
    operations.run === undefined &&
    seconds === LAB_OUTAGE_SECONDS &&
    (policy.timeouts?.chain ?? policy.timeouts?.total) === undefined;
  const server = { seconds, probe: () => client.provider.getBlockNumber(), mayExplain: isOutage };
  const resuming = <T>(action: () => Promise<T>): Promise<T> =>
    repeatsSteps ? afterOutages(server, action, signal) : action();
  const addPart = async (job: Job, reposting: MapOptions | undefined, tasks?: readonly number[]): Promise<Part> => {
    const onRepost = (news: Repost): void => {
      reposting?.onRepost?.(news);
      onEvent?.({ type: "repost", repost: news, job });
    };
    lastJob = reposting === undefined ? job : await resuming(() => conun.withReposts(job, { ...reposting, onRepost }));
    for (const task of tasks ?? []) {
      retriedBy.set(task, job.id);
      [endings[task], steps[task]] = [MISSING, 0];
    }
    const part = { job: lastJob, tasks };
    parts.set(job.id, part);
    return part;
  };
  /** A task's index in the original job; undefined if a later retry has the task. */
  const originalIndex = ({ job, tasks }: Part, task: number): number | undefined => {
    const index = tasks === undefined ? task : tasks[task];
    return index !== undefined && (retriedBy.get(index) ?? original.id) === job.id ? index : undefined;
  };
  const runPart = async (part: Part, isLast: boolean): Promise<void> => {
    const { job } = part;
    const emit = (news: RunNews): unknown => {
      if (!isLast && (news.type === "complete" || news.type === "released")) return undefined;
      if (news.type !== "result") return onEvent?.({ ...news, job });
      const { result } = news;
      const index = originalIndex(part, result.index);
      if (index === undefined) return undefined;
      endings[index] = result.kind === "halted" && result.code === 0 ? SUCCEEDED : FAILED;
      if (isCutOff(result)) cutOff.add(index);
      else cutOff.delete(index);
      steps[index] = Number(result.steps);
      const taken = onEvent?.({ type: "result", result: { ...result, index }, job });
      if (result.stored === undefined) return taken;
      // Only the listener's download shows whether the files exist.
      return Promise.resolve(taken).catch((error: unknown) =>
        isLost(error) ? emit({ type: "result", result: undelivered(result) }) : Promise.reject(error),
      );
    };
    // Only the last part is awaited to its end at first, so that no result waits for another job's challenge window.
    const own = isLast || until !== "final" ? policy : { ...policy, until: "checked" as const };
    const settings = { ...options, policy: own, emit, dishonest, failed: () => count(FAILED) };
    const follow = (): Promise<JobOutcome> =>
      job instanceof OffMarketJob ? job.run(settings) : new JobRun(conun, job, settings).run();
    outcomes.set(job.id, await resuming(follow));
  };

  await addPart(original, retry === undefined ? repost : NO_NEW_REPOSTS);
  for (const { jobId, tasks } of (await store?.read(original.id))?.retries ?? []) {
    await addPart(await conun.attach(jobId, { signal }), NO_NEW_REPOSTS, tasks);
  }
  for (const part of parts.values()) await runPart(part, retry === undefined && part.job === lastJob);

  const needsRetry = (task: number): boolean =>
    endings[task] === MISSING ||
    (endings[task] === FAILED && retry?.failed === true) ||
    (retry?.cutOff === true && cutOff.has(task));
  const tasks = retry === undefined ? [] : [...endings.keys()].filter(needsRetry);
  const job = tasks.length === 0 ? undefined : await retry?.post(tasks);
  if (job !== undefined) {
    // A retry that is posted with a key may be one of the earlier ones.
    await store?.update(original.id, ({ retries = [], ...record }) => ({
      ...record,
      retries: [...retries.filter(({ jobId }) => jobId !== job.id), { jobId: job.id, tasks }],
    }));
    await onEvent?.({ type: "retry", tasks, job });
    await runPart(await addPart(job, repost, tasks), true);
  }
  for (const part of until === "final" ? parts.values() : []) {
    if (outcomes.get(part.job.id)?.windowEnd !== undefined) await runPart(part, true);
  }

  const totals = { steps: steps.reduce((all, one) => all + one, 0), dishonest, signal };
  const summary = await throughOutage(() => summarise(client, [...outcomes.values()], totals), signal, { seconds });
  const guarantee = await original.guarantee({ signal });
  const retries = [...parts].flatMap(([jobId, { tasks }]) => (tasks === undefined ? [] : { jobId, tasks }));
  const hasLogs = guarantee.kind === "pool" && endings.includes(SUCCEEDED);
  const logged = hasLogs ? await loggedWarnings(original, { retries, signal }) : [];
  const counts = { results: endings.length - count(MISSING), failed: count(FAILED) };
  return { guarantee, ...counts, lastJob, ...summary, ...(logged.length > 0 && { logged }) };
}
