import type { Client } from "../../client/client.ts";
import { max, min } from "../../protocol/amounts.ts";
import { type Address, sameAddress } from "../../protocol/primitives.ts";
import { readChannel } from "../chain.ts";
import { read } from "../store/records.ts";
import type { PayStore } from "../store/store.ts";
import { HEAD, reservedBy, restOf } from "./book.ts";

/** The CON that a payer has in a store's channel. It needs neither the channel's key nor its hub. */
export async function conInChannel(
  client: Client,
  store: PayStore,
  payer: Address,
  signal?: AbortSignal,
): Promise<bigint> {
  const head = await read(store, HEAD);
  if (head === undefined || head.state === "closed") return 0n;
  if (!sameAddress(head.channel.payer, payer) || !sameAddress(head.channel.token, client.deployment.token)) return 0n;
  // The channel may have been emptied from another device.
  const { balance, claimed } = await readChannel(client, head.id, signal);
  return max(0n, min(restOf(head) - reservedBy(head), balance - claimed));
}
