import { ask, chronicle } from "./history.ts";

/** Asks the network's subgraph for what is no part of the market's history, as `Chronicle.subgraph` takes it. */
export const graph = <T>(query: string, variables: Readonly<Record<string, unknown>>, signal: AbortSignal) =>
  chronicle().subgraph.ask<T>(query, variables, signal);

/** What the subgraph says; where it cannot be used, what the chain says. */
export const either = <T>(subgraph: () => Promise<T>, chain: () => Promise<T>): Promise<T> =>
  ask({ subgraph, chain }, new AbortController().signal);
