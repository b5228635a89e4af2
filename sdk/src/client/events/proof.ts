/** A node that lacks logs answers as if there had never been any. So it is asked for those that a block's header proves. */
import type { Provider } from "ethers";
import { sleep } from "../../abort.ts";
import { failure } from "../../errors/failure.ts";
import { answered, silenceOf } from "../../errors/revert.ts";
import { SILENCE_HINTS } from "../../rpc/answers.ts";
import type { LogWitness } from "../../rpc/endpoint.ts";
import { MAX_POLLS } from "../../rpc/poll.ts";
import { steadyNow } from "../../steady-time.ts";
import type { Client } from "../client.ts";
import { type BlockHead, blockAt, hasLogs } from "../head.ts";
import { explains } from "./bloom.ts";
import { DEEP_SECONDS } from "./depth.ts";
import { doubtsOf, readAgain } from "./doubts.ts";
import type { ChainLog } from "./source.ts";

/** Seconds for which a proof is good: a gap is found while its blocks are still read again. */
const GOOD_FOR = DEEP_SECONDS / 2;
/** Blocks in a row without any log before nothing can be shown by them. */
const BLOCKS_TRIED = 8;

type Logs = readonly ChainLog[];

/** What is known of the logs that come through a provider. */
interface Proofs {
  /** The block that was last asked for: all who follow the chain want the same one. */
  last?: { readonly hash: string; readonly logs: Promise<Logs | undefined> } | undefined;
  /** The newest block that is known to have logs. */
  witness?: number;
  /** The chain's time at the last proof. */
  time?: number;
  /** The oldest block whose logs were there, and until when that counts, in steady time. */
  oldest?: { readonly block: number; readonly until: number };
}

const known = new WeakMap<Provider, Proofs>();

function proofsOf({ provider }: Client): Proofs {
  const proofs = known.get(provider) ?? {};
  known.set(provider, proofs);
  return proofs;
}

/**
 * Stops believing the logs of the RPC address that told the last ones. Its health names it; logs come from another address, or
 * from receipts, until it tells them again, and the newest blocks are read once more.
 *
 * @param reason What it did, for people: "told no logs of block 7".
 * @throws ConunError `CHAIN_UNAVAILABLE` where the client has no RPC addresses to choose from.
 */
export function distrustLogs(client: Client, reason: string, witness?: LogWitness): void {
  readAgain(client);
  proofsOf(client).last = undefined;
  if (client.rpc === undefined) throw lacking("logless", `The node ${reason}.`);
  client.rpc.lacksLogs(reason, witness);
}

/** The error for a node that lacks logs. */
export function lacking(meaning: "logless" | "pruned", message: string, block?: number): Error {
  return failure("CHAIN_UNAVAILABLE", message, { hint: SILENCE_HINTS[meaning] as string, details: { meaning, block } });
}

/**
 * All logs of a block, as its header proves them. Undefined where nothing can be shown, and where the node lacks some: it is
 * not believed any more then. Throws as {@link distrustLogs}.
 */
export function provedLogs(client: Client, block: BlockHead, signal?: AbortSignal): Promise<Logs | undefined> {
  const proofs = proofsOf(client);
  if (proofs.last?.hash !== block.hash) {
    const last = { hash: block.hash, logs: prove(client, block, false) };
    proofs.last = last;
    last.logs.catch(() => {
      if (proofs.last === last) proofs.last = undefined;
    });
  }
  return answered(proofs.last.logs, `Reading logs of block ${block.number}`, signal);
}

/** Takes in a block that has logs. */
export function sawLogs(client: Client, block: number): void {
  const proofs = proofsOf(client);
  proofs.witness = Math.max(block, proofs.witness ?? 0);
}

