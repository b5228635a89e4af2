import type { Client } from "../../client/client.ts";
import { postedJob } from "../../client/events/jobs.ts";
import type { MarketEvent } from "../../protocol/events.ts";
import { decodeExtension } from "../../protocol/extension.ts";
import type { JobId } from "../../protocol/primitives.ts";
import { batchCount } from "../../protocol/spec.ts";
import { isStatementJob } from "../../protocol/statement-job.ts";
import { firstTotals, reduceTotals, TOTALLED } from "../../protocol/totals.ts";
import { withTimes } from "../blocks.ts";
import { firstBlockSince } from "../first-block.ts";
import { pageOf } from "../page.ts";
import type { JobsQuestion, PastJob, PastJobs } from "../questions.ts";
import { gather, type Read } from "./read.ts";
import { both, named } from "./wanted.ts";

/** A job without what blocks alone tell. */
type GatheredJob = Omit<PastJob, "postedAt" | "closedAt"> & { readonly closedBlock?: number };
type Jobs = Readonly<Record<JobId, GatheredJob>>;

/** Reads a page of jobs from the market's events. */
export async function readJobs(client: Client, question: JobsQuestion): Promise<Read<PastJobs>> {
  const { requester, since, signal } = question;
  const { market } = client.deployment;
  const { value, ...read } = await gather<Jobs, MarketEvent>(
    client,
    {
      question:
        `jobs ${client.chainId} ${market} ${requester ?? "all"}${since === undefined ? "" : ` ${since}`}`.toLowerCase(),
      ...(since !== undefined && { first: (head) => firstBlockSince(client, since, head, signal) }),
      start: () => ({}),
      wanted: (jobs) =>
        both(
          named(client, "market", ["JobPosted"], undefined, requester && [requester]),
          named(client, "market", TOTALLED, requester && (Object.keys(jobs) as JobId[])),
        ),
      add: (before, events) => {
        const jobs = { ...before };
        for (const event of events) {
          const job = "jobId" in event ? jobs[event.jobId] : undefined;
          if (job === undefined) addPosted(client, jobs, event);
          else jobs[job.id] = withEvent(job, event);
        }
        return jobs;
      },
    },
    question,
  );
  const page = pageOf(Object.values<GatheredJob>(value), question);
  const closings = page.flatMap(({ closedBlock: block }) => (block === undefined ? [] : [{ block }]));
  const [posted, closed] = await Promise.all([
    withTimes(client, page, "postedAt", signal),
    withTimes(client, closings, "time", signal),
  ]);
  const times = new Map(closed.map(({ block, time }) => [block, time]));
  const jobs = posted.map(({ closedBlock, ...job }) =>
    closedBlock === undefined ? job : { ...job, closedAt: times.get(closedBlock) },
  );
  return { ...read, value: { jobs } };
}

function withEvent(job: GatheredJob, event: MarketEvent): GatheredJob {
  const next = reduceTotals(job, event);
  return event.name === "JobClosed" && !job.closed ? { ...next, closedBlock: event.log.blockNumber } : next;
}

function addPosted(client: Client, jobs: Record<JobId, GatheredJob>, event: MarketEvent): void {
  const posted = postedJob(client, event);
  if (posted === undefined || isStatementJob(posted)) return;
  const { jobId: id, spec, log } = posted;
  const { requester, taskCount: tasks } = spec;
  const block = log.blockNumber;
  const { pool } = decodeExtension(spec);
  const job = { id, requester, name: undefined, tasks, batches: batchCount(spec), ...firstTotals(spec), block };
  jobs[id] = pool === 0 ? job : { ...job, pool };
}
