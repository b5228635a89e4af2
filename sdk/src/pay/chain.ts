/** What purses, tills and hubs read on the chain. All of it throws `CHAIN_UNAVAILABLE` and `PAY_CONTRACTS_MISSING`. */
import { batchSettlementAbi, payLinesAbi, X402_ADDRESSES } from "@conun/contracts";
import { type Client, LOCAL_CHAIN_ID } from "../client/client.ts";
import { deepBlock } from "../client/events/depth.ts";
import { type BlockHead, newestBlock } from "../client/head.ts";
import type { ReadOptions } from "../client/read.ts";
import { ConunError } from "../errors/error.ts";
import { failure } from "../errors/failure.ts";
import { min } from "../protocol/amounts.ts";
import { hasMembers } from "../protocol/own-chain.ts";
import type { Hex } from "../protocol/primitives.ts";
import { PayContract, payAddresses } from "./contract.ts";
import type { Venue } from "./messages.ts";

/** A client; or what connects, for a device that may start without a connection: it is called until it succeeds once. */
export type ChainAccess = Client | (() => Promise<Client>);

/** The newest block, and the newest that will not be undone. */
export interface Heights {
  readonly head: BlockHead;
  readonly safe: number;
}

export interface ChannelView {
  /** All deposits less what went back, with what is claimed. */
  readonly balance: bigint;
  /** As much of it as was there at the safe block too. */
  readonly safeBalance: bigint;
  readonly claimed: bigint;
  /** What the payer has asked back, and when in unix seconds; zeros if nothing. */
  readonly withdrawing: bigint;
  readonly withdrawingSince: number;
}

export interface LineView {
  readonly covered: bigint;
  readonly paid: bigint;
  /** As much of each as was there at the safe block too. */
  readonly safeCovered: bigint;
  readonly safePaid: bigint;
  /** Unix seconds; zero without notice. */
  readonly endsAt: number;
}

export const venueOf = (client: Client): Venue => ({ chainId: client.chainId, lines: payAddresses(client).lines });

/** Parsing an ABI takes milliseconds. */
function forEachClient(make: (client: Client) => PayContract): (client: Client) => PayContract {
  const made = new WeakMap<Client, PayContract>();
  return (client) => {
    const contract = made.get(client) ?? make(client);
    made.set(client, contract);
    return contract;
  };
}

export const channelsContract = forEachClient(
  (client) => new PayContract(client, X402_ADDRESSES.channels, batchSettlementAbi),
);
export const linesContract = forEachClient((client) => new PayContract(client, venueOf(client).lines, payLinesAbi));

/** @throws ConunError `DEPLOYMENT_MISMATCH`. */
export function onChain(client: Client, chainId: number): Client {
  if (client.chainId === chainId) return client;
  throw failure("DEPLOYMENT_MISMATCH", `This is for chain ${chainId}, and the client is on chain ${client.chainId}.`);
}

/** Gives the client whenever it is needed, and connects once. */
export function connector(access: ChainAccess, chainId: number): () => Promise<Client> {
  let connecting: Promise<Client> | undefined;
  return async () => {
    connecting ??= Promise.resolve(typeof access === "function" ? access() : access).catch((error: unknown) => {
      connecting = undefined;
      throw error;
    });
    return onChain(await connecting, chainId);
  };
}

/** @throws ConunError `ARGUMENT_INVALID`. */
export function checkConfirmations(confirmations = 0): void {
  if (Number.isSafeInteger(confirmations) && confirmations >= 0) return;
  throw failure("ARGUMENT_INVALID", `confirmations: ${confirmations} is not a number of blocks.`);
}

/** A node keeps the states of its last 128 blocks, and makes more of them while it is asked. */
const DEEPEST = 96;

/**
 * @param confirmations Blocks on top of a safe one. If left out: none on the local chain and where members make blocks
 * final at once, elsewhere 64 blocks and 128 seconds, but 96 blocks at most.
 */
export async function heightsOf(client: Client, confirmations?: number, signal?: AbortSignal): Promise<Heights> {
  const head = await newestBlock(client, 0, signal);
  const depth = confirmations ?? (client.chainId === LOCAL_CHAIN_ID || hasMembers(client.deployment) ? 0 : undefined);
  if (depth !== undefined) return { head, safe: Math.max(0, head.number - depth) };
  return { head, safe: Math.max(0, head.number - DEEPEST, await deepBlock(client, head, signal)) };
}

/** The words that a getter gives for each id, in one request. */
async function getEach(contract: PayContract, name: string, ids: readonly Hex[], at: ReadOptions): Promise<bigint[][]> {
  const selector = contract.codec.getFunction(name)?.selector;
  const [answers] = await contract.read("multicall", [ids.map((id) => `${selector}${id.slice(2)}`)], at);
  return [...(answers as string[])].map(
    (data) =>
      data
        .slice(2)
        .match(/.{64}/g)
        ?.map((one) => BigInt(`0x${one}`)) ?? [],
  );
}

/** The same at the newest and the safe block; the contract may be younger than that one. */
async function getTwice(contract: PayContract, name: string, ids: readonly Hex[], at: Heights, signal?: AbortSignal) {
  const newest = getEach(contract, name, ids, { block: at.head.number, signal });
  const unlessYounger = (error: unknown): bigint[][] => {
    if (error instanceof ConunError && error.code === "PAY_CONTRACTS_MISSING") return [];
    throw error;
  };
  const safe = at.safe === at.head.number ? newest : getEach(contract, name, ids, { block: at.safe, signal });
  return Promise.all([newest, safe.catch(unlessYounger)]);
}

export async function readChannels(
  client: Client,
  ids: readonly Hex[],
  at: Heights,
  signal?: AbortSignal,
): Promise<ChannelView[]> {
  const contract = channelsContract(client);
  const [[newest, safe], withdrawals] = await Promise.all([
    getTwice(contract, "channels", ids, at, signal),
    getEach(contract, "pendingWithdrawals", ids, { block: at.head.number, signal }),
  ]);
  return newest.map(([balance = 0n, claimed = 0n], i) => {
    const [withdrawing = 0n, since = 0n] = withdrawals[i] ?? [];
    const safeBalance = min(balance, safe[i]?.[0] ?? 0n);
    return { balance, safeBalance, claimed, withdrawing, withdrawingSince: Number(since) };
  });
}

export async function readLines(
  client: Client,
  ids: readonly Hex[],
  at: Heights,
  signal?: AbortSignal,
): Promise<LineView[]> {
  const [newest, safe] = await getTwice(linesContract(client), "accounts", ids, at, signal);
  return newest.map(([covered = 0n, paid = 0n, endsAt = 0n], i) => {
    const [safeCovered = 0n, safePaid = 0n] = safe[i] ?? [];
    const sure = { safeCovered: min(covered, safeCovered), safePaid: min(paid, safePaid) };
    return { covered, paid, ...sure, endsAt: Number(endsAt) };
  });
}

/** One channel in the newest block, and that block's time. */
export async function readChannel(client: Client, id: Hex, signal?: AbortSignal) {
  const at = await heightsOf(client, 0, signal);
  const [view] = await readChannels(client, [id], at, signal);
  return { ...(view as ChannelView), time: at.head.timestamp };
}

/** One line, and the newest block's time. */
export async function readLine(client: Client, id: Hex, confirmations: number | undefined, signal?: AbortSignal) {
  const at = await heightsOf(client, confirmations, signal);
  const [view] = await readLines(client, [id], at, signal);
  return { ...(view as LineView), time: at.head.timestamp };
}
