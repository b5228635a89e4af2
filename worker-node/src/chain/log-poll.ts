import { type Address, type Client, describeError, sameAddress, silenceOf } from "@conun/sdk";
import { type Log, zeroPadValue } from "ethers";
import type { Logger } from "pino";
import { Component } from "../component.ts";

export interface LogPollOptions {
  readonly client: Client;
  readonly log: Logger;
  /** Contracts beside market and registry whose logs matter. */
  readonly resolvers: readonly Address[];
  /** The pools contract, if it is known. Its logs about those accounts are told like changes of stake. */
  readonly pools?: () => Address | undefined;
  /** Accounts whose stake matters, and who is told when something happens to it. */
  readonly accounts: () => readonly Address[];
  readonly onStake: () => void;
}

/** Polls at which one log is news: who reads after the first may ask a node that has not got it yet. */
const TIMES = 2;

/**
 * Tells by one request whether any contract logged something that was not read yet. What the market does costs no more
 * than that.
 */
export class LogPoll extends Component<LogPollOptions> {
  /** How often each of the newest logs was news, and its block. */
  readonly #told = new Map<string, { readonly times: number; readonly block: number }>();

  /** @param block The first block that may hold more than was read. */
  async isNews(block: number): Promise<boolean> {
    const { client, log, resolvers } = this.parts;
    const { market } = client.deployment;
    const fromBlock = Math.max(client.deployment.block, block);
    try {
      const address = [market, ...this.#ofAccounts, ...resolvers];
      const logs = await client.provider.getLogs({ address, fromBlock });
      const news = logs.filter((one) => (this.#told.get(nameOf(one))?.times ?? 0) < TIMES);
      if (news.some((one) => !this.#told.has(nameOf(one)) && this.#isStake(one))) this.parts.onStake();
      for (const one of news) {
        const times = (this.#told.get(nameOf(one))?.times ?? 0) + 1;
        this.#told.set(nameOf(one), { times, block: one.blockNumber });
      }
      for (const [name, told] of this.#told) if (told.block < fromBlock) this.#told.delete(name);
      return news.length > 0;
    } catch (error) {
      log.debug({ error: describeError(error) }, "polling for logs failed");
      // Then the chain is read by its receipts.
      return silenceOf(error) === "logless";
    }
  }

  #isStake({ address, topics }: Log): boolean {
    const ours = new Set(this.parts.accounts().map((account) => zeroPadValue(account, 32).toLowerCase()));
    return this.#ofAccounts.some((one) => sameAddress(address as Address, one)) && topics.some((one) => ours.has(one));
  }

  /** Contracts that keep something about accounts. */
  get #ofAccounts(): readonly Address[] {
    const pools = this.parts.pools?.();
    return [this.parts.client.deployment.registry, ...(pools === undefined ? [] : [pools])];
  }
}

const nameOf = ({ blockHash, index }: Log): string => `${blockHash}/${index}`;
