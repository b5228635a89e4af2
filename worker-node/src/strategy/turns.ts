import { type Address, type Hex, sameAddress } from "@conun/sdk";
import type { JobView } from "./view.ts";

/**
 * How many turns a worker waits before it takes each batch of a job that nobody has touched: 0 for the first. All workers that
 * know of one another come to the same order without talking to each other, so no two of them begin with the same batch.
 *
 * Each of those before it who has shown itself since the job was posted has a turn. The others may be gone, and share theirs:
 * one for all where this worker has shown itself, else one more each time that their number doubles.
 *
 * @param atWork The last block in which each operator was seen at work.
 */
export function turnsOf(
  { id, postedBlock }: Pick<JobView, "id" | "postedBlock">,
  self: Address,
  atWork: ReadonlyMap<Address, number>,
): (batch: bigint) => number {
  const own = seedOf(id, self);
  const all = [...atWork].map(([operator, block]) => ({
    seed: seedOf(id, operator),
    isSelf: sameAddress(operator, self),
    isHere: block >= postedBlock,
  }));
  const isKnown = all.some(({ isSelf, isHere }) => isSelf && isHere);
  return (batch) => {
    const number = Number(BigInt.asUintN(32, batch));
    const ticket = mixed(own ^ number);
    const before = all.filter(({ seed }) => mixed(seed ^ number) < ticket);
    const here = before.filter(({ isHere }) => isHere).length;
    const unseen = before.length - here;
    return here + (isKnown ? Math.min(1, unseen) : Math.ceil(Math.log2(1 + unseen)));
  };
}

function seedOf(job: Hex, operator: Address): number {
  let seed = 0;
  for (const text of [job, operator.toLowerCase()]) {
    for (let at = 2; at < text.length; at += 8) seed = mixed(seed ^ Number.parseInt(text.slice(at, at + 8), 16));
  }
  return seed;
}

/** Spreads 32 bits over 32 others: the last steps of MurmurHash3. */
function mixed(value: number): number {
  let bits = value;
  bits = Math.imul(bits ^ (bits >>> 16), 0x85ebca6b);
  bits = Math.imul(bits ^ (bits >>> 13), 0xc2b2ae35);
  return (bits ^ (bits >>> 16)) >>> 0;
}
