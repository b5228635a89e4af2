/** Which workers of a job are offline, by the heartbeats that its storage services have received. */
import { isHeld } from "../../protocol/attempts.ts";
import { current } from "../../protocol/batch.ts";
import type { Address } from "../../protocol/primitives.ts";
import type { BatchState, JobState } from "../../protocol/state.ts";
import { fetchLiveness } from "../../storage/http/heartbeats.ts";
import { parseManifestUri } from "../../storage/manifest-uri.ts";

/** Milliseconds between two questions to the storage services. */
export const LIVENESS_POLL_MS = 3_000;

/** A worker of which nothing is known is not offline. */
export async function offlineAmong(
  { hint }: { readonly hint: string },
  operators: readonly Address[],
  signal: AbortSignal | undefined,
): Promise<Set<Address>> {
  const liveness = await fetchLiveness(parseManifestUri(hint).providers, operators, signal);
  return new Set(operators.filter((operator) => liveness.get(operator)?.status === "offline"));
}

/** The operators that still owe a batch's result. */
export function holdersOf(batch: BatchState): Address[] {
  const owing = batch.status === "open" ? current(batch).filter((one) => isHeld(one) && one.status !== "revealed") : [];
  return owing.map(({ operator }) => operator);
}

export const holdersIn = ({ batches }: JobState): Address[] => [...batches.values()].flatMap(holdersOf);

/** The batches that only offline workers hold. */
export function strandedBatches({ batches }: JobState, offline: ReadonlySet<Address>): BatchState[] {
  if (offline.size === 0) return [];
  return [...batches.values()].filter((batch) => {
    const holders = holdersOf(batch);
    return holders.length > 0 && holders.every((operator) => offline.has(operator));
  });
}

/**
 * A function for each poll of a job, which returns the offline workers among its holders and `others`. It asks in the background,
 * so that a slow storage service holds nothing up.
 */
export function watchOffline(
  job: { readonly hint: string },
  signal: AbortSignal | undefined,
  others: readonly Address[] = [],
  among: typeof offlineAmong = offlineAmong,
): (state: JobState) => ReadonlySet<Address> {
  let offline: ReadonlySet<Address> = new Set();
  let dueAt = 0;
  const refresh = async (state: JobState): Promise<void> => {
    dueAt = Number.POSITIVE_INFINITY;
    offline = await among(job, [...holdersIn(state), ...others], signal).catch(() => new Set<Address>());
    dueAt = performance.now() + LIVENESS_POLL_MS;
  };
  return (state) => {
    if (performance.now() >= dueAt) void refresh(state);
    return offline;
  };
}
