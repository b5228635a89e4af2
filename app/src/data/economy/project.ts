import type { Address, Hex, JobId } from "@conun/sdk";
import { jobsPage } from "@conun/sdk/history";
import type { JobRow } from "@conun/sdk/internal";
import type { Sponsorship } from "@conun/sdk/internal/economy";
import { reader } from "../conun.ts";
import { ask } from "../history.ts";

/** A job that a project had done. */
export interface ProjectJob
  extends Pick<JobRow, "id" | "name" | "block" | "pool" | "isProvable" | "batches" | "settled" | "spent"> {
  /** Wei that it did not spend, and that can go back to whoever paid; zero while the job is open. */
  readonly rest: bigint;
  /** What the project is going to pay for it. */
  readonly announced: Sponsorship | undefined;
}

const MOST = 20;

/** The newest jobs of a project. */
export async function readProjectJobs(project: Hex, signal: AbortSignal): Promise<readonly ProjectJob[]> {
  const [{ rows }, { client }, { getSponsorships }] = await Promise.all([
    ask(jobsPage({ project }, MOST), signal),
    reader(),
    import("@conun/sdk/economy"),
  ]);
  const known = rows.filter(({ isClosed }) => !isClosed).map(({ id }) => id as JobId);
  const announced = await getSponsorships(client, { id: project, known, signal });
  return rows.map((job) => ({
    ...job,
    rest: job.isClosed ? job.funded - job.spent - job.returned : 0n,
    announced: announced.find(({ jobId }) => jobId === job.id),
  }));
}

/** Whether an account may post jobs for a project. */
export async function readMember(id: Hex, requester: Address, signal: AbortSignal): Promise<boolean> {
  const [{ client }, { readContract }] = await Promise.all([reader(), import("@conun/sdk")]);
  return readContract(client, "research", "isMember", { id, requester }, { signal });
}
