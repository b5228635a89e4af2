/** What a requester needs to know of the leases in a trusted lab. Loaded on demand. */
import type { Client } from "../../client/client.ts";
import { fetchLeased, type Lease } from "../../mailbox/http.ts";
import { trustedPoolIn } from "../../mailbox/trust.ts";
import type { JobSpec } from "../../protocol/market.ts";
import type { JobState } from "../../protocol/state.ts";
import { readNames } from "../../status/names.ts";
import { progressOf, progressWithLeases } from "./progress.ts";

/** Milliseconds for which it is believed that a pool is trusted or is not, and that these batches are leased. */
const FRESH_MS = { trust: 10_000, leases: 1_000 } as const;

const trust = new WeakMap<Client, { readonly at: number; readonly names: ReturnType<typeof readNames> }>();

/** The pool of the trusted lab whose rules a job follows, if it does. */
export async function trustedPoolOf(client: Client, spec: JobSpec): Promise<number | undefined> {
  let known = trust.get(client);
  if (known === undefined || performance.now() > known.at + FRESH_MS.trust) {
    known = { at: performance.now(), names: readNames(client, undefined) };
    trust.set(client, known);
  }
  return trustedPoolIn((await known.names).directory, spec);
}

/** Whether workers may run a job's batches without claiming them. */
export const mayBeLeased = async (client: Client, spec: JobSpec): Promise<boolean> =>
  (await trustedPoolOf(client, spec)) !== undefined;

export const hasUnclaimedBatches = (state: JobState): boolean =>
  !state.closed && progressOf(state, Infinity).waiting > 0;

/** Who runs which batches, some of which may be claimed by now; none if the mailbox does not answer. */
export async function leasesOf(client: Client, state: JobState, signal?: AbortSignal): Promise<readonly Lease[]> {
  const { jobId: id, hint, spec } = state;
  if (!hasUnclaimedBatches(state) || !(await mayBeLeased(client, spec))) return [];
  const list = await fetchLeased({ id, hint, spec }, signal).catch(() => undefined);
  return list?.leases ?? [];
}

export async function leasedBatches(client: Client, state: JobState, signal?: AbortSignal): Promise<readonly bigint[]> {
  return (await leasesOf(client, state, signal)).map(({ batch }) => batch);
}

/** The number of tasks that workers run without a claim. */
export async function leasedTasks(client: Client, state: JobState, signal?: AbortSignal): Promise<number> {
  return unclaimedTasks(state, await leasesOf(client, state, signal));
}

export function unclaimedTasks(state: JobState, leases: readonly Lease[]): number {
  const leased = leases.map(({ batch }) => batch);
  return progressOf(state, 0).waiting - progressWithLeases(state, 0, leased).waiting;
}

/** A function for each poll of a job, which gives its leased batches. Only its first call waits for the mailbox. */
export function watchLeases(client: Client): (state: JobState) => Promise<readonly bigint[]> {
  let leased: Promise<readonly bigint[]> | undefined;
  let dueAt = 0;
  return (state) => {
    if (leased !== undefined && performance.now() < dueAt) return leased;
    dueAt = Infinity;
    const asking = leasedBatches(client, state).finally(() => {
      leased = asking;
      dueAt = performance.now() + FRESH_MS.leases;
    });
    leased ??= asking;
    return leased;
  };
}
