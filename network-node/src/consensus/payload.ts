import { getBytes, toBeArray, toQuantity } from "ethers";
import { type Head, returnedFees, type Withdrawal } from "./head.ts";
import { Block, decoding, valuesOf } from "./messages.ts";

const DATA = ["feeRecipient", "stateRoot", "receiptsRoot", "prevRandao", "extraData", "blockHash"] as const;
const NUMBERS = ["gasLimit", "gasUsed", "timestamp", "baseFeePerGas", "blobGasUsed", "excessBlobGas"] as const;
/** Most blocks of a quiet network have no logs, and their filter would be half of their bytes. */
const NO_LOGS = `0x${"00".repeat(256)}`;
/** Of transactions and blob hashes together: more than fit into the 8 MiB of a block (EIP-7934). */
export const MAX_ITEMS: number = 2 ** 17;

type Field = (typeof DATA)[number] | (typeof NUMBERS)[number] | "logsBloom";

/** A block as the Engine API has it, all in hexadecimal. */
export interface Payload extends Readonly<Record<Field | "parentHash" | "blockNumber", string>> {
  readonly transactions: readonly string[];
  readonly withdrawals: readonly Withdrawal[];
}

/** A block with what geth wants to hear beside it. */
export interface Proposal {
  readonly payload: Payload;
  /** Of the blobs that its transactions name. Nobody keeps the blobs. */
  readonly blobHashes: readonly string[];
}

type Encoded = Readonly<Record<Field, Uint8Array> & Record<"transactions" | "blobHashes", readonly Uint8Array[]>>;

const bytesOf = (hex: string): Buffer => Buffer.from(hex.slice(2), "hex");
const hexOf = (bytes: Uint8Array): string => `0x${Buffer.from(bytes).toString("hex")}`;
/** Not `toQuantity`, which takes seconds and gigabytes for a number of megabytes. */
const quantityOf = (bytes: Uint8Array): string => `0x${hexOf(bytes).replace(/^0x0*/, "") || "0"}`;

export const hasLogs = ({ logsBloom }: Payload): boolean => logsBloom !== NO_LOGS;

/** A proposal as the consensus stores it: without what follows from its parent, so that no proposer can choose that. */
export function encodeProposal({ payload, blobHashes }: Proposal): Uint8Array {
  return Block.encode({
    ...Object.fromEntries(DATA.map((field) => [field, getBytes(payload[field])])),
    ...Object.fromEntries(NUMBERS.map((field) => [field, toBeArray(payload[field])])),
    ...(hasLogs(payload) ? { logsBloom: bytesOf(payload.logsBloom) } : {}),
    transactions: payload.transactions.map(bytesOf),
    blobHashes: blobHashes.map(bytesOf),
  }).finish();
}

/** The proposal that some bytes are, on top of a parent. geth finds a wrong hash. @throws MalformedMessage */
export function decodeProposal(bytes: Uint8Array, parent: Head): Proposal {
  const block = decoding("a block", () => {
    if (!valuesOf(bytes, 14, 15).drop(MAX_ITEMS).next().done) throw new Error(`it has more than ${MAX_ITEMS} items`);
    return Block.decode(bytes) as unknown as Encoded;
  });
  const fields = Object.fromEntries([
    ...DATA.map((field) => [field, hexOf(block[field])]),
    ...NUMBERS.map((field) => [field, quantityOf(block[field])]),
  ]) as Record<Field, string>;
  const payload = {
    ...fields,
    logsBloom: block.logsBloom.length === 0 ? NO_LOGS : hexOf(block.logsBloom),
    transactions: block.transactions.map(hexOf),
    parentHash: parent.hash,
    blockNumber: toQuantity(parent.number + 1),
    withdrawals: returnedFees(parent),
  };
  return { payload, blobHashes: block.blobHashes.map(hexOf) };
}
