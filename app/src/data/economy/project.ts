import type { Address, Hex } from "@conun/sdk";
import type { JobRow } from "../../core/jobs.ts";
import { jobsIn } from "../../core/jobs-log.ts";
import { type Described, ownName } from "../../core/manifest.ts";
import { reader } from "../conun.ts";
import { either, graph } from "../graph.ts";
import { chainLog } from "../log.ts";

/** A job that a project had done. */
export interface ProjectJob extends Pick<JobRow, "id" | "name" | "batches" | "settled" | "spent"> {
  /** Wei that it did not spend, and that can go back to whoever paid; zero while the job is open. */
  readonly rest: bigint;
}

const MOST = 20;

/** The newest jobs of a project. */
export function readProjectJobs(id: Hex, signal: AbortSignal): Promise<readonly ProjectJob[]> {
  return either(
    () => fromGraph(id, signal),
    async () => {
      const events = await chainLog(signal);
      const own = new Set<string>(
        events.flatMap((event) =>
          event.name === "JobPosted" && event.values.spec.project === id ? [event.values.jobId] : [],
        ),
      );
      const back = new Map<string, bigint>();
      for (const event of events) {
        if (event.name !== "JobRefunded") continue;
        const { jobId, amount } = event.values;
        back.set(jobId, (back.get(jobId) ?? 0n) + amount);
      }
      return jobsIn(events)
        .filter((job) => own.has(job.id))
        .slice(0, MOST)
        .map((job) => ({ ...job, rest: restOf({ ...job, refunded: back.get(job.id) ?? 0n }) }));
    },
  );
}

const restOf = (job: {
  readonly isClosed: boolean;
  readonly funded: bigint;
  readonly spent: bigint;
  readonly refunded: bigint;
}): bigint => (job.isClosed ? job.funded - job.spent - job.refunded : 0n);

interface Row extends Described {
  readonly id: string;
  readonly batchCount: string;
  readonly settledBatches: string;
  readonly spent: string;
  readonly funded: string;
  readonly refunded: string;
  readonly closedAt: string | null;
}

async function fromGraph(id: Hex, signal: AbortSignal): Promise<readonly ProjectJob[]> {
  const { jobs } = await graph<{ readonly jobs: readonly Row[] }>(
    `($id: Bytes!, $first: Int!) {
      jobs(where: { project: $id }, first: $first, orderBy: block, orderDirection: desc) {
        id manifestDigest manifest { digest name } batchCount settledBatches spent funded refunded
        closedAt
      }
    }`,
    { id, first: MOST },
    signal,
  );
  return jobs.map((job) => ({
    id: job.id,
    name: ownName(job),
    batches: Number(job.batchCount),
    settled: Number(job.settledBatches),
    spent: BigInt(job.spent),
    rest: restOf({
      isClosed: job.closedAt !== null,
      funded: BigInt(job.funded),
      spent: BigInt(job.spent),
      refunded: BigInt(job.refunded),
    }),
  }));
}

/** Whether an account may post jobs for a project. */
export async function readMember(id: Hex, requester: Address, signal: AbortSignal): Promise<boolean> {
  const [{ client }, { readContract }] = await Promise.all([reader(), import("@conun/sdk")]);
  return readContract(client, "research", "isMember", { id, requester }, { signal });
}
