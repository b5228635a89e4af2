// ethers decodes RLP whole, and appends to its hex strings byte by byte: each megabyte then takes dozens on the heap.

/** The first byte of a header, for an empty string and an empty list. */
const BASE = { string: 0x80, list: 0xc0 } as const;
/** The longest payload whose length fits into that byte. */
const MAX_SHORT = 55;

/** The payloads of consecutive RLP items, as slices of their hex digits. Nothing is validated. */
export function* rlpItems(hex: string): Generator<string, undefined> {
  let at = 0;
  const take = (bytes: number): string => {
    const digits = hex.slice(at, at + 2 * bytes);
    at += digits.length;
    return digits;
  };
  while (at < hex.length) {
    const first = take(1);
    const byte = Number.parseInt(first, 16);
    const length = byte - (byte < BASE.list ? BASE.string : BASE.list);
    if (length < 0) yield first;
    else yield take(length <= MAX_SHORT ? length : Number.parseInt(take(length - MAX_SHORT), 16));
  }
}

/** Opens a transaction or a receipt. Except for legacy ones, which are type 0, the type precedes the list (EIP-2718). */
export function openEnvelope(hex: string): { readonly type: number; readonly fields: Generator<string, undefined> } {
  const first = Number.parseInt(hex.slice(0, 2), 16);
  const isTyped = first < BASE.string;
  const [list = ""] = rlpItems(isTyped ? hex.slice(2) : hex);
  return { type: isTyped ? first : 0, fields: rlpItems(list) };
}

export const rlpNumber = (payload = ""): bigint => BigInt(`0x0${payload}`);
