import { roughAmount, roughCon } from "@conun/cli-kit";
import { getJob, getWorstCase, type Job } from "@conun/sdk";
import type { Conun } from "@conun/sdk/node";
import { ordinaryPrice, referencePriceOf } from "@conun/sdk/protocol";
import { COMMAND } from "../../../name.ts";
import { describeHurry, describeRefusal } from "../plan/warnings.ts";
import { usedUpAdvice } from "./short.ts";

/** What may keep workers from a batch that nobody holds, the surest first, with what to do about it. */
export async function obstaclesOf(
  { client, history }: Pick<Conun, "client" | "history">,
  job: Pick<Job, "id" | "spec" | "guarantee">,
  batch: bigint,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const { id, spec } = job;
  // The limits and prices of default workers are those of WebAssembly.
  const isOpen = (await job.guarantee({ signal })).kind !== "pool";
  const [{ free, reserved, postedAt, seed }, needed] = await Promise.all([
    getJob(client, { jobId: id, signal }),
    getWorstCase(client, { spec, batch, signal }),
  ]);
  const isShort = seed !== 0 && free < needed;
  const short = `${roughCon(free, "down")} of the budget is free, and this batch needs ${roughCon(needed, "up")}`;
  const waits =
    reserved > 0n
      ? `waiting until other batches are paid: ${short}; a larger --budget runs all batches at once`
      : spec.budget === 0n && BigInt(spec.project) !== 0n
        ? `waiting for its project's funds: ${short}. \`${COMMAND} research show ${spec.project}\` lists the announced payments`
        : `the budget is used up: ${short}. ${usedUpAdvice(id)}`;
  const found = [
    isOpen ? describeRefusal(spec, client) : undefined,
    describeHurry(spec.postingDeadline - postedAt),
    isShort ? waits : undefined,
    isOpen ? await lowPrice({ client, history }, spec, signal) : undefined,
  ];
  return found.filter((text) => text !== undefined);
}

/** Whether a job pays less than others did of late, or than is usual where none was paid: workers may ask for more. */
async function lowPrice(
  { client, history }: Pick<Conun, "client" | "history">,
  { maxStepPrice, project }: Job["spec"],
  signal: AbortSignal,
): Promise<string | undefined> {
  const paid = await history.prices({ signal }).catch(() => undefined); // a hint that is missing is no failure
  signal.throwIfAborted();
  const usual = paid?.percentiles?.p10 ?? referencePriceOf(client.money);
  if (ordinaryPrice(maxStepPrice) >= usual || BigInt(project) !== 0n) return undefined; // who works for a project asks for nothing
  const own = `${roughAmount(maxStepPrice)} CON per 10^9 steps`;
  return `the price may be too low for workers: the job pays ${own}, and ${roughAmount(usual)} is typical; raise --step-price`;
}
