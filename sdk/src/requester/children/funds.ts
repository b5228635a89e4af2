import { getWorstCase } from "../../client/actions/market/jobs.ts";
import type { Client } from "../../client/client.ts";
import { ceilDiv, max, min, PRICED_STEPS, sum } from "../../protocol/amounts.ts";
import { current } from "../../protocol/batch.ts";
import { sameAddress } from "../../protocol/primitives.ts";
import { batchCount, batchRange } from "../../protocol/spec.ts";
import type { BatchState } from "../../protocol/state.ts";
import { isBatchOver } from "../../protocol/state.ts";
import type { MapOptions } from "../options.ts";
import { fundsOf } from "../plan/chain-view.ts";
import type { JobView } from "../types/job-view.ts";
import { childrenOf } from "./find.ts";
import { DEPENDENT_ROLES } from "./tree.ts";

/**
 * Wei that a job's budget has left for a second job. Where what is needed is held for its batches, these are waited for.
 *
 * @param onWait Called before that.
 */
export async function leftFor(
  client: Client,
  job: JobView,
  needed: bigint,
  options: MapOptions & { readonly onWait: () => void },
): Promise<bigint> {
  const left = await leftOf(client, job, options);
  if (left >= needed || needed > job.spec.budget) return left;
  options.onWait();
  await job.settle({ signal: options.signal, maxFeePerGas: options.maxFeePerGas, checks: false });
  return leftOf(client, job, options);
}

/**
 * Wei of a job's budget that neither its own batches nor the jobs that were posted for it can spend, as far as the account
 * has them now.
 *
 * @param known From which stage on a batch counts with its price instead of its worst case.
 * @param refunded Wei that have come back from the jobs that were posted for it.
 */
export async function leftOf(
  client: Client,
  job: JobView,
  options: MapOptions,
  known: "revealed" | "settled" = "settled",
  refunded = 0n,
): Promise<bigint> {
  const { spec } = job;
  const { signal } = options;
  const [{ batches, spent, payers }, worstCase, others, funds = 0n] = await Promise.all([
    job.state({ signal }),
    getWorstCase(client, { spec, batch: 0n, signal }),
    childrenOf(job, DEPENDENT_ROLES, signal),
    fundsOf(client, options),
  ]);
  const mostOf = (batch: BatchState): bigint => {
    if (isBatchOver(batch.status)) return 0n;
    if (known === "settled" || batch.status !== "revealed") return worstCase;
    // The worst case has room for all slots and fees: it is scaled down to the steps that were revealed.
    const steps = current(batch).reduce((most, { totalSteps = 0n }) => max(most, totalSteps), 0n);
    const tasks = BigInt(batchRange(spec, 0n).count);
    const price = (of: bigint): bigint => spec.taskFee * tasks + ceilDiv(of * spec.maxStepPrice, PRICED_STEPS);
    return min(worstCase, ceilDiv(worstCase * price(steps), max(1n, price(tasks * spec.limits.steps))));
  };
  const held = (batchCount(spec) - BigInt(batches.size)) * worstCase + sum([...batches.values()].map(mostOf));
  const budget = sum([...payers].flatMap(([payer, paid]) => (sameAddress(payer, spec.requester) ? [paid] : [])));
  return min(funds, max(0n, budget + refunded - spent - held - sum(others.map((other) => other.spec.budget))));
}
