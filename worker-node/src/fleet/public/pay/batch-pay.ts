import type { JobSpec } from "@conun/sdk";
import { max, min, sum } from "@conun/sdk/internal";
import { taskPay } from "../../../strategy/price.ts";
import type { NodeShare } from "./store.ts";

/** A result that the market has paid. */
export interface PaidResult {
  readonly spec: JobSpec;
  readonly tasks: number;
  readonly steps: bigint;
  readonly stepPrice: bigint;
  readonly providerFee: number;
  /** Wei of CON that its transactions cost the coordinator. */
  readonly gas: bigint;
}

/** Divides a result's pay by tasks and steps. Task fees reimburse gas, so that much of them stays with whoever paid it. */
export function dividePay(result: PaidResult, shares: readonly NodeShare[]): (share: NodeShare) => bigint {
  const { spec, stepPrice, providerFee, gas } = result;
  const payFor = ({ tasks, steps }: Pick<NodeShare, "tasks" | "steps">): bigint => {
    const fees = spec.taskFee * BigInt(tasks);
    const reimbursed = min(fees, (gas * BigInt(tasks)) / BigInt(result.tasks));
    return taskPay({ ...spec, taskFee: fees - reimbursed }, stepPrice, steps, providerFee);
  };
  // Whatever the shares say, and however they are rounded, they get no more than the market has paid.
  const paid = payFor(result);
  const claimed = max(paid, sum(shares.map(payFor)));
  return (share) => (claimed === 0n ? 0n : (payFor(share) * paid) / claimed);
}
