import type { ChainSource } from "./chain/source.ts";
import type { ChronicleOptions } from "./options.ts";
import type { HistorySource } from "./questions.ts";
import { SubgraphUnusable } from "./subgraph/post.ts";
import { SubgraphSource } from "./subgraph/source.ts";

/** Something to know about a market, with the way in which each source finds it out. */
export interface Question<T> {
  subgraph(subgraph: SubgraphSource, signal: AbortSignal): Promise<T>;
  chain(chain: ChainSource, signal: AbortSignal): Promise<T>;
}

/**
 * Answers questions about a whole market, again and again, for whoever shows it: by the subgraph, and by the chain where
 * that is missing, broken or behind. It keeps what it has read. Only a subgraph knows the names of jobs; all else is the
 * same from both, addresses in small letters. What reads the chain is loaded when it is first needed.
 *
 * @example
 * const chronicle = new Chronicle({ deployment, subgraph, client: async () => client });
 * for (const { id, earned } of await chronicle.ask(workers(), signal)) console.log(id, earned);
 */
export class Chronicle {
  readonly subgraph: SubgraphSource;
  readonly #options: ChronicleOptions;
  #chain: ChainSource | undefined;

  constructor(options: ChronicleOptions) {
    this.#options = options;
    this.subgraph = new SubgraphSource(options);
  }

  async chain(): Promise<ChainSource> {
    const [client, { ChainSource }] = await Promise.all([this.#options.client(), import("./chain/source.ts")]);
    if (this.#chain?.client !== client) this.#chain = new ChainSource(client, this.#options.onTold);
    return this.#chain;
  }

  /**
   * @param source The only one that may answer.
   * @throws ConunError `CHAIN_UNAVAILABLE`; {@link SubgraphUnusable} where nothing but the subgraph may answer.
   */
  async ask<T>(question: Question<T>, signal: AbortSignal, source?: HistorySource): Promise<T> {
    try {
      if (source !== "chain") return await question.subgraph(this.subgraph, signal);
    } catch (error) {
      if (source === "subgraph" || !(error instanceof SubgraphUnusable)) throw error;
    }
    return question.chain(await this.chain(), signal);
  }
}
