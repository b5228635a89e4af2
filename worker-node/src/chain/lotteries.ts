import { type Client, getJob, getLotteryStake, getTotalStake, type Hex, type JobId } from "@conun/sdk";
import type { Drawn } from "@conun/sdk/internal";
import { steadyNow } from "@conun/sdk/internal";
import { drawLottery, lotteryBlocksOf, lotteryEnd, OPEN_LOTTERY } from "@conun/sdk/protocol";
import type { JobView, Self } from "../strategy/view.ts";
import type { Account } from "./account.ts";
import type { Clock } from "./clock.ts";
import { ageAfter, type Seeds } from "./seeds.ts";

interface Entry {
  /** The block at which the lottery was read last. */
  readonly block: number;
  readonly drawn: Promise<Drawn>;
}

/** What does not change of a job's lottery once its seed is known, but for the owner's stake, which hardly does. */
interface Origin {
  /** Number of the seed; zero: closed. */
  readonly number: number;
  readonly postedAt: number;
  /** The seed once it is known, with the block in which it had an age. */
  readonly seed?: { readonly value: Hex; readonly age: number; readonly block: number };
  readonly stake?: bigint;
  readonly total?: bigint;
  readonly readAt?: number;
}

/** Milliseconds for which stakes are taken as they were read. */
const STAKES_MS = 600_000;

/**
 * The lotteries of jobs. What decides them is read once a block and job, and the tickets of all slots are counted
 * here: a job may have millions, and asking the chain for each would cost a request each.
 */
export class Lotteries {
  readonly #client: Client;
  readonly #account: Account;
  readonly #clock: Clock;
  readonly #seeds: Seeds;
  readonly #entries = new Map<Hex, Entry>();
  readonly #origins = new Map<Hex, Origin>();

  constructor(client: Client, account: Account, clock: Clock, seeds: Seeds) {
    this.#client = client;
    this.#account = account;
    this.#clock = clock;
    this.#seeds = seeds;
  }

  /**
   * Which slots of a job its owner may claim.
   *
   * @param block The newest block that is known; the answer for it is kept.
   */
  async drawn(job: JobView, { owner }: Self, block: number, signal: AbortSignal): Promise<Drawn> {
    const blocks = lotteryBlocksOf(job.spec, await this.#account.parameters());
    if (blocks === 0 || job.closed) return OPEN_LOTTERY;
    const known = this.#entries.get(job.id);
    if (known !== undefined && (known.block === block || (await known.drawn) === OPEN_LOTTERY)) return known.drawn;
    const drawn = this.#read(job, owner, { blocks, block }, signal);
    const entry: Entry = { block, drawn };
    this.#entries.set(job.id, entry);
    drawn.catch(() => {
      if (this.#entries.get(job.id) === entry) this.#entries.delete(job.id);
    });
    return drawn;
  }

  /** The seed of a job's lottery, once it was read. */
  seedOf(job: Hex): Hex | undefined {
    return this.#origins.get(job)?.seed?.value;
  }

  forget(job: Hex): void {
    this.#entries.delete(job);
    this.#origins.delete(job);
  }

  /** Forgets all: blocks were undone. */
  clear(): void {
    this.#entries.clear();
    this.#origins.clear();
  }

  async #read(
    job: JobView,
    owner: Self["owner"],
    { blocks, block }: { readonly blocks: number; readonly block: number },
    signal: AbortSignal,
  ): Promise<Drawn> {
    const client = this.#client;
    let origin = this.#origins.get(job.id);
    if (origin === undefined) {
      const { seed: number, postedAt } = await getJob(client, { jobId: job.id as JobId, signal });
      origin = { number, postedAt };
    }
    const { number, postedAt } = origin;
    if (number === 0 || this.#clock.mined() >= lotteryEnd(postedAt)) return OPEN_LOTTERY;
    if (origin.seed === undefined) {
      const { seed, age } = await this.#seeds.draw(number, block);
      if (BigInt(seed) === 0n) return drawLottery({ jobId: job.id, owner, blocks, stake: 0n, total: 0n, seed, age });
      origin = { ...origin, seed: { value: seed, age, block } };
    }
    if (steadyNow() > (origin.readAt ?? 0) + STAKES_MS) {
      const [stake, total] = await Promise.all([
        getLotteryStake(client, { owner, since: postedAt, signal }),
        getTotalStake(client, { signal }),
      ]);
      origin = { ...origin, stake, total, readAt: steadyNow() };
    }
    this.#origins.set(job.id, origin);
    const { seed, stake = 0n, total = 0n } = origin;
    const { value, age: then, block: at } = seed as NonNullable<Origin["seed"]>;
    const tick = await this.#seeds.tick();
    const age = tick === undefined ? then + Math.max(0, block - at) : ageAfter(this.#clock.mined() - postedAt, tick);
    return drawLottery({ jobId: job.id, owner, blocks, stake, total, seed: value, age });
  }
}
