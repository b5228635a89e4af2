import type { Answer } from "../../../dispute/demand/demand.ts";
import type { Hex } from "../../../protocol/primitives.ts";
import type { Receipt } from "../../../storage/outputs/receipt.ts";
import type { Client } from "../../client.ts";
import { readContract } from "../../read.ts";
import { type Written, writeContract } from "../../write.ts";
import type { ReadParameters, WriteParameters } from "../parameters.ts";
import type { RevealParameters } from "./work.ts";

/** Where the delivery of a result stands; mirrors `IMarketDelivery.Delivery`. */
export interface Delivery {
  readonly delivered: boolean;
  /** The task of the batch, and the chunk of its output, with which {@link showOutputs} goes on. */
  readonly position: bigint;
  readonly index: number;
  /** Wei that it earned, and that wait for the delivery. */
  readonly withheld: bigint;
}

/**
 * Opens commitments of a job that names a keeper, each with the signature of its receipt; one with `0x` is only revealed.
 * @throws ConunError as `reveal`, and ContractError `KeeperNone`, `ReceiptInvalid`, `ReceiptsMissing`.
 * @example await revealAndDeliver(client, { spec, openings: [opening], signatures: [receipt.signature] });
 */
export function revealAndDeliver(
  client: Client,
  parameters: WriteParameters<"spec"> & Pick<RevealParameters, "openings"> & { readonly signatures: readonly Hex[] },
): Promise<Written<"market">> {
  const { spec, openings, signatures } = parameters;
  return writeContract(client, "market", "revealAndDeliver", [spec, openings, signatures], parameters);
}

/**
 * Brings receipts for revealed results, and has paid what was withheld of them; anyone may. Keeper and requester need no
 * signature.
 * @throws ConunError ContractError `KeeperNone`, `ReceiptInvalid`, `NothingToDeliver`.
 * @example await deliver(client, { spec, receipts: [await fetchReceipt(url, wanted)] });
 */
export function deliver(
  client: Client,
  parameters: WriteParameters<"spec"> & { readonly receipts: readonly Receipt[] },
): Promise<Written<"market">> {
  return writeContract(client, "market", "deliver", [parameters.spec, parameters.receipts], parameters);
}

/**
 * Shows outputs on the chain in place of a receipt, chunk after chunk and task after task, from where {@link getDelivery}
 * says. The last one delivers the result.
 * @throws ConunError ContractError `KeeperNone`, `NothingToDeliver`, `OutputsOutOfOrder`.
 * @example await showOutputs(client, { spec, batch, slot, position: 0n, index: 0, chunks: [answerOutput(tree, leaves, 0, output, 0)] });
 */
export function showOutputs(
  client: Client,
  parameters: WriteParameters<"spec" | "batch" | "slot"> &
    Pick<Delivery, "position" | "index"> & { readonly chunks: readonly Answer[] },
): Promise<Written<"market">> {
  const { spec, batch, slot, position, index, chunks } = parameters;
  return writeContract(client, "market", "showOutputs", [spec, batch, slot, position, index, chunks], parameters);
}

/**
 * Where the delivery of the current attempt at a slot stands.
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 * @example const { delivered, withheld } = await getDelivery(client, { jobId, batch: 0n, slot: 0 });
 */
export function getDelivery(client: Client, parameters: ReadParameters<"jobId" | "batch" | "slot">): Promise<Delivery> {
  return readContract(client, "market", "delivery", parameters, parameters);
}
