import type { Client } from "../../client/client.ts";
import { chainTime } from "../../client/time.ts";
import { signing } from "../../client/write.ts";
import { sameAddress } from "../../protocol/primitives.ts";
import type { TxReceipt } from "../../transactions/record.ts";
import { payError } from "../errors.ts";
import { accountOf, type ListTerms, listIdOf, listsContract } from "./chain.ts";

/** What a list's payer can take back now. @throws ConunError `LIST_NOT_OVER`. */
export async function reclaimable(client: Client, terms: ListTerms, signal?: AbortSignal): Promise<bigint> {
  const id = listIdOf(terms);
  const [{ left }, time] = await Promise.all([accountOf(client, id, signal), chainTime(client, signal)]);
  // A chain that makes blocks only for transactions may be far behind the clock.
  if (left === 0n || Math.max(time, Date.now() / 1000) >= terms.until) return left;
  const end = new Date(terms.until * 1000).toISOString().replace(".000", "");
  throw payError("LIST_NOT_OVER", `List ${id} cannot be refunded until ${end}.`);
}

/** What came back; no transaction was sent where nothing was left. */
export interface Reclaimed {
  readonly amount: bigint;
  readonly receipt: TxReceipt | undefined;
}

export async function reclaimList(client: Client, terms: ListTerms, signal?: AbortSignal): Promise<Reclaimed> {
  if (!sameAddress(signing(client).address, terms.payer)) {
    throw payError(
      "LIST_NOT_OURS",
      `Only ${terms.payer}, who has paid list ${listIdOf(terms)}, can take its rest back.`,
    );
  }
  if ((await reclaimable(client, terms, signal)) === 0n) return { amount: 0n, receipt: undefined };
  const contract = listsContract(client);
  const receipt = await contract.write("reclaim", [terms], { signal });
  // Somebody may have claimed since it was read.
  const [log] = receipt.logs.filter(({ address }) => sameAddress(address, contract.address));
  return { amount: log ? contract.codec.decodeEventLog("ListReclaimed", log.data, log.topics).amount : 0n, receipt };
}
