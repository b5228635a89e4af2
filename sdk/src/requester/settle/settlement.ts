import { abortable } from "../../abort.ts";
import type { Client } from "../../client/client.ts";
import { chainTime } from "../../client/time.ts";
import type { WriteOptions } from "../../client/write.ts";
import { throughOutage } from "../../outages/retry.ts";
import { keeperOf } from "../../protocol/keeper.ts";
import type { JobState } from "../../protocol/state.ts";
import type { Storages } from "../../storage/storages.ts";
import type { JobTracker } from "../track/tracker.ts";
import type { WaitOptions } from "../track/waiting.ts";
import { retryOptionsOf } from "../track/waiting.ts";
import type { ClaimOptions } from "./claims.ts";
import { Claims } from "./claims.ts";
import { bringReceipts } from "./receipts.ts";
import { closeOnce, refundAll, Settling } from "./settling.ts";

/** Pays the workers of one job, claims its rewards, closes it, and has its payers refunded. */
export class Settlement {
  readonly #client: Client;
  readonly #storages: Storages | undefined;
  readonly #tracker: JobTracker;
  /** The last ending that was begun: two at once would send the same transactions. */
  #ending: Promise<unknown> = Promise.resolve();

  constructor(client: Client, storages: Storages | undefined, tracker: JobTracker) {
    this.#client = client;
    this.#storages = storages;
    this.#tracker = tracker;
  }

  /** Settles each batch as soon as it can be, and ends the job when no further result can come. */
  async finish({ timeouts, onAnswer, onClaim, ...write }: WaitOptions & ClaimOptions): Promise<JobState> {
    const settling = new Settling(this.#client, write);
    const claims = new Claims(this.#client, { ...write, onClaim });
    const retrying = retryOptionsOf(this.#client, timeouts);
    const looks = this.#tracker.follow({ timeouts, onAnswer, signal: write.signal });
    for await (const { state, now, progress } of looks) {
      // At the end the payers' money goes first.
      const claim = (): unknown => progress.done || claims.moveOn(state);
      await throughOutage(() => settling.moveOn(state, now).then(claim), write.signal, retrying);
    }
    return throughOutage(() => this.end(write, claims), write.signal, retrying);
  }

  /** Closes the job, settles what is due, and refunds what is free. @returns The state after that. */
  async end(options: ClaimOptions, claims: Claims = new Claims(this.#client, options)): Promise<JobState> {
    const state = await this.#inTurn(options, () => this.#endNow(options));
    await claims.moveOn(state);
    return state;
  }

  async close(options: WriteOptions): Promise<void> {
    await this.#inTurn(options, async () => {
      const closedAt = await closeOnce(this.#client, await this.#tracker.state(options), options);
      return this.#tracker.stateSince(closedAt, options);
    });
  }

  async claimRewards(options: WaitOptions & ClaimOptions & { readonly wait?: boolean }): Promise<void> {
    const claims = new Claims(this.#client, options);
    if (options.wait !== true) return claims.moveOn(await this.#tracker.state(options));
    const retrying = retryOptionsOf(this.#client, options.timeouts);
    for await (const { state } of this.#tracker.follow(options)) {
      await throughOutage(() => claims.moveOn(state), options.signal, retrying);
    }
  }

  #inTurn({ signal }: WriteOptions, end: () => Promise<JobState>): Promise<JobState> {
    const ended = abortable(this.#ending, signal).then(end);
    this.#ending = Promise.allSettled([this.#ending, ended]);
    return ended;
  }

  async #endNow(options: WriteOptions): Promise<JobState> {
    const settling = new Settling(this.#client, options);
    let state = await this.#tracker.state(options);
    for (let movedAt = 1; movedAt > 0;) {
      // Of a job that was posted out of the prepaid balance, this brings back there what came free since.
      state = await this.#tracker.stateSince(await closeOnce(this.#client, state, options), options);
      movedAt = await settling.moveOn(state, await chainTime(this.#client, options.signal));
      state = await this.#tracker.stateSince(movedAt, options);
    }
    const refundedAt = await refundAll(this.#client, state, options);
    const stateSince = (block: number) => this.#tracker.stateSince(block, options);
    state = await stateSince(refundedAt);
    if (keeperOf(state.spec) === undefined) return state;
    return bringReceipts({ client: this.#client, storages: this.#storages, stateSince }, state, options);
  }
}
