import type { Client } from "../../client/client.ts";
import { eventsNamed } from "../../client/events/logs.ts";
import { fetchExcludedNodes } from "../../extensions/requester.ts";
import { outageLimit } from "../../outages/limit.ts";
import { throughOutage } from "../../outages/retry.ts";
import { nodesIn } from "../../protocol/node-label.ts";
import type { Address } from "../../protocol/primitives.ts";
import type { JobState } from "../../protocol/state.ts";
import { nodesOfTasks } from "./nodes.ts";
import { progressOf } from "./progress.ts";

/** Those who have computed results of a job, and were found wrong outside it. */
export interface Suspects {
  /** Owners that were refuted in another job while this one ran. */
  readonly owners: readonly Address[];
  /** Pseudonyms of nodes that their public fleets have excluded. */
  readonly nodes: ReadonlySet<string>;
}

/** Owners in one query of the chain's logs. Nodes limit the topics of a filter. */
const OWNERS_AT_ONCE = 100;

/** Waits through an outage as other reads do. @throws The error of the chain or the storage, since unknown suspects must not pass. */
export async function findSuspects(
  client: Client,
  state: JobState,
  signal: AbortSignal | undefined,
): Promise<Suspects> {
  const limit = { seconds: outageLimit(client) };
  const [owners, excluded] = await Promise.all([
    throughOutage(() => refutedElsewhere(client, state, signal), signal, limit),
    throughOutage(() => fetchExcludedNodes(client.chainId, [state], signal), signal, limit),
  ]);
  return { owners, nodes: new Set(excluded.nodes.keys()) };
}

export async function hasSuspects(client: Client, state: JobState, signal: AbortSignal | undefined): Promise<boolean> {
  const { owners, nodes } = await findSuspects(client, state, signal);
  return owners.length > 0 || [...nodesOfTasks(state).values()].some((node) => nodes.has(node));
}

/** A coordinator retracts the results of each node that it excludes, so only its nodes are suspects. */
async function refutedElsewhere(client: Client, state: JobState, signal: AbortSignal | undefined): Promise<Address[]> {
  const workers = new Set<Address>();
  for (const { assignments, count } of state.batches.values()) {
    for (const { owner, hint } of assignments) if (nodesIn(hint, count) === undefined) workers.add(owner);
  }
  const refuted = new Set<Address>();
  const toBlock = progressOf(state, Date.now() / 1000).done ? state.timeline.at(-1)?.log.blockNumber : state.block;
  const span = { fromBlock: state.postedBlock, toBlock, signal };
  for (const rest = [...workers]; rest.length > 0;) {
    const fields = [undefined, undefined, rest.splice(0, OWNERS_AT_ONCE)];
    for await (const { jobId, owner } of eventsNamed(client, "market", ["AssignmentRefuted"], fields, span)) {
      if (jobId !== state.jobId) refuted.add(owner);
    }
  }
  return [...refuted];
}
