import type { ChronicleOptions } from "../options.ts";
import { post, SubgraphUnusable, type Variables } from "./post.ts";
import { STATUS_QUERY, type Status, whyAstray, whyForeign } from "./trust.ts";

/** Seconds that a subgraph may be behind this machine's clock, where it cannot be compared with the chain. */
const MOST_BEHIND = 900;
const SECONDS = 8;
/** Milliseconds for which a comparison with the chain holds. */
const COMPARED_MS = 60_000;

/** The newest event that an answer knew of: while it stands, nothing that was told is undone. */
export type Mark = Readonly<Record<"id" | "block" | "time", string>>;

interface Marks {
  readonly last: readonly Mark[];
  readonly before: readonly Mark[];
}

const MARKS = `{ last: events(first: 1, orderBy: block, orderDirection: desc) { id block time }
  before: events(where: $before, first: 1) { id }`;

/** What comes with every answer. */
export interface Meta {
  readonly _meta: { readonly block: { readonly timestamp: number } };
}

/** A subgraph, as the questions of a chronicle ask it. */
export class SubgraphSource {
  readonly options: ChronicleOptions;
  #compared: { readonly at: number; readonly done: Promise<boolean> } | undefined;

  constructor(options: ChronicleOptions) {
    this.options = options;
  }

  /**
   * @param query The fields in braces, with the variables' declaration in front if there are some:
   *   `($first: Int!) { jobs(first: $first) { id } }`.
   * @throws SubgraphUnusable whatever the reason, and the signal's reason.
   */
  async ask<T>(query: string, variables: Variables, signal: AbortSignal): Promise<T & Meta> {
    const { subgraph: url, onTold } = this.options;
    if (url === undefined) throw new SubgraphUnusable("No subgraph is named.");
    const text = `query ${query.replace("{", "{ _meta { block { timestamp } }")}`;
    const [data, isCompared] = await Promise.all([
      post({ url, seconds: SECONDS, signal }, text, variables) as Promise<(T & Meta) | undefined>,
      this.#trusted(url),
    ]);
    const time = data?._meta?.block.timestamp ?? 0;
    if (!data || time === 0 || (!isCompared && Date.now() / 1000 - time > MOST_BEHIND))
      throw new SubgraphUnusable("The subgraph is behind the chain.");
    onTold?.({ from: "subgraph", time });
    return data;
  }

  /**
   * As {@link ask}, for a query with a variable `$where`.
   *
   * @param since That of an earlier answer: `$where` lets through only what changed after it.
   * @throws SubgraphUnusable also where blocks of that answer were undone. (By their hashes a subgraph goes on answering.)
   */
  async follow<T>(
    query: string,
    variables: Variables & { readonly where: object },
    signal: AbortSignal,
    since: Mark | undefined,
  ): Promise<T & { readonly mark: Mark | undefined }> {
    const where = { ...variables.where, ...(since && { _change_block: { number_gte: Number(since.block) + 1 } }) };
    const text = query.replace("(", "($before: Event_filter!, ").replace("{", MARKS);
    const told = await this.ask<T & Marks>(text, { ...variables, where, before: since ?? {} }, signal);
    if (since && told.before.length === 0) throw new SubgraphUnusable("Blocks were undone.");
    return { ...told, mark: told.last[0] };
  }

  /** The last comparison while it holds; one that failed is made again. */
  #trusted(url: string): Promise<boolean> {
    const at = performance.now();
    if (this.#compared === undefined || at - this.#compared.at > COMPARED_MS) {
      this.#compared = { at, done: this.#compare(url) };
      this.#compared.done.catch(() => {
        this.#compared = undefined;
      });
    }
    return this.#compared.done;
  }

  /** @returns Whether the chain could be asked. @throws SubgraphUnusable where it is not that of this market and chain. */
  async #compare(url: string): Promise<boolean> {
    const { blockAt, deployment } = this.options;
    if (blockAt === undefined) return false;
    const [status, head] = await Promise.all([
      post({ url, seconds: SECONDS, signal: undefined }, STATUS_QUERY, {}) as Promise<Status | undefined>,
      blockAt("latest").catch(() => undefined),
    ]);
    if (!status?._meta?.block || (status.market !== null && typeof status.market?.address !== "string"))
      throw new SubgraphUnusable("The subgraph gave an unexpected answer.");
    const place = status._meta.block;
    const at = async (block: number) => (block === head?.number ? head : blockAt(block).catch(() => place));
    const why = whyForeign(status, deployment.market) ?? (head && (await whyAstray(place, head, at)));
    if (why !== undefined) throw new SubgraphUnusable(why);
    return head !== undefined;
  }
}

/** What a subgraph says, and undefined where it refuses: it has forgotten a block, or blocks were undone. */
export const unlessRefused = <T>(asking: Promise<T>): Promise<T | undefined> =>
  asking.catch((error: unknown) => {
    if (error instanceof SubgraphUnusable) return undefined;
    throw error;
  });

/** `REFUTED_ELSEWHERE`, as the subgraph spells it, is `refutedElsewhere`, as the SDK does. */
export const spelled = <T extends string>(name: string): T =>
  name.toLowerCase().replace(/_(\w)/g, (_, letter: string) => letter.toUpperCase()) as T;
