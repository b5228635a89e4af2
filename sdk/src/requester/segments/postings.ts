// Draws the owners that confirm segments, and groups the segments that are due into jobs. Pure.
import { concat, keccak } from "@conun/vm/internal";
import { sum } from "../../protocol/amounts.ts";
import { MAX_LISTED } from "../../storage/codec/manifest.ts";
import type { SegmentRequest } from "./chain.ts";
import type { RunReading } from "./chains.ts";
import type { Owner } from "./tally.ts";

/** Blocks for which a confirmation lets later segments go first: only those hold their task up. */
const CONFIRMATION_DELAY = 16;

/** Segments that can share a job. */
export interface Posting {
  readonly requests: readonly SegmentRequest[];
  /** The owner that was drawn, if they are confirmations. */
  readonly confirmer: Owner | undefined;
  /** Owners that are asked not to claim them. */
  readonly exclude: readonly Owner[];
  readonly isAudited: boolean;
}

/** Draws by stake, so that splitting it among many addresses gains nothing. @param ticket From 0 to 1, without 1. */
export function drawOwner(stakes: ReadonlyMap<Owner, bigint>, ticket: number): Owner | undefined {
  let rest = ticket * Number(sum(stakes.values()));
  return [...stakes].find(([, units]) => {
    rest -= Number(units);
    return rest < 0;
  })?.[0];
}

/** A segment keeps its ticket until it is posted. Drawing again would favour the owners whose jobs are posted most often. */
function ticketOf({ input, attempts }: SegmentRequest, seed: Uint8Array): number {
  const hash = keccak(concat([seed, new TextEncoder().encode(`${input} ${attempts}`)]));
  return new DataView(hash.buffer, hash.byteOffset).getUint32(0) / 2 ** 32;
}

const turnOf = ({ since, candidates }: SegmentRequest): number => since + (candidates ? CONFIRMATION_DELAY : 0);

/**
 * The jobs to post, the most urgent first.
 *
 * @param stakes Of all owners that can take them now.
 * @param seed Workers must not know it.
 * @param offline These owners are drawn only if there is no other.
 * @param unchecked Confirmations that no task asks for.
 */
export function postingsOf(
  { chains, conduct: { distrusted, needsAudits, hasRevealedSince } }: RunReading,
  stakes: ReadonlyMap<Owner, bigint>,
  seed: Uint8Array,
  offline: ReadonlySet<Owner> = new Set(),
  unchecked: readonly SegmentRequest[] = [],
): Posting[] {
  // Tasks with equal inputs share their segments.
  const all = [...unchecked, ...chains.flatMap(({ requests }) => requests)];
  const due = new Map(all.map((request) => [request.input, request]));
  const groups = new Map<Owner | undefined, SegmentRequest[]>();
  for (const request of [...due.values()].sort((a, b) => turnOf(a) - turnOf(b))) {
    const { candidates = new Map<Owner, bigint>() } = request;
    const online = new Map([...candidates].filter(([owner]) => !offline.has(owner)));
    const confirmer = drawOwner(online.size > 0 ? online : candidates, ticketOf(request, seed));
    const group = groups.get(confirmer) ?? [];
    group.push(request);
    groups.set(confirmer, group);
  }
  const trusted = [...stakes]
    .filter(([owner]) => !distrusted.has(owner))
    .sort(([, a], [, b]) => Number(b - a))
    .map(([owner]) => owner);
  // An honest worker is refuted too if it misses a challenge, and it may be the only one online.
  const barred = trusted.some((owner) => hasRevealedSince(owner, 0)) ? [...distrusted] : [];
  return [...groups].map(([confirmer, requests]) => {
    const exclude =
      confirmer === undefined ? barred : [...distrusted, ...trusted.filter((owner) => owner !== confirmer)];
    return { requests, confirmer, exclude: exclude.slice(0, MAX_LISTED), isAudited: needsAudits };
  });
}
