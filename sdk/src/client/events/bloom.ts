/** What a block's header says of its logs: three of 2,048 bits for each address and topic. */
import { keccak256 } from "ethers";
import { hasLogs } from "../head.ts";
import type { ChainLog, LogQuery } from "./source.ts";

/** Digits of a bloom that are not zero, of 512, up to which its block has so few logs that all of them are read. */
const SPARSE = 256;

const masks = new Map<string, bigint>();
const KEPT = 4_096;

function maskOf(value: string): bigint {
  let mask = masks.get(value);
  if (mask === undefined) {
    const hash = keccak256(value);
    mask = [2, 6, 10].reduce((bits, at) => bits | (1n << (BigInt(`0x${hash.slice(at, at + 4)}`) & 2047n)), 0n);
    if (masks.size >= KEPT) masks.clear();
    masks.set(value, mask);
  }
  return mask;
}

/** Whether a header says that its block has logs, and few. */
export const isSparse = (bloom: string | undefined): boolean =>
  hasLogs(bloom) && bloom.slice(2).replaceAll("0", "").length <= SPARSE;

/** False where a block has no log for these queries. */
export function mayHold(bloom: string | undefined, queries: readonly LogQuery[]): boolean {
  if (bloom === undefined) return true;
  const bits = BigInt(bloom);
  const any = (values: readonly string[] | undefined): boolean =>
    !values?.length || values.some((value) => (bits & maskOf(value)) === maskOf(value));
  return queries.some(({ addresses, topics = [] }) => any(addresses) && topics.every(any));
}

/** False where these cannot be all logs of a block. */
export function explains(logs: readonly ChainLog[], bloom: string): boolean {
  const values = logs.flatMap(({ address, topics }) => [address, ...topics]);
  return values.reduce((rest, value) => rest & ~maskOf(value), BigInt(bloom)) === 0n;
}
