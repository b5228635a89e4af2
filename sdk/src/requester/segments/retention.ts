import { type Hex, toHex } from "@conun/vm";
import { mapAtOnce } from "../../concurrent.ts";
import { parseManifestUri } from "../../storage/manifest-uri.ts";
import type { Storages } from "../../storage/storages.ts";
import type { Chain, Chains } from "./chains.ts";
import type { Poster } from "./post.ts";
import type { Segment, SegmentJob } from "./types.ts";

/** A checkpoint is released when so many later segments are final. The margin is for requesters that check segments late. */
const FINAL_AFTER = 3;
const PINS_AT_ONCE = 4;

/** How many of a task's segments, from the first, have checkpoints that are no longer kept. May be negative. */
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
 * @returns CIDs of their chunks, and of the bundles of later jobs that hold nothing else.
 */
export function takeObsolete(first: SegmentJob, chains: readonly Chain[], stored: Poster["stored"]): string[] {
  const keysOf = ({ result }: Segment): Hex[] => (result ? [toHex(result.leaf.outputRoot), result.root] : []);
  const [old, needed] = [new Set<Hex>(), new Set<Hex>()];
  for (const { segments } of chains.map(({ task }) => task)) {
    const end = releasedCount(segments);
    for (const [at, segment] of segments.entries()) {
      for (const key of keysOf(segment)) (at < end ? old : needed).add(key);
      if (segment.job.id === first.id && segment.result) needed.add(segment.result.root);
    }
  }
  const obsolete = [...stored].filter(([key]) => old.has(key) && !needed.has(key));
  for (const [key] of obsolete) stored.delete(key);
  return obsolete.map(([, cid]) => cid);
}
