import { roughAmount } from "@conun/cli-kit/internal";
import { getJob, type Job } from "@conun/sdk";
import type { Conun } from "@conun/sdk/node";
import { ordinaryPrice, referencePriceOf } from "@conun/sdk/protocol";
import { describeHurry, describeRefusal } from "../plan/warnings.ts";

/** Which of a job's terms may keep workers away, the surest first, with what to do about it. */
export async function obstaclesOf(
  { client, history }: Pick<Conun, "client" | "history">,
  job: Pick<Job, "id" | "spec" | "guarantee">,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const { id, spec } = job;
  // The limits and prices of default workers are those of WebAssembly.
  const isOpen = (await job.guarantee({ signal })).kind !== "pool";
  const { postedAt } = await getJob(client, { jobId: id, signal });
  const found = [
    isOpen ? describeRefusal(spec, client) : undefined,
    describeHurry(spec.postingDeadline - postedAt),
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
