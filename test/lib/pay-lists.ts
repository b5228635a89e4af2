import type { Address, Client } from "@conun/sdk";
import type { ListPayment } from "@conun/sdk/internal/pay";
import { PayLists } from "@conun/sdk/pay";
import { createStorageService, type StorageService } from "@conun/storage-node";
import { dataSlice, id } from "ethers";
import { openPayChain, type PayChain } from "./pay-chain.ts";

/** A chain for payments, with a storage service for the rows of lists. */
export interface ListStage extends PayChain {
  readonly storage: StorageService;
  listsOf(client: Client): PayLists;
  /** Has the storage drop something. */
  forget(cid: string): Promise<void>;
}

/** @param maxSeconds The longest that the storage keeps anything. */
export async function openListStage(maxSeconds?: number): Promise<ListStage> {
  await using all = new AsyncDisposableStack();
  const chain = await openPayChain();
  all.defer(() => chain.close());
  const storage = createStorageService({ dataDir: null, retention: { unpinnedSeconds: -1, maxSeconds } });
  await storage.start();
  all.defer(() => storage.stop());
  const kept = all.move();
  const listsOf = (client: Client) => new PayLists(client, { storage: storage.url });
  const forget = async (cid: string) => {
    await storage.storage.unpin(cid);
    await storage.collect();
  };
  return { ...chain, storage, listsOf, forget, close: () => kept.disposeAsync() };
}

/** An address in lower case that has a name, and no key. */
export const somebody = (name: string | number): Address => dataSlice(id(`${name}`), 12) as Address;

/** Payments to so many of them, of 1, 2, 3 ... times an amount. */
export const paymentsTo = (group: string, rows: number, unit = 1n): ListPayment[] =>
  Array.from({ length: rows }, (_, i) => ({ to: somebody(`${group} ${i}`), amount: BigInt(i + 1) * unit }));
