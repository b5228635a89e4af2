import { computeAddress } from "ethers";
import { sleep } from "../../abort.ts";
import type { Client } from "../../client/client.ts";
import { signing } from "../../client/write.ts";
import { failure } from "../../errors/failure.ts";
import { type Address, address, type Hex } from "../../protocol/primitives.ts";
import { venueOf } from "../chain.ts";
import { checkName, encodeTillRequest } from "../codes/codes.ts";
import { payError } from "../errors.ts";
import { type Abortable, type HubAccess, meetHub } from "../hub/client.ts";
import { type Line, lineId, randomHex } from "../messages.ts";
import { change, FORMAT, ofThisFormat } from "../store/records.ts";
import type { PayStore } from "../store/store.ts";
import { getPayToken } from "../token.ts";
import { amend, HEAD, headOf, type TillHead, type TillParts } from "./book.ts";
import { approveTill } from "./merchant.ts";
import { isEnding } from "./rule.ts";
import { catchUp, look } from "./sales.ts";

/** A merchant whose wallet is elsewhere. */
export interface RemoteMerchant {
  readonly address: Address;
  /** Brings the request to `approveTill`, and its signature back. The request is the same each time. */
  approve(request: string): Promise<string>;
}

export interface TillTerms extends HubAccess, Abortable {
  readonly store: PayStore;
  readonly client: Client;
  /** Who gets the money. Its wallet signs once and needs no coins; the till keeps nothing of it but its address. */
  readonly merchant: Client | RemoteMerchant;
  /** What customers read beside the merchant's address; 48 bytes at most. */
  readonly name?: string | undefined;
  /** CON if left out. */
  readonly token?: Address | undefined;
}

/** The store's till, or a new one with a key of its own. */
export async function prepareTill(terms: TillTerms): Promise<TillHead> {
  const { store, client, merchant, name, signal } = terms;
  checkName(name ?? "");
  const owner = "approve" in merchant ? address(merchant.address, "merchant") : signing(merchant).address;
  const token = await getPayToken(client, address(terms.token ?? client.deployment.token, "token"), { signal });
  const { hub, info } = await meetHub(client, terms, token.address);
  const [venue, fresh] = [venueOf(client), randomHex(32)];
  return change(store, [HEAD], (one) => {
    const was = one.get(HEAD);
    const key = was === undefined ? fresh : ofThisFormat(was).key;
    // Until the merchant has approved, nobody else knows the line.
    const kept = (was?.approval ?? was?.best) === undefined ? undefined : was;
    const feeBps = kept?.line.feeBps ?? info.feeBps;
    const till = computeAddress(key) as Address;
    const line: Line = { hub: hub.address, merchant: owner, till, token: token.address, feeBps };
    const id = lineId(venue, line);
    if (kept !== undefined && kept.id !== id) {
      throw payError("PAY_STORE_UNUSABLE", "The store belongs to another merchant, chain, hub or token.");
    }
    const books = kept ?? { shown: 0n, sales: 0, heard: 0, stopped: false, refunding: [] };
    const head = { ...books, format: FORMAT, ...venue, key, hub, token, name: name ?? was?.name ?? "", id, line };
    one.put(HEAD, head);
    return head;
  });
}

/** Has the merchant approve the line and the hub cover it, and waits until the till sees that itself. */
export async function openLine(till: TillParts, { client, merchant, signal }: TillTerms): Promise<void> {
  const { line, chainId, seen } = till.first;
  if (till.first.stopped || isEnding(till.first)) {
    throw payError("PAY_CLOSED", "The POS terminal is closed.", { hint: "Open a new one in another store." });
  }
  if ((seen?.safeCovered ?? 0n) > 0n) return;
  const request = encodeTillRequest({ ...line, chainId });
  const ask = () => ("approve" in merchant ? merchant.approve(request) : approveTill(merchant, request, { signal }));
  const approval = till.first.approval ?? ((await ask()).trim() as Hex);
  if (!/^0x([0-9a-f]{2})+$/i.test(approval)) throw failure("ARGUMENT_INVALID", "The approval is not signed.");
  await amend(till, () => ({ approval }));
  const { hub, key } = till.device;
  await hub.ask("/till/open", { line, publicKey: key.publicKey as Hex, approval }, signal).catch(async (error) => {
    // The hub has no line then, and the store is free for another try.
    if (["PAY_DENIED", "PAY_HUB_REFUSED"].includes(error.code)) await amend(till, () => ({ approval: undefined }));
    throw error;
  });
  while ((await catchUp(till, signal)) === 0n || (await look(till, signal)).seen?.safeCovered === 0n) {
    if ((await headOf(till)).stopped) throw payError("PAY_CLOSED", "The hub stopped the terminal.");
    await sleep(client.pollingMs, signal);
  }
}
