// What a storage group reads from the chain: which jobs and payout lists name which content, and what money they have.
import { toUtf8String, Utf8ErrorFuncs } from "ethers";
import type { Client } from "../client/client.ts";
import { earlierClients } from "../client/earlier.ts";
import { eventRanges, type LogSpan, logRanges } from "../client/events/logs.ts";
import { newestBlock } from "../client/head.ts";
import { readContract } from "../client/read.ts";
import { mapAtOnce } from "../concurrent.ts";
import { accountOf, listsContract } from "../pay/lists/chain.ts";
import { type Hex, type JobId, sameAddress } from "../protocol/primitives.ts";

export { decodeHead } from "../pay/lists/format.ts";

const READS_AT_ONCE = 8;

/** `id` is that of a job or a list. A `uri` is untrusted text. */
export type EscrowEvent = { readonly id: string } & (
  | { readonly kind: "job" | "list" | "foreignList"; readonly owner: string; readonly uri: string }
  | { readonly kind: "outputs"; readonly batch: bigint; readonly root: string; readonly uri: string }
  | { readonly kind: "paid" | "escrow"; readonly wei: bigint }
);

export interface EscrowRange {
  readonly contract: string;
  readonly toBlock: number;
  readonly events: readonly EscrowEvent[];
}

/** @param lastBlock The block up to which a contract has been read. */
export async function* escrowRanges(
  client: Client,
  lastBlock: (contract: string) => number | undefined,
  signal: AbortSignal,
): AsyncGenerator<EscrowRange> {
  const { number: toBlock } = await newestBlock(client, 0, signal);
  const markets = [...(await earlierClients(client)), client];
  const before = Math.min(...markets.map(({ deployment }) => deployment.block)) - 1;
  const spanOf = (contract: string): LogSpan => ({ fromBlock: (lastBlock(contract) ?? before) + 1, toBlock, signal });
  for (const market of markets) yield* jobRanges(market, spanOf(market.deployment.market));
  yield* listRanges(client, spanOf(listsContract(client).address));
}

async function* jobRanges(client: Client, span: LogSpan): AsyncGenerator<EscrowRange> {
  const escrowOf = async (id: JobId): Promise<EscrowEvent> => {
    // At a later block, a job could have ended without its payments being among the events.
    const reading = { block: span.toBlock, signal: span.signal };
    const { free, reserved, seed } = await readContract(client, "market", "job", [id], reading);
    const isClosed = seed === 0;
    // An open job without money may be waiting for a project's pot.
    return { kind: "escrow", id, wei: isClosed ? reserved : free + reserved || 1n };
  };
  for await (const range of eventRanges(client, "market", span)) {
    const events: EscrowEvent[] = [];
    const changed = new Set<JobId>();
    for (const event of range.events) {
      if (!("jobId" in event)) continue;
      const id = event.jobId;
      changed.add(id);
      if (event.name === "JobPosted") events.push({ kind: "job", id, owner: event.requester, uri: event.hint });
      else if (event.name === "BatchSettled") events.push({ kind: "paid", id, wei: event.paid });
      else if (event.name === "ResultRevealed") {
        events.push({ kind: "outputs", id, batch: event.batch, root: event.resultRoot, uri: event.hint });
      }
    }
    const escrows = await mapAtOnce(READS_AT_ONCE, changed, escrowOf);
    yield { contract: client.deployment.market, toBlock: range.toBlock, events: [...events, ...escrows] };
  }
}

async function* listRanges(client: Client, span: LogSpan): AsyncGenerator<EscrowRange> {
  const { address, codec } = listsContract(client);
  const escrowOf = async (id: Hex): Promise<EscrowEvent> => {
    return { kind: "escrow", id, wei: (await accountOf(client, id, span.signal)).left };
  };
  for await (const { logs, toBlock } of logRanges(client, [{ addresses: [address] }], span)) {
    const events: EscrowEvent[] = [];
    const changed = new Set<Hex>();
    for (const log of logs) {
      const event = codec.parseLog(log);
      if (!event?.name.startsWith("List")) continue;
      const [id, owner, terms, locator] = event.args;
      changed.add(id);
      if (event.name !== "ListPosted") continue;
      const kind = sameAddress(terms.token, client.deployment.token) ? "list" : "foreignList";
      events.push({ kind, id, owner, uri: toUtf8String(locator, Utf8ErrorFuncs.replace) });
    }
    yield { contract: address, toBlock, events: [...events, ...(await mapAtOnce(READS_AT_ONCE, changed, escrowOf))] };
  }
}
