import { getWorstCase } from "../../../client/actions/market/jobs.ts";
import type { Client } from "../../../client/client.ts";
import { max, min } from "../../../protocol/amounts.ts";
import { batchCount } from "../../../protocol/spec.ts";
import type { Job } from "../../job.ts";
import type { MapOptions } from "../../options.ts";
import { fundsOf } from "../prepare.ts";

/**
 * Wei that a job's budget has left for a second job. Where what is needed is held for its batches, these are waited for.
 *
 * @param onWait Called before that.
 */
export async function leftFor(
  client: Client,
  job: Job,
  needed: bigint,
  options: MapOptions & { readonly onWait: () => void },
): Promise<bigint> {
  const left = await leftOf(client, job, options);
  if (left >= needed || needed > job.spec.budget) return left;
  options.onWait();
  await job.settle({ signal: options.signal, maxFeePerGas: options.maxFeePerGas });
  return leftOf(client, job, options);
}

/** Wei of a job's budget that its own batches can never spend, as far as the account has them now. */
async function leftOf(client: Client, job: Job, options: MapOptions): Promise<bigint> {
  const { spec } = job;
  const { signal } = options;
  const [{ batches, spent }, worstCase, funds = 0n] = await Promise.all([
    job.state({ signal }),
    getWorstCase(client, { spec, batch: 0n, signal }),
    fundsOf(client, options),
  ]);
  const over = [...batches.values()].filter(({ status }) => status === "settled" || status === "refunded");
  const held = (batchCount(spec) - BigInt(over.length)) * worstCase;
  return min(funds, max(0n, spec.budget - spent - held));
}
