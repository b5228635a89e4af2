/** What the chain knows of lists. */
import { payListsAbi } from "@conun/contracts";
import { AbiCoder, keccak256, toUtf8String, Utf8ErrorFuncs, zeroPadValue } from "ethers";
import type { Client } from "../../client/client.ts";
import { logRanges } from "../../client/events/logs.ts";
import { newestBlock } from "../../client/head.ts";
import { firstBlockSince } from "../../history/first-block.ts";
import { type Address, type Hex, ZERO_HASH } from "../../protocol/primitives.ts";
import { PayContract, payAddresses } from "../contract.ts";
import { payError } from "../errors.ts";

/** What a payer has posted: mirrors `PayLists.List`. */
export interface ListTerms {
  readonly payer: Address;
  /** A payer posts one list under it. */
  readonly key: Hex;
  readonly token: Address;
  readonly root: Hex;
  readonly total: bigint;
  readonly depth: number;
  /** Unix seconds from which the payer may take back what nobody has claimed. */
  readonly until: number;
}

/** A list as its event tells of it. */
export interface PostedList {
  readonly id: Hex;
  readonly terms: ListTerms;
  /** Where its rows are, as a manifest URI: a stranger's text. */
  readonly locator: string;
}

/** The money of a list. */
export interface ListAccount {
  /** Unix seconds. */
  readonly postedAt: number;
  /** Neither claimed nor taken back. */
  readonly left: bigint;
}

const TERMS = "(address payer, bytes32 key, address token, bytes32 root, uint128 total, uint8 depth, uint40 until)";

export const listIdOf = (terms: ListTerms): Hex =>
  keccak256(AbiCoder.defaultAbiCoder().encode([TERMS], [terms])) as Hex;

const contracts = new WeakMap<Client, PayContract>();

export function listsContract(client: Client): PayContract {
  const contract = contracts.get(client) ?? new PayContract(client, payAddresses(client).lists, payListsAbi);
  contracts.set(client, contract);
  return contract;
}

/** @throws ConunError `LIST_UNKNOWN`. */
export async function accountOf(client: Client, id: Hex, signal?: AbortSignal): Promise<ListAccount> {
  const [postedAt, left] = await listsContract(client).read("accounts", [id], { signal });
  if (postedAt === 0n) throw payError("LIST_UNKNOWN", `List ${id} was not paid on chain ${client.chainId}.`);
  return { postedAt: Number(postedAt), left };
}

/** The list that a payer has posted under a key. */
export async function listUnder(
  client: Client,
  { payer, key }: Pick<ListTerms, "payer" | "key">,
  signal?: AbortSignal,
  block?: number,
): Promise<Hex | undefined> {
  const [id] = await listsContract(client).read("listOf", [payer, key], { block, signal });
  return id === ZERO_HASH ? undefined : id;
}

/** For each row whether it was paid. */
export async function claimedRows(client: Client, id: Hex, rows: number, signal?: AbortSignal): Promise<boolean[]> {
  const [words] = await listsContract(client).read("claimedWords", [id, Math.ceil(rows / 256)], { signal });
  const bits = [...(words as bigint[])].map((word) => word.toString(2).padStart(256, "0"));
  return Array.from({ length: rows }, (_, row) => bits[row >> 8]?.[255 - (row & 255)] === "1");
}

/** Which lists: all that were posted from a second on, unless one or a payer is named. */
export interface ListFilter {
  readonly since: number;
  readonly id?: Hex | undefined;
  readonly payer?: Address | undefined;
}

/** In the order in which they were posted. */
export async function* postedLists(
  client: Client,
  { since, id, payer }: ListFilter,
  signal?: AbortSignal,
): AsyncGenerator<PostedList> {
  const { address, codec } = listsContract(client);
  const head = await newestBlock(client, 0, signal);
  const fromBlock = await firstBlockSince(client, since, head, signal);
  const [event] = codec.encodeFilterTopics("ListPosted", []) as [Hex];
  const topics = [[event], id && [id], payer && [zeroPadValue(payer, 32) as Hex]];
  const span = { fromBlock, toBlock: head.number, signal };
  for await (const { logs } of logRanges(client, [{ addresses: [address], topics }], span)) {
    for (const log of logs) {
      const [list, , posted, locator] = codec.decodeEventLog("ListPosted", log.data, [...log.topics]);
      const terms = { ...posted.toObject(), depth: Number(posted.depth), until: Number(posted.until) };
      yield { id: list, terms, locator: toUtf8String(locator, Utf8ErrorFuncs.replace) };
    }
  }
}

/** @throws ConunError `LIST_UNKNOWN`. */
export async function postedList(client: Client, id: Hex, signal?: AbortSignal): Promise<PostedList> {
  const { postedAt } = await accountOf(client, id, signal);
  for await (const posted of postedLists(client, { id, since: postedAt }, signal)) return posted;
  throw payError("LIST_UNAVAILABLE", `List ${id} was paid, but the node has no link to its rows.`);
}
