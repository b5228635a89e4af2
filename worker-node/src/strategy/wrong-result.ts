import { formatCon, type Hex } from "@conun/sdk";
import { isProvable } from "@conun/sdk/protocol";
import type { JobView } from "./view.ts";
import { batchPay } from "./watch.ts";

/** A result that was committed to, and turned out to be wrong. Amounts as decimal text in wei. */
export interface WrongResult {
  readonly job: Hex;
  readonly batch: string;
  /** What showing it can cost. */
  readonly atMost: string;
  /** What silence would cost. */
  readonly bond: string;
}

/**
 * A commitment cannot be taken back, and silence costs the whole bond. Showing it never costs more: by proofs the bond, if
 * somebody challenges it; by votes the price of the batch. So it is shown as any other.
 */
export function wrongResultOf(
  { id, spec, batches }: Pick<JobView, "batches" | "id" | "spec">,
  { batch, totalSteps }: { readonly batch: bigint; readonly totalSteps: bigint },
): WrongResult {
  const price = batchPay(spec, { batch, stepPrice: batches.get(batch)?.stepPrice }, totalSteps);
  const atMost = isProvable(spec) || price > spec.bond ? spec.bond : price;
  return { job: id, batch: `${batch}`, atMost: `${atMost}`, bond: `${spec.bond}` };
}

export function wrongText({ job, batch, atMost, bond }: WrongResult): string {
  return (
    `Batch ${batch} of job ${job.slice(0, 12)}.. was committed to with a wrong result. It is revealed ` +
    `anyway, which can cost ${formatCon(BigInt(atMost))} CON; not revealing it would cost ` +
    `${formatCon(BigInt(bond))} CON for certain. Tell its requester.`
  );
}
