import { openEnvelope, rlpNumber } from "./rlp.ts";

/** What decides the cost of storing a signed transaction. */
export interface Terms {
  readonly bytes: number;
  readonly gas: number;
  /** Wei that it pays for a unit of gas at least. */
  readonly tip: bigint;
}

/** By transaction type, the positions of tip and gas limit among its fields. */
const POSITIONS: Readonly<Record<number, readonly [tip: number, gas: number]>> = { 1: [2, 3], 2: [2, 4], 4: [2, 4] };
const LEGACY = [1, 2] as const;
/** Room for a type, a list header and five numbers of 32 bytes. */
const PREFIX_BYTES = 200;

/**
 * Reads the numbers at the start of a transaction's RLP, without decoding its data as ethers would. The result means
 * nothing for an invalid transaction, which geth refuses.
 */
export function termsOf(raw: string): Terms {
  const prefix = Buffer.from(raw.slice(2, 2 + 2 * PREFIX_BYTES), "hex");
  const { type, fields } = openEnvelope(prefix.toString("hex"));
  const [tip, gas] = POSITIONS[type] ?? LEGACY;
  const numbers = fields.take(gas + 1).toArray();
  return { bytes: raw.length / 2, gas: Number(rlpNumber(numbers[gas])), tip: rlpNumber(numbers[tip]) };
}
