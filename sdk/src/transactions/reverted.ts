import type { Provider } from "ethers";
import { failure } from "../errors/failure.ts";
import { chainError, revertData } from "../errors/revert.ts";
import type { TxReceipt, TxRecord } from "./record.ts";

/**
 * Whether a transaction with an estimated gas limit has reverted for lack of gas. Each level of calls keeps back 1/64 of its
 * gas, so the limit need not be reached. It is a quarter above the estimate, so a revert for another reason uses less than this.
 */
export function hasRunOutOfGas({ status, receipt, gasLimit }: TxRecord): boolean {
  return status === "reverted" && 8n * (receipt as TxReceipt).gasUsed > 7n * gasLimit;
}

/**
 * Why a mined transaction reverted, found by running it again: first after its own block, which shows what those before it
 * in the block did, and the time at which it ran; then on the block before.
 */
export async function whyReverted(
  provider: Provider,
  { kind, from, to, data, value, gasLimit }: TxRecord,
  { blockNumber, gasUsed }: Pick<TxReceipt, "blockNumber" | "gasUsed">,
): Promise<Error> {
  if (gasUsed >= gasLimit) {
    return failure("CONTRACT_REVERTED", `Transaction ${kind} ran out of gas: its limit was ${gasLimit}.`, {
      hint: "Raise the gas limit.",
    });
  }
  let silent: Error | undefined;
  for (const blockTag of [blockNumber, blockNumber - 1]) {
    try {
      await provider.call({ from, to, data, value, gasLimit, blockTag });
    } catch (error) {
      const said = revertData(error);
      if (said === undefined) continue; // a node without this block's state
      const reason = chainError(error, `Transaction ${kind}`);
      if (said !== "0x") return reason;
      silent ??= reason;
    }
  }
  return (
    silent ??
    failure("CONTRACT_REVERTED", `Transaction ${kind} reverted in block ${blockNumber}.`, {
      hint: "Another transaction may be the cause: try again.",
    })
  );
}
