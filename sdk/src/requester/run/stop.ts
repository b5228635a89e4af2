import { signing } from "../../client/write.ts";
import { sendStopRequest } from "../../storage/http/stops.ts";
import type { Job } from "../job.ts";
import type { RunConnection } from "./types.ts";

/** Milliseconds for which workers' hand-backs are waited for. */
const HAND_BACK_MS = 20_000;

/**
 * Cancels a job with its checks, backups and reposts, and asks their workers to abandon the running tasks.
 *
 * @returns The number of tasks that workers have not handed back.
 * @throws As `Job.cancel`.
 */
export async function stopJob(conun: Pick<RunConnection, "attach">, job: Job, signal?: AbortSignal): Promise<number> {
  // Workers and storage services load this file's entry point too, and never plan a job.
  const { jobsPostedFor } = await import("../children/find.ts");
  await job.leave({ signal });
  const others = (await jobsPostedFor(job.client, job, signal)).map(async ({ jobId, log }) =>
    stopJob(conun, await conun.attach(jobId, { fromBlock: log.blockNumber, signal }), signal),
  );
  const running = await Promise.all([stopTasks(job, signal), ...others]);
  return running.reduce((all, tasks) => all + tasks);
}

async function stopTasks(job: Job, signal: AbortSignal | undefined): Promise<number> {
  const before = await job.wait({ signal, until: () => true });
  const isRequested = before.claimed > 0 && (await sendStopRequest(job, signing(job.client).signer, signal));
  const end = performance.now() + (isRequested ? HAND_BACK_MS : 0);
  const after = await job.wait({ signal, until: ({ claimed }) => claimed === 0 || performance.now() >= end });
  await job.cancel({ signal });
  return after.claimed;
}
