import { keccak, toBytes } from "@conun/vm/internal";
import { decodeExtension } from "./extension.ts";
import type { ChainParameters, JobSpec } from "./market.ts";
import type { Address, Hex } from "./primitives.ts";

/** Whether an owner may claim a slot as far as the lottery goes. */
export type Drawn = (batch: bigint, slot: number) => boolean;

/** A job's lottery as one owner sees it at one block. */
export interface Lottery {
  readonly jobId: Hex;
  readonly owner: Address;
  /** The seed's value; zero while nobody knows it, and once it is gone. */
  readonly seed: Hex;
  /** Blocks since the seed became known, or ticks where seeds age by the clock (`TimedSeed`); 0: not known yet. */
  readonly age: number;
  /** The age from which on all may claim. */
  readonly blocks: number;
  /** Units that the owner had before the job was posted, and those of all owners. */
  readonly stake: bigint;
  readonly total: bigint;
}

/** Blocks, or ticks, in which an owner's chance stays the same; `Lottery.DOUBLING_BLOCKS` of the contracts. */
const DOUBLING_BLOCKS = 8;
/** `Lottery.LONGEST` of the contracts. */
const LONGEST_SECONDS = 3600;
const WORD = 32;
const ADDRESS_BYTES = 20;
const TICKET_BYTES = 16;

/** No lottery, or it is over: all may claim. */
export const OPEN_LOTTERY: Drawn = () => true;

/** The length of a job's lotteries, for first claims and for audits; zero if it has none, like every job in a pool. */
export function lotteryBlocksOf(
  spec: Pick<JobSpec, "extension">,
  chain: Pick<ChainParameters, "lotteryBlocks">,
): number {
  return decodeExtension(spec).pool === 0 ? chain.lotteryBlocks : 0;
}

/** From when on all may claim a job's slots, however few blocks were made. Unix seconds. */
export function lotteryEnd(postedAt: number): number {
  return postedAt + LONGEST_SECONDS;
}

/** The slots that an owner may claim, as the market's `Lottery` draws them; {@link OPEN_LOTTERY} once all may claim. */
export function drawLottery({ jobId, owner, seed, age, blocks, stake, total }: Lottery): Drawn {
  const known = BigInt(seed) !== 0n;
  if (known ? age >= blocks : age !== 0) return OPEN_LOTTERY;
  if (!known || total === 0n) return () => false;
  const threshold = (stake << BigInt(8 * TICKET_BYTES + Math.floor(age / DOUBLING_BLOCKS))) / total;
  const ticketOf = ticketsOf({ jobId, owner, seed });
  return (batch, slot) => ticketOf(batch, slot) < threshold;
}

/** An owner's ticket for each slot: the lower it is, the less stake it takes to be drawn. */
export function ticketsOf({
  jobId,
  owner,
  seed,
}: Pick<Lottery, "jobId" | "owner" | "seed">): (batch: bigint, slot: number) => bigint {
  const words = new Uint8Array(5 * WORD);
  words.set(toBytes(seed), 0);
  words.set(toBytes(jobId), WORD);
  words.set(toBytes(owner), 5 * WORD - ADDRESS_BYTES);
  const numbers = new DataView(words.buffer);
  return (batch, slot) => {
    numbers.setBigUint64(3 * WORD - 8, batch);
    numbers.setUint8(4 * WORD - 1, slot);
    const ticket = keccak(words);
    let value = 0n;
    for (let i = 0; i < TICKET_BYTES; i++) value = (value << 8n) | BigInt(ticket[i] ?? 0);
    return value;
  };
}
