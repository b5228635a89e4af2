import { type Address, type Client, getJob, getMarketEvents, type Hex, type JobId, NOBODY } from "@conun/sdk";
import type { MarketEvent } from "@conun/sdk/internal";
import { decodeExtension } from "@conun/sdk/protocol";
import { Account } from "../chain/account.ts";
import { MarketView } from "../chain/market-view.ts";
import { each, feesOf, timesOf } from "../chain/sample.ts";
import { taskPay } from "../strategy/price.ts";
import type { BatchView, JobView } from "../strategy/view.ts";

/** A result that one worker was paid for, or will be. */
export interface PaidWork {
  readonly job: JobView;
  readonly batch: BatchView;
  readonly operator: Address;
  readonly steps: bigint;
  /** Wei for 10^9 steps. */
  readonly stepPrice: bigint;
  readonly providerFee: number;
  /** Wei of CON, protocol fee taken off. */
  readonly pay: bigint;
  /** Unix seconds at which it was committed to. */
  readonly at: number;
}

/** What the market paid for in some time. */
export interface PastMarket {
  readonly work: readonly PaidWork[];
  /** What one result cost its worker in transactions, on average; wei of the chain's own coin. */
  readonly feePerResult: bigint;
}

/** What workers send. */
const SENT = new Set<MarketEvent["name"]>(["BatchClaimed", "ResultCommitted", "ResultRevealed", "BatchSettled"]);

/** Reads what was paid, outside pools, for work that was done since a time, in unix seconds. */
export async function readPastMarket(client: Client, since: number, signal: AbortSignal): Promise<PastMarket> {
  const events: MarketEvent[] = [];
  for await (const range of getMarketEvents(client, { since, signal })) events.push(...range.events);
  const market = new MarketView(NOBODY, client.deployment.asksInTurn);
  market.apply(await postedBefore(client, events, signal), 0, undefined);
  market.apply(events, 0, undefined);
  // A pool's work is open only to its members, who can also pay each other any price.
  market.keep(({ spec }) => decodeExtension(spec).pool === 0);
  const commits = events.filter((event) => event.name === "ResultCommitted");
  const committed = new Map(commits.map((event) => [placeOf(event.jobId, event.batch, event), event.log.blockNumber]));
  const timeOf = await timesOf(client, committed.values(), signal);
  const account = new Account(client, NOBODY);
  const work: PaidWork[] = [];
  for (const job of market.jobs) {
    const { providerFee } = await account.terms(job.spec);
    for (const batch of job.batches.values()) {
      for (const { operator, status, earned, totalSteps: steps = 0n, ...one } of batch.assignments) {
        const block = committed.get(placeOf(job.id, batch.batch, one));
        if (block === undefined || (status !== "revealed" && status !== "paid")) continue;
        const { stepPrice = job.spec.maxStepPrice } = batch;
        // All tasks of a batch are paid as one would be that took their steps and their fees.
        const whole = { ...job.spec, taskFee: job.spec.taskFee * BigInt(batch.count) };
        const pay = earned ?? taskPay(whole, stepPrice, steps, providerFee);
        work.push({ job, batch, operator, steps, stepPrice, providerFee, pay, at: timeOf(block) });
      }
    }
  }
  const sent = events
    .filter((event) => SENT.has(event.name) && "jobId" in event && market.job(event.jobId))
    .map(({ log }) => log.transactionHash);
  const fees = work.length === 0 ? 0n : await feesOf(client, sent, signal);
  return { work, feePerResult: fees / BigInt(Math.max(1, work.length)) };
}

/** The postings of jobs that events are about and that are older than these. */
async function postedBefore(
  client: Client,
  events: readonly MarketEvent[],
  signal: AbortSignal,
): Promise<readonly MarketEvent[]> {
  const posted = new Set(events.flatMap((event) => (event.name === "JobPosted" ? [event.jobId] : [])));
  const worked = new Set(events.flatMap((event) => (event.name === "ResultCommitted" ? [event.jobId] : [])));
  const older = [...worked].filter((id) => !posted.has(id)) as JobId[];
  const found = await each(older, signal, async (jobId) => {
    const { postedAt: since } = await getJob(client, { jobId, signal });
    for await (const { events } of getMarketEvents(client, { jobId, since, names: ["JobPosted"], signal })) {
      if (events.length > 0) return events;
    }
    return [];
  });
  return found.flat();
}

function placeOf(job: Hex, batch: bigint, { slot, turn }: { readonly slot: number; readonly turn: number }): string {
  return `${job}/${batch}/${slot}/${turn}`;
}
