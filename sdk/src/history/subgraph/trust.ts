import type { Place } from "../blocks.ts";

/** What a subgraph says of itself. */
export interface Status {
  readonly _meta: { readonly block: Place; readonly hasIndexingErrors: boolean };
  readonly market: { readonly address: string } | null;
}

export const STATUS_QUERY =
  'query Status { _meta { block { number hash timestamp } hasIndexingErrors } market(id: "market") { address } }';

/** How far a subgraph may be behind, where nobody says: both has to be exceeded. */
const LAG = { blocks: 100, seconds: 60 } as const;

/** How far one block is behind another; never below zero. */
export function lagOf(place: Place, head: Place): { blocks: number; seconds: number } {
  return { blocks: Math.max(0, head.number - place.number), seconds: Math.max(0, head.timestamp - place.timestamp) };
}

/** Why a subgraph does not tell of this market; undefined if it does. */
export function whyForeign({ _meta, market }: Status, ours: string): string | undefined {
  if (_meta.hasIndexingErrors) return "The subgraph failed at an event, and went no further.";
  if (market?.address.toLowerCase() === ours.toLowerCase()) return undefined;
  return `The subgraph indexes ${market === null ? "no market yet" : `another market, ${market.address}`}.`;
}

/** Why a subgraph at a block does not follow the chain whose newest one is `head`; undefined if it does. */
export async function whyAstray(
  place: Place,
  head: Place,
  blockAt: (block: number) => Promise<Place | undefined>,
  maxLag?: number,
): Promise<string | undefined> {
  const { number, hash } = place;
  const lag = lagOf(place, head);
  const isBehind = maxLag === undefined ? lag.blocks > LAG.blocks && lag.seconds > LAG.seconds : lag.blocks > maxLag;
  if (isBehind) return `The subgraph is ${lag.blocks} blocks behind the chain.`;
  // The same addresses are on every development chain, and blocks may be undone. Our node may be behind, too.
  const same = number > head.number ? place : await blockAt(number);
  return same?.hash === hash ? undefined : `The subgraph is at a block ${number} that is not on the chain.`;
}
