/** What a requester needs to know of the leases in a trusted lab. Loaded on demand. */
import { sleep } from "../../abort.ts";
import type { Client } from "../../client/client.ts";
import { announceClosing, fetchLeased } from "../../mailbox/http.ts";
import { decodeExtension } from "../../protocol/extension.ts";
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

/** The batches that workers run without a claim; none if the mailbox does not answer. */
export async function leasedBatches(client: Client, state: JobState, signal?: AbortSignal): Promise<readonly bigint[]> {
  const { jobId: id, hint, spec, closed } = state;
  if (closed || !mayRestOnPool(spec) || progressOf(state, Infinity).waiting === 0) return [];
  let known = trust.get(client);
  if (known === undefined || performance.now() > known.at + FRESH_MS.trust) {
    known = { at: performance.now(), names: readNames(client, undefined) };
    trust.set(client, known);
  }
  if (!(await known.names).isTrusted(decodeExtension(spec).pool)) return [];
  return fetchLeased({ id, hint }, signal).catch(() => []);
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
  const hasUnclaimed = async (state: JobState): Promise<boolean> =>
    progressWithLeases(state, 0, await leasedBatches(client, state, signal)).waiting < progressOf(state, 0).waiting;
  if (client.signer === undefined || !(await hasUnclaimed(first)) || (await hasStopRequest(job, signal))) return;
  const end = await announceClosing(job, client.signer, signal).then(
    () => performance.now() + CLAIMS_MS,
    () => 0,
  );
  while (performance.now() < end && (await hasUnclaimed(await read()))) await sleep(FRESH_MS.leases / 4, signal);
}
