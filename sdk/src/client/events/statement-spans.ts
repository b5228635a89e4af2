// A lab's chain has a statement job for each scheduled job. Readers of the other jobs skip the blocks that have only those.
import { abis } from "../../protocol/abi/contracts.ts";
import { sameAddress } from "../../protocol/primitives.ts";
import type { Client } from "../client.ts";
import { originOf } from "../earlier.ts";
import { topicsOf } from "./decode.ts";
import type { LogQuery } from "./source.ts";

/** The first and the last of some consecutive blocks. */
export type BlockSpan = readonly [first: number, last: number];

const skipped = new WeakMap<Client, readonly BlockSpan[]>();

let jobTopics: ReadonlySet<string> | undefined;

/** Whether a first topic is that of a market's event about one job. Its second topic is the job's id. */
export function isJobEvent(topic: string): boolean {
  jobTopics ??= new Set(
    abis.market.flatMap((item) =>
      item.type === "event" && item.inputs[0].name === "jobId" ? topicsOf("market", [item.name]) : [],
    ),
  );
  return jobTopics.has(topic);
}

/**
 * From now on, this client may miss the events of statement jobs. Only the first call counts, because a reader that finds fewer
 * logs in a block than before distrusts its node.
 */
export function skipStatements(
  client: Client,
  directory: { readonly statementSpans?: readonly BlockSpan[] } | undefined,
): void {
  if (directory?.statementSpans !== undefined && !skipped.has(client)) skipped.set(client, directory.statementSpans);
}

/** The blocks that these queries need not read, oldest first. */
export function spansToSkip(client: Client, queries: readonly LogQuery[]): readonly BlockSpan[] {
  const isAboutJobs = ({ addresses, topics: [names, jobs] = [] }: LogQuery): boolean =>
    addresses.every((address) => sameAddress(address, client.deployment.market)) &&
    (names?.length ? names.every(isJobEvent) : Boolean(jobs?.length));
  const spans = skipped.get(originOf(client));
  return spans !== undefined && queries.every(isAboutJobs) ? spans : [];
}
