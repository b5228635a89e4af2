import { openEnvelope, rlpNumber } from "./rlp.ts";

/** What decides whether a signed transaction is admitted, and the cost of storing it. */
export interface Terms {
  readonly bytes: number;
  readonly gas: number;
  /** Wei that it pays for a unit of gas at least. */
  readonly tip: bigint;
  /** The first four bytes of its data, in lower case. */
  readonly selector: string;
}

/** By transaction type, the positions of tip and gas limit among its fields. */
const POSITIONS: Readonly<Record<number, readonly [tip: number, gas: number]>> = { 1: [2, 3], 2: [2, 4], 4: [2, 4] };
const LEGACY = [1, 2] as const;
/** Room for a type, a list header, six numbers of 32 bytes, an address and the start of the data. */
const PREFIX_BYTES = 240;

/**
 * Reads the fields at the start of a transaction's RLP, without decoding its data as ethers would. The result means
 * nothing for an invalid transaction, which geth refuses.
 */
export function termsOf(raw: string): Terms {
  const prefix = Buffer.from(raw.slice(2, 2 + 2 * PREFIX_BYTES), "hex");
  const { type, fields } = openEnvelope(prefix.toString("hex"));
  const [tip, gas] = POSITIONS[type] ?? LEGACY;
  // The recipient and the value lie between the gas limit and the data.
  const data = gas + 3;
  const read = fields.take(data + 1).toArray();
  const selector = `0x${read[data]?.slice(0, 8) ?? ""}`;
  return { bytes: raw.length / 2, gas: Number(rlpNumber(read[gas])), tip: rlpNumber(read[tip]), selector };
}
