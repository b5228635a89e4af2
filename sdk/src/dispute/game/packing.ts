import type { Hex } from "../../protocol/primitives.ts";

/** Selector of `IDisputeGas.packed`, which describes the format. */
const PACKED = "0x8f23d5f6";
const WORD_BYTES = 32;
const MOST_REPEATS = 95;
const MOST_WORDS = 128;

/** From this price on, a byte of zero costs as much as any other (EIP-7976). */
const DEAR_BYTE = 64n;
/** Moves that cost less to carry out than their bytes do at that price. Unpacking would only add to the others. */
const BULKY: readonly string[] = ["open", "divide", "pick", "prove", "answer"];

const byte = (value: number): string => value.toString(16).padStart(2, "0");

/** A call of a resolver without the zeros before its numbers and addresses, and without words that repeat. */
export function pack(call: Hex): Hex {
  const words = call.slice(10).match(/.{64}/g) ?? [];
  let runs = "";
  for (let at = 0, count = 1; at < words.length; at += count) {
    const repeats = (i: number): boolean => words[i] === words[i - 1];
    const isWhole = (i: number): boolean => !repeats(i) && !words[i]?.startsWith("00");
    const lengthOf = (holds: (i: number) => boolean, most: number): number => {
      let length = 0;
      while (length < most && at + length < words.length && holds(at + length)) length++;
      return length;
    };
    if (repeats(at)) {
      count = lengthOf(repeats, MOST_REPEATS);
      runs += byte(WORD_BYTES + count);
    } else if (isWhole(at)) {
      count = lengthOf(isWhole, MOST_WORDS);
      runs += byte(MOST_WORDS - 1 + count) + words.slice(at, at + count).join("");
    } else {
      count = 1;
      const rest = words[at]?.replace(/^(00)+/, "") ?? "";
      runs += byte(rest.length / 2) + rest;
    }
  }
  return `${PACKED}${call.slice(2, 10)}${runs}`;
}

/**
 * A call of a resolver in the form that costs less on its chain.
 *
 * @param kind Name of the function.
 * @param dataByte What the resolver says that a byte costs.
 */
export function cheapestForm(kind: string, call: Hex, dataByte: bigint): Hex {
  return dataByte >= DEAR_BYTE && BULKY.includes(kind) ? pack(call) : call;
}
