/** Short lists that are posted and claimed in one transaction. Nothing stays to be claimed, so their rows need no storage. */
import { getAddress } from "ethers";
import type { Client } from "../../client/client.ts";
import { logRanges } from "../../client/events/logs.ts";
import { newestBlock } from "../../client/head.ts";
import { signing } from "../../client/write.ts";
import { firstBlockSince } from "../../history/first-block.ts";
import { sum } from "../../protocol/amounts.ts";
import type { Address, Hex } from "../../protocol/primitives.ts";
import type { TxReceipt } from "../../transactions/record.ts";
import { payError } from "../errors.ts";
import { buildList } from "./build.ts";
import { accountOf, listsContract } from "./chain.ts";
import { claimCall } from "./claim.ts";
import { type ListOptions, planList } from "./plan.ts";
import { preparePost } from "./post.ts";
import { fileSource } from "./source.ts";

export { getPayToken } from "../token.ts";
export { listUnder } from "./chain.ts";
export { listKey } from "./plan.ts";

/** The latest end that a list can have. */
const NEVER = 2 ** 40 - 1;

/** Pays all rows or none. @param onBuilt Gets the list's id before it is sent. */
export async function payDirectly(
  client: Client,
  options: ListOptions,
  onBuilt: (id: Hex) => void,
): Promise<TxReceipt> {
  const { signal, token } = options;
  const contract = listsContract(client);
  const plan = await planList(client, options);
  const source = fileSource(await buildList(plan, NEVER, signal));
  const permit = await preparePost(client, token, plan.total, signal);
  const calls = [contract.encode("post", [source.head.terms, "0x", permit])];
  for (const index of plan.rows.keys())
    calls.push(contract.encode(...claimCall(client, [await source.claimOf(index)])));
  onBuilt(source.id);
  const call = { to: contract.address, data: contract.encode("multicall", [calls]), kind: "payout" };
  return signing(client).tx.send(call, { signal });
}

/** The rows of such a list, from the chain's logs. @throws ConunError `LIST_UNAVAILABLE` unless they add up to its total. */
export async function paidRows(
  client: Client,
  id: Hex,
  signal?: AbortSignal,
): Promise<{ to: Address; amount: bigint }[]> {
  const { address, codec } = listsContract(client);
  const { postedAt } = await accountOf(client, id, signal);
  const head = await newestBlock(client, 0, signal);
  const span = { fromBlock: await firstBlockSince(client, postedAt, head, signal), toBlock: head.number, signal };
  for await (const { logs } of logRanges(client, [{ addresses: [address], topics: [undefined, [id]] }], span)) {
    const events = logs.flatMap((log) => codec.parseLog(log) ?? []);
    const rows = events
      .filter(({ name }) => name === "ListClaimed")
      .map(({ args }) => ({ to: getAddress(args.to) as Address, amount: args.amount as bigint }));
    const posted = events.find(({ name }) => name === "ListPosted");
    if (posted?.args.terms.total === sum(rows.map(({ amount }) => amount))) return rows;
  }
  throw payError("LIST_UNAVAILABLE", `List ${id} was paid, but the endpoint does not return all of its logs.`, {
    hint: "Use an endpoint that keeps old logs.",
  });
}
