import { setTimeout as sleep } from "node:timers/promises";
import { type Client, LOCAL_CHAIN_ID } from "@conun/sdk";
import { steadyNow } from "@conun/sdk/internal";
import { Component } from "../component.ts";

/** Least time between two looks while it is calm; and between two for what only strangers begin. */
const CALM_MS = 1_000;
const STRANGERS_MS = 3_000;
/** Milliseconds between two looks at the chain of members while nothing depends on the next block: many workers share them. */
const IDLE_MS = 500;
/** Milliseconds between two polls while nothing depends on the next block, at most. */
const POLL_MS = 16_000;
/** Part of the time to answer a challenge that may pass before it is seen: a game takes some polls more. */
const SHARE = 1 / 64;
/** Milliseconds between two readings of what changes seldom while something depends on the next block. */
const SELDOM_MS = 60_000;
/** Milliseconds after which the chain is read in any case. */
const WHOLE_MS = 1_800_000;

/** Milliseconds for which blocks are still asked for after one with a transaction: not every node has it at once. */
const LIVELY_MS = 3_000;
/** Milliseconds after which a chain is read in any case whose nodes tell that nothing happens. */
const QUIET_MS = 300_000;

export interface PollingOptions {
  readonly client: Pick<Client, "chainId" | "pollingMs">;
  /** Whether members make the chain. */
  readonly isOwn?: boolean;
  /** Whether something of the worker's depends on the next block. */
  readonly isBusy: () => boolean;
  /** Whether nothing that others do on chain would change what the worker does next. */
  readonly isCalm: () => boolean;
  /** Polls for logs: whether anything happened since it was read. */
  readonly isNews: () => Promise<boolean>;
  /** Milliseconds for which nodes have told of no transaction; zero where they tell nothing, or work is under way. */
  readonly quietMs?: () => number;
  /** Seconds that others leave to answer them, at least; undefined: they do not matter. */
  readonly answerSeconds?: () => number | undefined;
}

/**
 * When the chain is looked at again: with each block while something of ours depends on it, less often while all cores have
 * work, and else when a poll for logs from time to time tells that anything happened at all. A development chain and that of
 * members are not polled for logs: they are looked at all the time, unless their nodes tell of each block. All who look wait
 * together, so that they can do with one look.
 */
export class PollingSchedule extends Component<PollingOptions> {
  /** Nobody wants to wait for a development chain, nor for that of members. */
  readonly #always: boolean;
  #hurry = new AbortController();
  #pause: Promise<void> | undefined;
  #rests = false;

  constructor(options: PollingOptions) {
    super(options);
    this.#always = options.client.chainId === LOCAL_CHAIN_ID || options.isOwn === true;
  }

  /** Least milliseconds between two looks for challenges and data requests, which leave time to answer. */
  get strangersMs(): number {
    if (!this.#always) return this.#pollMs;
    return this.parts.isCalm() ? STRANGERS_MS : 0;
  }

  /**
   * Milliseconds between two readings of something that only what happens on chain can change.
   *
   * @param localMs On a development chain, and on that of members.
   */
  every(localMs: number): number {
    // What a transaction has changed is read once more before the rest begins.
    if (this.#always) return this.#isQuietFor(LIVELY_MS + 2 * localMs) ? QUIET_MS : localMs;
    return this.#isBusy() ? Math.max(SELDOM_MS, localMs) : WHOLE_MS;
  }

  /** Ends the pause that runs, or else the next one at once: something is known to have happened. */
  readonly hurry = (): void => this.#hurry.abort();

  /** A node has announced transactions. That ends a rest, and on a validators' chain any pause of a worker with a free core. */
  readonly rouse = (): void => {
    if (this.#rests || (this.parts.isOwn && !this.parts.isCalm())) this.hurry();
  };

  /** Resolves when it is time for the next look. */
  readonly pause = (): Promise<void> => {
    this.#pause ??= this.#wait();
    return this.#pause;
  };

  async #wait(): Promise<void> {
    const { client, isBusy, isCalm, isNews, isOwn } = this.parts;
    const { signal } = this.#hurry;
    const rest = (ms: number) => sleep(ms, undefined, { signal, ref: false }).catch(() => undefined);
    const began = steadyNow();
    while (!signal.aborted && this.#isQuietFor(LIVELY_MS) && steadyNow() < began + QUIET_MS) {
      this.#rests = true;
      await rest(client.pollingMs);
    }
    if (!this.#rests) await rest(Math.max(client.pollingMs, isCalm() ? CALM_MS : isOwn && !isBusy() ? IDLE_MS : 0));
    for (let polledAt = began; !signal.aborted && !this.#isBusy() && steadyNow() < began + WHOLE_MS;) {
      await rest(client.pollingMs);
      if (signal.aborted || steadyNow() < polledAt + this.#pollMs) continue;
      polledAt = steadyNow();
      if (await isNews()) break;
    }
    this.#rests = false;
    this.#hurry = new AbortController();
    this.#pause = undefined;
  }

  get #pollMs(): number {
    const answer = this.parts.answerSeconds?.() ?? Infinity;
    return Math.min(POLL_MS, answer * 1000 * SHARE);
  }

  /** Whether nothing has happened for so long, as the nodes tell, and nothing depends on the next block. */
  #isQuietFor(ms: number): boolean {
    const { isBusy, quietMs } = this.parts;
    return this.#always && (quietMs?.() ?? 0) > ms && !isBusy();
  }

  #isBusy(): boolean {
    return this.#always || this.parts.isBusy();
  }
}
