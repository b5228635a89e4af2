import { type Hex, type ResultLeaf, toHex } from "@conun/vm";
import { mapAtOnce } from "../../concurrent.ts";
import { parseManifestUri } from "../../storage/manifest-uri.ts";
import type { Storages } from "../../storage/storages.ts";
import type { Segment, SegmentJob } from "../types/long-run.ts";
import type { Chain } from "./chain.ts";
import type { Chains } from "./chains.ts";
import { memoised } from "./memoised.ts";
import type { Poster } from "./post.ts";
import type { PlacedVote } from "./votes.ts";

/** A checkpoint is released when so many later segments are final. The margin is for requesters that check segments late. */
const FINAL_AFTER = 3;
const PINS_AT_ONCE = 4;

const keysOf = memoised(({ outputRoot }: ResultLeaf) => ({ checkpoint: toHex(outputRoot) }));

/** How many of a task's segments, from the first, may have checkpoints that are no longer kept. May be negative. */
export function releasedCount(segments: readonly Segment[]): number {
  const unconfirmed = segments.findIndex(({ result }) => result?.final !== true);
  return (unconfirmed < 0 ? segments.length : unconfirmed) - FINAL_AFTER;
}

/** Keeps what a run needs to continue and to be verified: program, links, newest checkpoints and results. */
export async function keepRun(
  first: SegmentJob,
  { storage, providers: known }: Storages,
  reader: Chains,
  chains: readonly Chain[],
  options: { readonly seconds: number; readonly signal: AbortSignal },
): Promise<void> {
  const { seconds, signal } = options;
  const manifest = parseManifestUri(first.hint);
  const pinning = {
    providers: [...manifest.providers, ...known],
    until: Math.ceil(Date.now() / 1000) + seconds,
    signal,
  };
  const errors: unknown[] = [];
  const heads = chains.flatMap(({ head }) => head ?? []);
  const bundles = await mapAtOnce(PINS_AT_ONCE, heads, ({ state, candidate }) =>
    reader.results.bundle(state, candidate).catch((error: unknown) => void errors.push(error)),
  );
  const { program } = await first.manifest({ signal });
  const cids = new Set([manifest.cid, program.cid, ...reader.stored, ...bundles.flatMap((one) => one?.cid ?? [])]);
  await mapAtOnce(PINS_AT_ONCE, cids, (cid) => storage.pin(cid, pinning).catch((error: unknown) => errors.push(error)));
  if (errors.length > 0) throw errors[0];
}

/**
 * Takes the checkpoints that no task can return to out of what a poster has stored.
 *
 * @returns CIDs of their chunks, and of the bundles of later jobs that hold nothing else; and the confirmations that have
 * bundles of their own.
 */
export function takeObsolete(
  chains: readonly Chain[],
  stored: Poster["stored"],
): { cids: string[]; copies: PlacedVote[] } {
  const old = new Set<Hex>();
  const needed = new Set<Hex>();
  const copies: PlacedVote[] = [];
  for (const chain of chains) {
    const { segments } = chain.task;
    // One more than the first open segment needs, from which that one can be restored.
    const end = Math.min(releasedCount(segments), chain.firstOpen - 2);
    for (const [at, { result }] of segments.entries()) {
      if (result === undefined) continue;
      const { checkpoint } = keysOf(result.leaf);
      const votes = chain.copies[at] ?? [];
      (at < end ? old : needed).add(checkpoint);
      for (const { place, candidate } of votes) (at < end && !place.isInFirstJob ? old : needed).add(candidate.root);
      if (at < end && stored.has(checkpoint))
        copies.push(...votes.filter(({ candidate }) => !stored.has(candidate.root)));
    }
  }
  const obsolete = [...stored].filter(([key]) => old.has(key) && !needed.has(key));
  for (const [key] of obsolete) stored.delete(key);
  return {
    cids: obsolete.map(([, cid]) => cid),
    copies: copies.filter(({ candidate }) => !needed.has(candidate.root)),
  };
}
