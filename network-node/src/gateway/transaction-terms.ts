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
  const typed = POSITIONS[prefix[0] ?? 0];
  let at = typed === undefined ? 0 : 1;
  at += 1 + Math.max(0, (prefix[at] ?? 0) - 0xf7);
  const numbers = Array.from({ length: 5 }, () => {
    const first = prefix[at++] ?? 0;
    if (first < 0x80) return BigInt(first);
    at += first - 0x80;
    return BigInt(`0x0${prefix.toString("hex", at - (first - 0x80), at)}`);
  });
  const [tip, gas] = typed ?? LEGACY;
  return { bytes: raw.length / 2, gas: Number(numbers[gas]), tip: numbers[tip] as bigint };
}