/** Asks for a proof with one of the newest blocks, unless the last one is still good. Throws as {@link distrustLogs}. */
export async function requireNewLogs(client: Client, head: BlockHead, signal?: AbortSignal): Promise<void> {
  const proofs = proofsOf(client);
  if (Math.abs(head.timestamp - (proofs.time ?? -Infinity)) < GOOD_FOR) return;
  const { witness = head.number } = proofs;
  const block = hasLogs(head.bloom) || witness >= head.number ? head : await blockAt(client, witness, signal);
  if (!hasLogs(block?.bloom)) return;
  if (block !== head) proofs.last = undefined;
  await provedLogs(client, block, signal);
  proofs.time = head.timestamp;
}

/**
 * Makes sure that logs from a block on are there, or come from elsewhere.
 *
 * @param again Whether it is asked also where that was just shown: behind one address there may be several nodes.
 * @throws ConunError `CHAIN_UNAVAILABLE` if they are gone.
 */
export async function requireLogs(
  client: Client,
  from: number,
  { again = false, signal }: { readonly again?: boolean; readonly signal?: AbortSignal | undefined } = {},
): Promise<void> {
  const proofs = proofsOf(client);
  if (!again && proofs.oldest !== undefined && from >= proofs.oldest.block && steadyNow() < proofs.oldest.until) return;
  for (let number = from; number < from + BLOCKS_TRIED; number++) {
    const block = await blockAt(client, number, signal);
    if (block === undefined && number === from) throw deleted(number);
    if (block === undefined) break;
    if (!hasLogs(block.bloom)) continue;
    await answered(prove(client, block, true), `Reading logs of block ${number}`, signal);
    break;
  }
  proofs.oldest = { block: from, until: steadyNow() + GOOD_FOR * 1000 };
}

const deleted = (block: number): Error =>
  lacking("pruned", `The node has deleted the logs of block ${block}, and of others with it.`, block);

/** @param isOld Whether a node may have deleted the block's logs, and is good for newer ones all the same. */
async function prove(client: Client, block: BlockHead, isOld: boolean): Promise<Logs | undefined> {
  const { number, hash, bloom } = block;
  if (!hasLogs(bloom)) return undefined;
  const doubts = doubtsOf(client).length;
  let receipts: Promise<Logs | undefined> | undefined;
  const fromReceipts = (): Promise<Logs | undefined> => {
    receipts ??= import("./receipts.ts").then(({ receiptLogs }) => receiptLogs(client, block).catch(() => undefined));
    return receipts;
  };
  /** Set where a service gives no logs by a block's hash, or none without an address: it is asked for one contract's. */
  let address: string | undefined;
  let logs: Logs = [];
  // Its logs may come a moment after a block, or from another node that lags.
  for (let looks = 0; looks < MAX_POLLS; looks++) {
    if (looks > 0) await sleep(client.pollingMs / MAX_POLLS);
    try {
      const filter = address === undefined ? { blockHash: hash } : { address, fromBlock: number, toBlock: number };
      logs = await client.provider.getLogs(filter);
    } catch (error) {
      const silence = silenceOf(error) ?? "tooMuch";
      if (silence === "logless" || (silence === "behind" && !isOld)) return undefined;
      if (silence !== "tooMuch") throw error;
      address = address === undefined ? (await fromReceipts())?.[0]?.address : undefined;
      if (address !== undefined) continue;
      if (isOld) throw error;
      return undefined;
    }
    if (address === undefined && explains(logs, bloom)) return logs;
    const all = address === undefined ? undefined : await fromReceipts();
    if (all !== undefined && logs.length >= all.filter((log) => log.address === address).length) return all;
  }
  const all = await fromReceipts();
  // Not on every chain a bloom is what Ethereum's is.
  if (all !== undefined && logs.length >= all.length) return logs;
  if (all === undefined && isOld) throw deleted(number);
  if ((await blockAt(client, number))?.hash !== hash) return undefined;
  const witness = address === undefined ? { hash, logs: all?.length ?? logs.length + 1 } : undefined;
  const reason = `told ${logs.length === 0 ? "none" : "only some"} of the logs of block ${number}`;
  // Where somebody else has found that out meanwhile, the last logs came from the next address.
  if (doubtsOf(client).length === doubts) distrustLogs(client, reason, witness);
  // The next address has to show the same.
  return isOld ? prove(client, block, true) : undefined;
}
