// What a run has cost its requester.
import { setTimeout as sleep } from "node:timers/promises";
import { type Client, formatCon, getTerms } from "@conun/sdk";
import { sum } from "../../sdk/src/protocol/amounts.ts";
import { isHeld } from "../../sdk/src/protocol/attempts.ts";
import { ORDINARY_STEPS } from "../../sdk/src/protocol/speeds.ts";
import { priceOf, spentOn } from "../../test/lib/bill.ts";
import { setStride } from "../../test/lib/simulation/clock.ts";
import type { ChainLog } from "./chain-log.ts";
import type { Bill } from "./scenario.ts";

/** Nothing is timed any more, so blocks may be this many seconds apart. */
const BLOCK_SECONDS = 5;
const GIVE_UP_MS = 3_600_000;

/** Waits until the market has paid for all results of the run's jobs. The first job has the tasks; later ones are checks. */
export async function billOf(chain: ChainLog, client: Client, threadSeconds: number): Promise<Bill> {
  setStride(BLOCK_SECONDS);
  const end = Date.now() + GIVE_UP_MS;
  while ((await chain.batches()).some(({ assignments }) => assignments.some(isHeld))) {
    if (Date.now() > end) throw new Error("some results are still unpaid after an hour");
    await sleep(30_000);
  }
  const [job, ...checks] = chain.named("JobPosted");
  if (job === undefined) throw new Error("no job was posted");
  const steps = BigInt(Math.round(threadSeconds)) * ORDINARY_STEPS;
  const unchecked = spentOn(priceOf(job.spec, Number(job.spec.taskCount), steps), 1, await getTerms(client));
  return {
    con: Number(formatCon(sum(chain.named("BatchSettled").map(({ paid }) => paid)))),
    uncheckedCon: Number(formatCon(unchecked)),
    auditedBatches: chain.named("AuditOpened").filter(({ jobId }) => jobId === job.jobId).length,
    boughtTasks: Number(sum(checks.map(({ spec }) => spec.taskCount))),
  };
}
