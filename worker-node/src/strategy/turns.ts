import { type Address, batchCount, type Hex, sameAddress } from "@conun/sdk";
import { ticketsOf } from "@conun/sdk/protocol";
import type { AtWork, JobView, Self } from "./view.ts";

/** Turns that a worker waits at most, however many others there are. */
const MOST_TURNS = 32;

/**
 * How many turns a worker waits before it takes each batch of a job that nobody has touched: 0 for the first. All workers that
 * know of one another come to the same order without talking to each other, so no two of them begin with the same batch.
 *
 * Each of those before it who has shown itself since the job was posted has a turn. The others may be gone, and share theirs:
 * one for all where this worker has shown itself, else one more each time that their number doubles.
 */
export function turnsOf(
  { id, postedBlock }: Pick<JobView, "id" | "postedBlock">,
  self: Address,
  atWork: readonly AtWork[],
): (batch: bigint) => number {
  const own = seedOf(id, self);
  const all = atWork.map(({ operator, block }) => ({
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
    return Math.min(MOST_TURNS, here) + (isKnown ? Math.min(1, unseen) : Math.ceil(Math.log2(1 + unseen)));
  };
}

/** The workers that may claim a job. */
export const eligibleIn = ({ members }: Pick<JobView, "members">, atWork: readonly AtWork[]): readonly AtWork[] =>
  members === undefined ? atWork : atWork.filter(({ owner }) => members.has(owner.toLowerCase()));

/**
 * With whom a worker takes turns on a job's batches: with nobody in a sampled job, where each has other candidates.
 *
 * @param excluded The owners that the job's manifest excludes, in lower case.
 */
export function rivalsIn(job: JobView, atWork: readonly AtWork[], excluded: readonly string[] = []): readonly AtWork[] {
  return job.sample ? [] : eligibleIn(job, atWork).filter(({ owner }) => !excluded.includes(owner.toLowerCase()));
}

/** A worker's ticket for each batch of a job: the lowest goes first. */
export function ticketOf(job: Hex, operator: Address): (batch: bigint) => number {
  const seed = seedOf(job, operator);
  return (batch) => mixed(seed ^ Number(BigInt.asUintN(32, batch)));
}

/**
 * A worker's place in the order of {@link turnsOf}, for batches that are claimed before they run.
 *
 * @param busy The operators that hold a claim; called once at most.
 * @returns `isFirst`: whether a batch is its own; `place`: its ticket, and how many are ahead if idle workers go first.
 */
export function placesOf(
  { id }: Pick<JobView, "id">,
  self: Address,
  atWork: readonly AtWork[],
  busy: () => ReadonlySet<Address>,
): {
  readonly isFirst: (batch: bigint) => boolean;
  readonly place: (batch: bigint) => { readonly ahead: number; readonly ticket: number };
} {
  const own = seedOf(id, self);
  const others = atWork
    .map(({ operator }) => ({ operator, seed: seedOf(id, operator) }))
    .filter((one) => one.seed !== own);
  let holders: ReadonlySet<Address> | undefined;
  const isBusy = (operator: Address): boolean => {
    holders ??= busy();
    return holders.has(operator);
  };
  return {
    isFirst(batch) {
      const number = Number(BigInt.asUintN(32, batch));
      const ticket = mixed(own ^ number);
      return others.every(({ seed }) => mixed(seed ^ number) > ticket);
    },
    place(batch) {
      const number = Number(BigInt.asUintN(32, batch));
      const [ticket, works] = [mixed(own ^ number), isBusy(self)];
      const ahead = others.filter(({ operator, seed }) =>
        isBusy(operator) === works ? mixed(seed ^ number) < ticket : works,
      );
      return { ahead: ahead.length, ticket };
    },
  };
}

/**
 * Deals the batches of a pool's job to its members in rotation. Tickets give some workers fewer batches than they have threads, and
 * need them to have seen one another at work. Among the workers of one member, the tickets decide.
 *
 * @param excluded As for {@link rivalsIn}.
 * @returns Whether a batch is this worker's; undefined if there are too few for all members, of which some may be off.
 */
export function dealtTo(
  job: JobView,
  { operator, owner }: Pick<Self, "operator" | "owner">,
  atWork: readonly AtWork[],
  excluded: readonly string[] = [],
): ((batch: bigint) => boolean) | undefined {
  const members = [...(job.members ?? [])].filter((member) => !excluded.includes(member)).sort();
  const place = members.indexOf(owner.toLowerCase());
  if (job.sample || place < 0 || batchCount(job.spec) < members.length) return undefined;
  const colleagues = atWork.filter((one) => sameAddress(one.owner, owner));
  const turns = turnsOf(job, operator, colleagues);
  const offset = BigInt(job.id);
  return (batch) => Number((batch + offset) % BigInt(members.length)) === place && turns(batch) === 0;
}

/** Pauses that a worker makes behind so many others: with each, four times as many workers may claim. */
export const waitOf = (ahead: number): number => (ahead === 0 ? 0 : 1 + Math.floor(Math.log2(ahead) / 2));

/** Batches among which a worker looks for its first one. */
const NEAR = 64n;
/** Workers up to which all begin at the start of a job. Among more, the views of who is at work differ too often. */
const FEW = 16;

/**
 * The batch that a worker begins with, and whose first task is its sample: one that is its turn, or the sample would be in vain.
 * A few workers that know of one another begin at the start, so that results come roughly in order. Others spread out.
 *
 * @param hasLottery If so, the turns change when it ends, and workers that are close together would repeat each other's batches.
 */
export function firstBatchOf(
  job: Pick<JobView, "id" | "postedBlock" | "spec">,
  self: Address,
  atWork: readonly AtWork[],
  hasLottery = false,
): bigint {
  const turns = turnsOf(job, self, atWork);
  const isInOrder = !hasLottery && atWork.length <= FEW && atWork.some(({ operator }) => sameAddress(operator, self));
  const spread = (BigInt(self) % job.spec.taskCount) / BigInt(job.spec.batchSize);
  for (let step = 0n; step < NEAR; step++) {
    const batch = ((isInOrder ? 0n : spread) + step) % batchCount(job.spec);
    if (turns(batch) === 0) return batch;
  }
  return spread;
}

/**
 * As {@link turnsOf} while a lottery is held, for slots that a worker is drawn for: others may be drawn too. The lowest ticket
 * goes first, and among the workers of one owner the usual order decides. Nobody waits for more than one turn: who has the lower
 * ticket may have too little stake for it.
 */
export function lotteryTurnsOf(
  job: Pick<JobView, "id" | "postedBlock">,
  seed: Hex,
  { operator, owner }: Pick<Self, "operator" | "owner">,
  atWork: readonly AtWork[],
): (batch: bigint, slot: number) => number {
  const own = ticketsOf({ jobId: job.id, seed, owner });
  const others = atWork.map((one) => ticketsOf({ jobId: job.id, seed, owner: one.owner }));
  const colleagues = turnsOf(
    job,
    operator,
    atWork.filter((one) => sameAddress(one.owner, owner)),
  );
  return (batch, slot) => {
    const ticket = own(batch, slot);
    return colleagues(batch) > 0 || others.some((theirs) => theirs(batch, slot) < ticket) ? 1 : 0;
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
