import { getAddress } from "ethers";
import type { AbiParameter } from "./types.ts";

const WORD_DIGITS = 64;
const ONE_WORD = /^(uint\d+|address|bytes32|bool)$/;
const MAX_ADDRESSES = 1_024;

/** A checksum costs more than the rest of an event, and most events name the same few workers. */
const addresses = new Map<bigint, string>();

function addressOf(number: bigint): string {
  const address = addresses.get(number) ?? getAddress(`0x${number.toString(16).padStart(40, "0")}`);
  if (addresses.size === MAX_ADDRESSES) addresses.clear();
  addresses.set(number, address);
  return address;
}

function decodeWord(type: string, word: string): unknown {
  if (word.length !== WORD_DIGITS) throw new RangeError("The log is too short for its event.");
  const number = BigInt(`0x${word}`);
  if (type === "bytes32") return `0x${word.toLowerCase()}`;
  if (type === "address") return addressOf(number);
  return type === "bool" ? number !== 0n : BigInt.asUintN(Number(type.slice("uint".length)), number);
}

/**
 * The values of an event whose fields have one word each, as ethers decodes them; undefined for any other event. Every party
 * decodes several events for each batch, and the general coder of ethers is slow.
 *
 * @throws If the log does not fit the event.
 */
export function eventWords(
  inputs: readonly AbiParameter[],
  { topics, data }: { readonly topics: readonly string[]; readonly data: string },
): unknown[] | undefined {
  if (!inputs.every(({ type }) => ONE_WORD.test(type))) return undefined;
  let topic = 1;
  let end = 2;
  return inputs.map(({ type, indexed }) => {
    if (indexed) return decodeWord(type, topics[topic++]?.slice(2) ?? "");
    end += WORD_DIGITS;
    return decodeWord(type, data.slice(end - WORD_DIGITS, end));
  });
}
