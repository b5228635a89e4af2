// Ids and orders as a subgraph has them: the chain's answers follow these.
import type { AssignmentRef } from "../protocol/dispute.ts";

/** A number in so many bytes, the lowest first. */
const bytesOf = (number: number | bigint, count: number): string =>
  number
    .toString(16)
    .padStart(2 * count, "0")
    .replace(/../g, "$& ")
    .split(" ")
    .reverse()
    .join("");

export const batchId = (jobId: string, batch: bigint): string => jobId + bytesOf(batch, 8);

export const attemptId = ({ jobId, batch, slot, turn }: AssignmentRef): string =>
  batchId(jobId, batch) + bytesOf(slot, 1) + bytesOf(turn, 1);

export const eventId = ({ transaction, logIndex }: { readonly transaction: string; readonly logIndex: number }) =>
  transaction + bytesOf(logIndex, 4);

type Entry = Readonly<{ id: string; block: number }>;

/** Whether an entry follows the last one of the page before, if there is one. */
export const follows = ({ id, block }: Entry, last: Entry | undefined): boolean =>
  last === undefined || block < last.block || (block === last.block && id < last.id);

/** The same as filters of a query. */
export const following = (last: Entry | undefined): object[] =>
  last ? [{ or: [{ block_lt: last.block }, { block: last.block, id_lt: last.id }] }] : [];

/** The newest so many by a time or a block, the newest first; equal ones by their ids. */
export const newest = <T extends { readonly id: string }>(
  count: number,
  entries: Iterable<T>,
  by: (entry: T) => number,
): T[] => [...entries].sort((a, b) => by(b) - by(a) || (a.id < b.id ? 1 : -1)).slice(0, count);
