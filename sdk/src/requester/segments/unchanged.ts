import type { Client } from "../../client/client.ts";
import { anyOf, MAX_VALUES } from "../../client/events/decode.ts";
import { logRanges } from "../../client/events/logs.ts";
import type { JobState } from "../../protocol/state.ts";

/** Blocks that are searched again, because a node that lags leaves out the newest logs. */
const OVERLAP = 4;
/** Blocks after which a job is read in any case: only its own reader notices every kind of missing log. */
const MAX_AGE = 256;

/**
 * Those of some jobs' states that still hold, by job id. A run has hundreds of open jobs, and few of them change in a block.
 *
 * @param blocks `from`: at which all the states held. The chain has not been reorganised since.
 */
export async function unchangedStates(
  client: Client,
  states: readonly JobState[],
  { from, to }: { readonly from: number; readonly to: number },
  signal: AbortSignal | undefined,
): Promise<ReadonlyMap<string, JobState>> {
  const recent = states.filter(({ block }) => block <= from && block > to - MAX_AGE);
  const queries = Array.from({ length: Math.ceil(recent.length / MAX_VALUES) }, (_, part) => {
    const some = recent.slice(part * MAX_VALUES, (part + 1) * MAX_VALUES);
    return { addresses: [client.deployment.market], topics: [undefined, anyOf(some.map(({ jobId }) => jobId))] };
  });
  const unchanged = new Map<string, JobState>(recent.map((state) => [state.jobId, state]));
  if (unchanged.size === 0) return unchanged;
  const span = { fromBlock: Math.max(0, from - OVERLAP), toBlock: to, isNew: true, signal };
  for await (const { logs } of logRanges(client, queries, span)) {
    for (const { topics, blockNumber } of logs) {
      const jobId = topics[1] ?? "";
      if (blockNumber > (unchanged.get(jobId)?.timeline.at(-1)?.log.blockNumber ?? 0)) unchanged.delete(jobId);
    }
  }
  return unchanged;
}
