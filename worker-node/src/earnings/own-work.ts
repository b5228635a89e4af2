import { type Address, type AllotmentId, type Client, getAllotmentOf, getMarketEvents, sameAddress } from "@conun/sdk";
import { ordinarySteps } from "@conun/sdk/protocol";
import { resolversOf } from "../chain/resolvers.ts";
import { feesOf, timesOf } from "../chain/sample.ts";

/** Something that happened to work of a worker. */
export interface OwnEvent {
  /** Unix seconds. */
  readonly at: number;
  /** Wei of CON that it brought. */
  readonly earned: bigint;
  /** Wei of the chain's own coin that it took. */
  readonly coins: bigint;
  /** That were computed for it, as steps of an ordinary program that take as long. */
  readonly steps: bigint;
}

/** Whose work: that of one operator, or of all operators of an owner. */
export interface Whose {
  readonly owner: Address;
  readonly operator: Address | undefined;
}

/** Reads what a worker was paid since a time, in unix seconds, and what that took. */
export async function readOwnWork(
  client: Client,
  whose: Whose,
  since: number,
  signal: AbortSignal,
): Promise<readonly OwnEvent[]> {
  const { owner, operator } = whose;
  const ours = new Set<AllotmentId>(operator && (await currentAllotments(client, operator, signal)));
  const found: { readonly block: number; readonly hash: string; readonly earned: bigint; readonly steps: bigint }[] =
    [];
  const nothing = { earned: 0n, steps: 0n };
  const stepPrices = new Map<string, bigint>();
  const byOwner = { since, signal, workers: [owner], names: ["BatchClaimed", "AssignmentPaid"] } as const;
  for await (const { events } of getMarketEvents(client, byOwner)) {
    for (const event of events) {
      const { blockNumber: block, transactionHash: hash } = event.log;
      if (event.name === "BatchClaimed" && (operator === undefined || sameAddress(event.operator, operator))) {
        ours.add(event.allotmentId);
        stepPrices.set(event.jobId, event.stepPrice);
        found.push({ block, hash, ...nothing });
      }
      if (event.name !== "AssignmentPaid" || (operator !== undefined && !ours.has(event.allotmentId))) continue;
      ours.add(event.allotmentId);
      found.push({ block, hash, ...nothing, earned: event.earned });
    }
  }
  if (found.length === 0) return [];
  const byAllotment = { since, signal, workers: [...ours], names: ["ResultCommitted", "ResultRevealed"] } as const;
  for await (const { events } of getMarketEvents(client, byAllotment)) {
    for (const event of events) {
      if (!("allotmentId" in event) || !ours.has(event.allotmentId)) continue;
      const { blockNumber: block, transactionHash: hash } = event.log;
      const steps =
        event.name === "ResultRevealed" ? ordinarySteps(event.totalSteps, stepPrices.get(event.jobId) ?? 0n) : 0n;
      found.push({ block, hash, ...nothing, steps });
    }
  }
  const hashes = new Set(found.map(({ hash }) => hash));
  const [timeOf, fees] = await Promise.all([
    timesOf(
      client,
      found.map(({ block }) => block),
      signal,
    ),
    feesOf(client, hashes, signal),
  ]);
  // Each transaction cost the same, and is counted with the first thing that it did.
  const fee = fees / BigInt(hashes.size);
  return found.map(({ block, hash, earned, steps }) => ({
    at: timeOf(block),
    coins: hashes.delete(hash) ? fee : 0n,
    ...{ earned, steps },
  }));
}

/** What the operator works with now, for votes and for each resolver of the network. */
async function currentAllotments(client: Client, operator: Address, signal: AbortSignal): Promise<AllotmentId[]> {
  const scopes = [client.deployment.market, ...resolversOf(undefined, client.deployment)];
  const found = await Promise.all(scopes.map((market) => getAllotmentOf(client, { operator, market, signal })));
  return found.filter((id) => id !== 0) as AllotmentId[];
}
