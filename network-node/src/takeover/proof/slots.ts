// Where Solidity keeps what.
import type { Address } from "@conun/sdk";
import { keccak256 } from "ethers";

const digits = (value: bigint | string): string => BigInt(value).toString(16).padStart(64, "0");

/** A number as 32 bytes. */
export const toWord = (value: bigint): string => `0x${digits(value)}`;

/** The number that some bytes are; none are zero. */
export const numberOf = (bytes: string): bigint => BigInt(`0x0${bytes.slice(2)}`);

/** The slot of a mapping's entry. */
export const entryOf = (mapping: bigint | string, key: bigint | string): bigint =>
  BigInt(keccak256(Buffer.from(digits(key) + digits(mapping), "hex")));

/** The slots of an array's items, where each takes one. */
export function itemsOf(array: bigint, length: bigint): bigint[] {
  const first = BigInt(keccak256(toWord(array)));
  return Array.from({ length: Number(length) }, (_, index) => first + BigInt(index));
}

/** So many bytes of a word, counted from its low end. */
export const field = (word: bigint, offset: number, bytes: number): bigint =>
  BigInt.asUintN(8 * bytes, word >> BigInt(8 * offset));

/** The address at the low end of a word, in small letters. */
export const addressIn = (word: bigint): Address => `0x${digits(word).slice(-40)}`;
