import { describeError } from "@conun/sdk";
import { backoffDelay } from "@conun/sdk/internal";
import type { Logger } from "pino";
import type { Config } from "../config/schema.ts";
import { type Channel, channelsOf, deliver } from "./deliver.ts";

/** An alert, and by which ways it has not been delivered yet. */
export interface Letter {
  readonly text: string;
  readonly missing: readonly Channel[];
}

const MOST = 50;
const PAUSE_MS = { first: 30_000, most: 3_600_000 } as const;

/** Delivers alerts in their order; where that fails, again and again after growing pauses. */
export class AlertOutbox {
  readonly #config: Config["alerts"];
  readonly #log: Logger;
  readonly #pauses = new Map<Channel, { readonly retries: number; readonly until: number }>();
  #letters: readonly Letter[];

  constructor(config: Config["alerts"], log: Logger, letters: readonly Letter[]) {
    this.#config = config;
    this.#log = log;
    this.#letters = letters;
  }

  get letters(): readonly Letter[] {
    return this.#letters;
  }

  /** Adds one; the oldest that cannot be delivered make room. */
  add(text: string): void {
    this.#letters = [...this.#letters, { text, missing: channelsOf(this.#config) }].slice(-MOST);
  }

  /** Delivers what is due. Never throws. */
  async send(signal: AbortSignal): Promise<void> {
    await Promise.all(channelsOf(this.#config).map((channel) => this.#sendBy(channel, signal)));
    const ways = channelsOf(this.#config);
    this.#letters = this.#letters.filter(({ missing }) => missing.some((way) => ways.includes(way)));
  }

  async #sendBy(channel: Channel, signal: AbortSignal): Promise<void> {
    const pause = this.#pauses.get(channel);
    if (pause !== undefined && Date.now() < pause.until) return;
    for (const { text } of this.#letters.filter(({ missing }) => missing.includes(channel))) {
      try {
        await deliver(channel, this.#config, text, signal);
      } catch (error) {
        const retries = pause === undefined ? 0 : pause.retries + 1;
        const ms = backoffDelay(retries, PAUSE_MS.first, PAUSE_MS.most);
        this.#pauses.set(channel, { retries, until: Date.now() + ms });
        const { message } = describeError(error);
        if (!signal.aborted) this.#log.warn({ channel, why: message }, "an alert was not delivered; trying again");
        return;
      }
      this.#pauses.delete(channel);
      this.#letters = this.#letters.map((letter) =>
        letter.text === text ? { ...letter, missing: letter.missing.filter((way) => way !== channel) } : letter,
      );
    }
  }
}
