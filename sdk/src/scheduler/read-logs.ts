import { sleep } from "../abort.ts";
import type { Client } from "../client/client.ts";
import { failure } from "../errors/failure.ts";
import { scheduledLogsOf } from "../logs/http.ts";
import { LAB_OUTAGE_SECONDS } from "../outages/limit.ts";
import { throughOutage } from "../outages/retry.ts";
import { address, type JobId } from "../protocol/primitives.ts";
import { LogFeed } from "../requester/logs/feed.ts";
import { inReadingOrder, LogRuns } from "../requester/logs/runs.ts";
import type { LogEntry, LogOptions, LogOrigin } from "../requester/logs/types.ts";
import { hasEnded, type JobSummary, listScheduledJobs } from "./job-list.ts";

const POLL_MS = 1_000;
/** Polls after a job's end, at most, for logs that are slower than their results. */
const LAST_POLLS = 3;

/** The logs of a scheduler's job, as `Job.logs` gives those of the market's. @throws StorageError */
export async function* readScheduledLogs(
  client: Client,
  validator: string,
  job: JobSummary,
  { task, follow = false, text = true, isBrief = false, signal }: LogOptions & { readonly signal: AbortSignal },
): AsyncGenerator<LogEntry, void, undefined> {
  if (job.isPrivate && !job.isOwn)
    throw failure("JOB_PRIVATE", "The job is private, so only its user can read its logs.");
  const cipher = job.isPrivate
    ? await (await import("../private/scheduled.ts")).cipherOfOwnJob(client, job.name)
    : undefined;
  const feed = new LogFeed(scheduledLogsOf(validator, job), { task, onlyEnds: !text });
  const runs = new LogRuns();
  const counts = new Map<number, number>();
  const ended = new Set<number>();
  const patiently = <T>(read: () => Promise<T>): Promise<T> =>
    follow ? throughOutage(read, signal, { seconds: LAB_OUTAGE_SECONDS }) : read();
  const readState = async (): Promise<JobSummary> => {
    const named = await listScheduledJobs(validator, { prefix: job.name, limit: Number.MAX_SAFE_INTEGER }, signal);
    return named.find(({ user }) => user === job.user) ?? { ...job, status: "cancelled" };
  };
  for (let [state, late] = [job, 0]; ; state = await patiently(readState)) {
    do {
      for (const chunk of inReadingOrder(await patiently(() => feed.read(signal)))) {
        const originOf = (): LogOrigin => {
          const run = (counts.get(chunk.task) ?? 0) + 1;
          counts.set(chunk.task, run);
          return {
            task: chunk.task,
            purpose: "task",
            jobId: job.name as JobId,
            operator: address(chunk.operator),
            run,
          };
        };
        const { end, entries = [] } = (await runs.take(chunk, originOf, cipher)) ?? {};
        if (end?.seconds !== undefined) ended.add(chunk.task);
        yield* entries;
      }
    } while (feed.hasMore);
    const lacksEnds = ended.size < (task === undefined ? state.results : 1);
    const goesOn = hasEnded(state)
      ? lacksEnds && !isBrief && late++ < LAST_POLLS
      : follow && (task === undefined || lacksEnds);
    yield* runs.partials(goesOn ? performance.now() : Number.POSITIVE_INFINITY);
    if (!goesOn) return;
    await sleep(POLL_MS, signal);
  }
}
