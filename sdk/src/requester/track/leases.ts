/** What a requester needs to know of the leases in a trusted lab. Loaded on demand. */
import { sleep } from "../../abort.ts";
import type { Client } from "../../client/client.ts";
import { announceClosing, fetchLeased, type Lease } from "../../mailbox/http.ts";
import { decodeExtension } from "../../protocol/extension.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { batchCount } from "../../protocol/spec.ts";
import type { JobState } from "../../protocol/state.ts";
import { mayRestOnPool } from "../../runtimes/guarantee.ts";
import { readNames } from "../../status/names.ts";
import { hasStopRequest } from "../../storage/http/stops.ts";
import { progressOf, progressWithLeases } from "./progress.ts";

/** Milliseconds for which it is believed that a pool is trusted or is not, and that these batches are leased. */
const FRESH_MS = { trust: 10_000, leases: 1_000 } as const;
/** How long closing a job waits for the claims of its running batches. */
const CLAIMS_MS = 20_000;

const trust = new WeakMap<Client, { readonly at: number; readonly names: ReturnType<typeof readNames> }>();

/** Whether workers may run a job's batches without claiming them. */
export async function mayBeLeased(client: Client, spec: JobSpec): Promise<boolean> {
  if (!mayRestOnPool(spec)) return false;
  let known = trust.get(client);
  if (known === undefined || performance.now() > known.at + FRESH_MS.trust) {
    known = { at: performance.now(), names: readNames(client, undefined) };
    trust.set(client, known);
  }
  return (await known.names).isTrusted(decodeExtension(spec).pool);
}

/** Who runs which batches, some of which may be claimed by now; none if the mailbox does not answer. */
export async function leasesOf(client: Client, state: JobState, signal?: AbortSignal): Promise<readonly Lease[]> {
  const { jobId: id, hint, spec, closed } = state;
  if (closed || progressOf(state, Infinity).waiting === 0 || !(await mayBeLeased(client, spec))) return [];
  const leases: readonly Lease[] = await fetchLeased({ id, hint }, signal).catch(() => []);
  return leases.filter(({ batch }) => batch < batchCount(spec));
}

export async function leasedBatches(client: Client, state: JobState, signal?: AbortSignal): Promise<readonly bigint[]> {
  return (await leasesOf(client, state, signal)).map(({ batch }) => batch);
}

/** The number of tasks that workers run without a claim. */
export async function leasedTasks(client: Client, state: JobState, signal?: AbortSignal): Promise<number> {
  const leased = await leasedBatches(client, state, signal);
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

/** A closed job takes no claims. So that running tasks finish and are paid, their workers get to claim them first. */
export async function awaitClaims(
  client: Client,
  first: JobState,
  read: () => Promise<JobState>,
  signal: AbortSignal | undefined,
): Promise<void> {
  const job = { ...first, id: first.jobId };
  const hasUnclaimed = async (state: JobState): Promise<boolean> => (await leasedTasks(client, state, signal)) > 0;
  if (client.signer === undefined || !(await hasUnclaimed(first)) || (await hasStopRequest(job, signal))) return;
  const end = await announceClosing(job, client.signer, signal).then(
    () => performance.now() + CLAIMS_MS,
    () => 0,
  );
  while (performance.now() < end && (await hasUnclaimed(await read()))) await sleep(FRESH_MS.leases / 4, signal);
}
