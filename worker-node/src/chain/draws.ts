import type { Client, Hex } from "@conun/sdk";
import { Component } from "../component.ts";
import type { Chances } from "../strategy/pick.ts";
import type { JobView, Self } from "../strategy/view.ts";
import type { Account } from "./account.ts";
import { Audits } from "./audits.ts";
import type { Clock } from "./clock.ts";
import type { Follower } from "./follower.ts";
import { Lotteries } from "./lotteries.ts";
import type { MarketView } from "./market-view.ts";
import { Seeds } from "./seeds.ts";

export interface DrawsParts {
  readonly client: Client;
  readonly account: Account;
  readonly clock: Clock;
  readonly follower: Pick<Follower, "state">;
  readonly signal: AbortSignal;
}

/** What is drawn by lot: whose turn it is to claim slots of a job, and which of its batches are audited. */
export class Draws extends Component<DrawsParts> {
  readonly seeds: Seeds;
  readonly #lotteries: Lotteries;
  readonly #audits: Audits;

  constructor(parts: DrawsParts) {
    super(parts);
    const { client, account, clock } = parts;
    this.seeds = new Seeds(client);
    this.#lotteries = new Lotteries(client, account, clock, this.seeds);
    this.#audits = new Audits(client, account, clock, this.seeds);
  }

  /** What is open to the operator in a job as of the newest block. */
  async chances(job: JobView, self: Self): Promise<Chances> {
    const { account, clock, follower, signal } = this.parts;
    const { block } = follower.state;
    const drawn = await this.#lotteries.drawn(job, self, block, signal);
    const audits = await this.#audits.open(job, self, block, signal);
    return { drawn, audits, isResolverClosed: account.isClosed(job.spec), now: clock.now() };
  }

  /** Batches whose audit nobody is drawn for until somebody begins its lottery, as far as {@link chances} has found. */
  unbegun(job: JobView): readonly bigint[] {
    return this.#audits.unbegun(job);
  }

  /** The seed of a job's lottery, as far as {@link chances} has read it. */
  seedOf({ id }: JobView): Hex | undefined {
    return this.#lotteries.seedOf(id);
  }

  /** What may be open to it at best. No request is made. */
  prospects(job: JobView, self: Self): Chances {
    const { account, clock } = this.parts;
    const audits = this.#audits.candidates(job, self);
    return { audits, isResolverClosed: account.isClosed(job.spec), now: clock.now() };
  }

  /** Whether the slot of an audit may open to the operator with one of the next blocks. */
  isAwaited(market: MarketView): boolean {
    return this.#audits.isAwaited(market, this.parts.follower.state.block);
  }

  forget(job: Hex): void {
    this.#lotteries.forget(job);
    this.#audits.forget(job);
  }

  /** Forgets all: blocks were undone. */
  clear(): void {
    this.#lotteries.clear();
    this.#audits.clear();
  }
}
