import { toHex } from "@conun/vm";
import { concat, toBytes } from "@conun/vm/internal";
import { resultLeafOf } from "../../dispute/game/opening.ts";
import { publishedOutputs } from "../../dispute/source.ts";
import type { MarketEvent } from "../../protocol/events.ts";
import type { ResultRoot } from "../../protocol/primitives.ts";
import type { JobState } from "../../protocol/state.ts";
import { bundleTree, type OutputsBundle, type TaskResult } from "../../storage/codec/outputs-bundle.ts";
import { findKept } from "../../storage/http/keeper.ts";
import { isHttpAddress, parseManifestUri } from "../../storage/manifest-uri.ts";
import type { Storages } from "../../storage/storages.ts";
import type { Candidate } from "./outputs.ts";

/** Milliseconds that a service has to say whether it keeps some outputs. */
const TIMEOUT_MS = 15_000;

type Chunk = MarketEvent<"OutputShown">["shown"];

/** Base addresses at which a job's keeper may answer. */
export function keeperUrls({ hint }: Pick<JobState, "hint">, storages: Storages | undefined): string[] {
  return [...new Set([...(storages?.providers ?? []), ...parseManifestUri(hint).providers])].filter(isHttpAddress);
}

/**
 * The outputs of a result as they were delivered, whatever its workers say of where they are: shown on the chain, or with the
 * keeper. Checked against the root; undefined where they are at neither. Throws the signal's reason.
 */
export async function deliveredOutputs(
  result: Candidate,
  storages: Storages,
  signal: AbortSignal | undefined,
): Promise<OutputsBundle | undefined> {
  const { kept: job, batch, root } = result;
  if (job === undefined || !batch.assignments.some((one) => one.resultRoot === root && one.delivered)) return undefined;
  const shown = shownOutputs(job.timeline, result);
  if (shown !== undefined) return shown;
  const asked = keeperUrls(job, storages).map(
    async (url) => `${await findKept(url, root, { signal, timeout: TIMEOUT_MS })} ${url}`,
  );
  const uris = (await Promise.allSettled(asked)).flatMap((one) => (one.status === "fulfilled" ? [one.value] : []));
  return publishedOutputs({ spec: job.spec, batch: batch.batch, root }, uris, storages, signal);
}

/** What the holders of a result have shown of its outputs, if that is all of them. */
function shownOutputs(timeline: readonly MarketEvent[], { batch, root }: Candidate): OutputsBundle | undefined {
  const roots = new Map<number, ResultRoot>();
  const tasks: Chunk[][] = [];
  for (const event of timeline) {
    if (event.name === "ResultRevealed" && event.batch === batch.batch) roots.set(event.slot, event.resultRoot);
    if (event.name !== "OutputShown" || event.batch !== batch.batch || roots.get(event.slot) !== root) continue;
    const chunks = tasks[Number(event.position)] ?? [];
    chunks[event.index] = event.shown;
    tasks[Number(event.position)] = chunks;
  }
  const results = tasks.flatMap((chunks): TaskResult[] => {
    if (chunks[0] === undefined) return [];
    const { kind, code, steps } = resultLeafOf(chunks[0].leaf);
    return [{ kind, code, steps, output: concat(chunks.flatMap(({ data }) => [toBytes(data)])) }];
  });
  const bundle = { firstTask: Number(batch.firstTask), results };
  return results.length === batch.count && toHex(bundleTree(bundle).root) === root ? bundle : undefined;
}
