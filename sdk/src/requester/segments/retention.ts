import { type Hex, type ResultLeaf, toHex } from "@conun/vm";
import { remembering } from "@conun/vm/internal";
import { mapAtOnce } from "../../concurrent.ts";
import type { JobId } from "../../protocol/primitives.ts";
import { batchOf } from "../../protocol/spec.ts";
import { parseManifestUri } from "../../storage/manifest-uri.ts";
import type { Storages } from "../../storage/storages.ts";
import type { Segment, SegmentJob } from "../types/long-run.ts";
import type { Chain } from "./chain.ts";
import type { Chains } from "./chains.ts";
import type { Poster } from "./post.ts";
import type { PlacedVote } from "./votes.ts";

/** A checkpoint is released when so many later segments are final. The margin is for requesters that check segments late. */
const FINAL_AFTER = 3;
const PINS_AT_ONCE = 4;

const keysOf = remembering(({ outputRoot }: ResultLeaf) => ({ checkpoint: toHex(outputRoot) }));

/** How many of a task's segments, from the first, may have checkpoints that are no longer kept. May be negative. */
export function releasedCount(segments: readonly Segment[]): number {
  const unconfirmed = segments.findIndex(({ result }) => result?.final !== true);
  return (unconfirmed < 0 ? segments.length : unconfirmed) - FINAL_AFTER;
}

/** One checkpoint more stays than the first open segment needs, from which that one can be restored. */
const obsoleteCount = ({ task, firstOpen }: Chain): number => Math.min(releasedCount(task.segments), firstOpen - 2);

/** By later job, its inputs and outputs that are checkpoints to which no task can return, as a storage group names them. */
export function obsoleteParts(chains: readonly Chain[]): Map<JobId, string[]> {
  const old = new Map<string, JobId>();
  const needed = new Set<string>();
  const note = (job: JobId, part: string, isOld: boolean): unknown =>
    isOld ? old.set(`${job}/${part}`, job) : needed.add(`${job}/${part}`);
  for (const chain of chains) {
    const end = obsoleteCount(chain);
    for (const [at, places] of chain.places.entries()) {
      // Readers need the outputs of a segment whose results differ.
      const isAgreed = !chain.task.segments[at]?.rivals?.length;
      for (const { job, index } of places.filter(({ isInFirstJob }) => !isInFirstJob)) {
        note(job.id, `i${index}`, at > 0 && at <= end);
        note(job.id, `o${batchOf(job.spec, index)}`, at < end && isAgreed);
      }
    }
  }
  const parts = new Map<JobId, string[]>();
  for (const [part, job] of old) if (!needed.has(part)) parts.set(job, [...(parts.get(job) ?? []), part]);
  return parts;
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
    const end = obsoleteCount(chain);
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
