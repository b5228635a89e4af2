import * as z from "zod/mini";
import type { Client } from "../../client/client.ts";
import { blockAt, newestBlock } from "../../client/head.ts";
import type { Place } from "../blocks.ts";
import type { HistoryOptions } from "../questions.ts";
import { bytes } from "./fields.ts";
import type { GraphEndpoint, Variables } from "./post.ts";
import { type GraphQuery, request, unusable } from "./request.ts";
import { STATUS_QUERY, whyAstray, whyForeign } from "./trust.ts";

/** A subgraph that was found to be that of our deployment, at one block: whatever is asked of it is of that block. */
export interface SubgraphView {
  readonly place: Place;
  /** The chain's newest block. */
  readonly head: Place;
  /** Asks a query with a variable `$block`. */
  ask<T>(query: GraphQuery<T>, variables: Variables): Promise<T>;
  /** All entities of a query with variables `$block`, `$where` and `$first` that calls them `rows`. */
  all<R extends { readonly id: string }>(query: GraphQuery<Rows<R>>, where: Variables): Promise<R[]>;
}

/** Entities that a query asks for. */
export interface Rows<R> {
  readonly rows: readonly R[];
}

const TIMEOUT = 5;
/** Entities that a subgraph gives at once. */
const AT_ONCE = 1000;

const STATUS = {
  text: STATUS_QUERY,
  data: z.object({
    _meta: z.object({
      block: z.object({ number: z.int(), hash: bytes, timestamp: z.int() }),
      hasIndexingErrors: z.boolean(),
    }),
    market: z.nullable(z.object({ address: bytes })),
  }),
};

/**
 * Looks at the client's subgraph, and whether it can be used.
 *
 * @throws ConunError `SUBGRAPH_UNUSABLE` with the reason, `CHAIN_UNAVAILABLE`.
 */
export async function openSubgraph(client: Client, options: HistoryOptions): Promise<SubgraphView> {
  const { maxLag, timeout = TIMEOUT, signal } = options;
  if (client.subgraph === undefined) throw unusable("No subgraph is named.");
  const endpoint: GraphEndpoint = { url: client.subgraph, seconds: timeout, signal };
  const status = await request(endpoint, STATUS, {});
  const place: Place = status._meta.block;
  const foreign = whyForeign(status, client.deployment.market);
  if (foreign !== undefined) throw unusable(foreign);
  const head = await newestBlock(client, 0, signal);
  const astray = await whyAstray(place, head, (block) => blockAt(client, block, signal), maxLag);
  if (astray !== undefined) throw unusable(astray);
  const ask: SubgraphView["ask"] = (query, variables) => request(endpoint, query, { block: place.hash, ...variables });
  return { place, head, ask, all: (query, where) => every(ask, query, where) };
}

async function every<R extends { readonly id: string }>(
  ask: SubgraphView["ask"],
  query: GraphQuery<Rows<R>>,
  where: Variables,
): Promise<R[]> {
  const all: R[] = [];
  for (;;) {
    const last = all.at(-1);
    const rest = last === undefined ? where : { ...where, id_gt: last.id };
    const { rows } = await ask(query, { where: rest, first: AT_ONCE });
    const next = rows[0];
    if (last !== undefined && next !== undefined && next.id <= last.id) {
      throw unusable("The subgraph gives the same entities again.");
    }
    all.push(...rows);
    if (rows.length < AT_ONCE) return all;
  }
}
