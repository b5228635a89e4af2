import type { Client } from "../../client/client.ts";
import { eventsNamed } from "../../client/events/logs.ts";
import type { MarketEvent } from "../../protocol/events.ts";
import { decodeExtension } from "../../protocol/extension.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { isAuditSlot } from "../../protocol/slots.ts";
import { startOf } from "../blocks.ts";
import { firstBlockSince } from "../first-block.ts";
import type { HistoryOptions } from "../questions.ts";
import { gather, type Read } from "./read.ts";
import { named } from "./wanted.ts";

type Settled = MarketEvent<"BatchSettled">;

interface SettledPrice {
  readonly block: number;
  readonly stepPrice: bigint;
}

/** Step prices of the batches that got a result in so many hours before the newest block, as {@link startOf} counts. */
export async function readPrices(client: Client, hours: number, options: HistoryOptions): Promise<Read<bigint[]>> {
  const { signal } = options;
  const { market } = client.deployment;
  let since = client.deployment.block;
  const recent = ({ block }: SettledPrice): boolean => block >= since;
  const { value, ...read } = await gather<readonly SettledPrice[], Settled>(
    client,
    {
      question: `prices ${client.chainId} ${market} ${hours}`,
      start: () => [],
      wanted: () => named(client, "market", ["BatchSettled"]),
      first: async (head) => {
        since = await firstBlockSince(client, startOf(hours, head.timestamp), head, signal);
        return since;
      },
      add: async (before, events) => [...before.filter(recent), ...(await pricesOf(client, events, signal))],
    },
    options,
  );
  return { ...read, value: value.filter(recent).map(({ stepPrice }) => stepPrice) };
}

const keyOf = ({ jobId, batch }: Pick<Settled, "jobId" | "batch">): string => `${jobId} ${batch}`;

/** The price of a batch is that of its last claim but for an audit's, and may be much older: they are looked for backwards. */
async function pricesOf(
  client: Client,
  batches: readonly Settled[],
  signal: AbortSignal | undefined,
): Promise<SettledPrice[]> {
  /** The newest first. */
  const claims = new Map<string, MarketEvent<"BatchClaimed">[]>(batches.map((batch) => [keyOf(batch), []]));
  const specs = new Map<string, JobSpec>();
  const priceOf = (batch: Settled): bigint | undefined => {
    const [all = [], spec] = [claims.get(keyOf(batch)), specs.get(batch.jobId)];
    return spec && all.find(({ slot }) => !isAuditSlot(spec, slot))?.stepPrice;
  };
  const { deployment, maxLogRange } = client;
  let missing = batches;
  for (
    let toBlock = batches.at(-1)?.log.blockNumber ?? 0;
    missing.length > 0 && toBlock >= deployment.block;
    toBlock -= maxLogRange
  ) {
    const span = { fromBlock: Math.max(deployment.block, toBlock - maxLogRange + 1), toBlock, signal };
    const found: MarketEvent<"BatchClaimed">[] = [];
    const jobs = [missing.map(({ jobId }) => jobId)];
    for await (const event of eventsNamed(client, "market", ["JobPosted", "BatchClaimed"], jobs, span)) {
      if (event.name === "JobPosted") specs.set(event.jobId, event.spec);
      else found.push(event);
    }
    for (const claim of found.reverse()) claims.get(keyOf(claim))?.push(claim);
    missing = missing.filter((batch) => priceOf(batch) === undefined);
  }
  return batches.flatMap((batch) => {
    const [stepPrice, spec] = [priceOf(batch), specs.get(batch.jobId)];
    const isInPool = spec !== undefined && decodeExtension(spec).pool !== 0;
    return stepPrice === undefined || isInPool ? [] : [{ block: batch.log.blockNumber, stepPrice }];
  });
}
