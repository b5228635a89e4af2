import { getTerms } from "../../client/actions/market/rules.ts";
import type { Client } from "../../client/client.ts";
import { PRICED_STEPS, sum } from "../../protocol/amounts.ts";
import type { JobState } from "../../protocol/state.ts";
import { MILLION } from "../../protocol/units.ts";

/** Wei that a job has spent, plus the price and fee of revealed results that are not paid yet. */
export async function costOf(
  client: Client,
  { spec, spent, batches }: JobState,
  signal?: AbortSignal,
): Promise<bigint> {
  const prices = [...batches.values()].flatMap(({ assignments, count, stepPrice = spec.maxStepPrice }) =>
    assignments
      .filter(({ status }) => status === "revealed")
      .map(({ totalSteps = 0n }) => BigInt(count) * spec.taskFee + (totalSteps * stepPrice) / PRICED_STEPS),
  );
  if (prices.length === 0) return spent;
  const { requesterFee } = await getTerms(client, { number: spec.terms, signal });
  return spent + (sum(prices) * (MILLION + BigInt(requesterFee))) / MILLION;
}
