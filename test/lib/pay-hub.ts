import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Hub, type HubOptions, startHub } from "@conun/pay-node";
import type { HubEvent } from "@conun/pay-node/internal";
import { type Address, CON } from "@conun/sdk";
import type { PayStore } from "@conun/sdk/internal/pay";
import { MemoryPayStore, type NewPurseOptions, type NewTillOptions, Purse, Till, tokenContract } from "@conun/sdk/pay";
import { openPayChain, type PayChain } from "./pay-chain.ts";

export type Account = Awaited<ReturnType<PayChain["account"]>>;

/** One of the chain's stablecoin. */
export const DOLLAR = 1_000_000n;

/** A device's way to the hub, wherever that listens now. While `isDown`, nothing gets through. */
export interface Wire {
  isDown: boolean;
  readonly fetch: typeof fetch;
}

/** An account without coins, and its device. */
interface Party extends Account {
  readonly store: PayStore;
  readonly wire: Wire;
}

/** A hub that takes CON and the stablecoin, with a million of each. */
export interface PayHub {
  readonly chain: PayChain;
  /** The one that runs, or ran last. */
  readonly hub: Hub;
  readonly owner: Account;
  readonly folder: string;
  readonly events: readonly HubEvent[];
  /** Stops the hub if it runs, and starts it on its folder, at another port. */
  restart(options?: Partial<HubOptions>): Promise<Hub>;
  wire(): Wire;
  /** With `deposit` in its purse, 100 tokens unless told, and as many again in its wallet, at least 100. */
  customer(options?: Partial<NewPurseOptions> & { deposit?: bigint }): Promise<Party & { readonly purse: Purse }>;
  /** With a till that is open, and no money. */
  merchant(options?: Partial<NewTillOptions>): Promise<Party & { readonly till: Till }>;
  /** What an account holds on the chain; of CON unless told. */
  balance(account: Address, token?: Address): Promise<bigint>;
  close(): Promise<void>;
}

/** @param given A chain that outlives the hub; else it has one of its own. */
export async function openPayHub(options: Partial<HubOptions> = {}, given?: PayChain): Promise<PayHub> {
  await using all = new AsyncDisposableStack();
  const chain = given ?? all.adopt(await openPayChain(), (own) => own.close());
  const folder = mkdtempSync(join(tmpdir(), "conun-hub-"));
  all.defer(() => rmSync(folder, { recursive: true, force: true }));
  const owner = await chain.account({ con: 1_000_000n * CON, dollars: 1_000_000n * DOLLAR, coins: 100n * CON });
  const events: HubEvent[] = [];
  const tokens = [{ address: chain.deployment.token }, { address: chain.dollar }];
  const onEvent = (event: HubEvent) => void events.push(event);
  const usual = { client: owner.client, folder, tokens, open: true, onEvent };
  let hub = await startHub({ ...usual, ...options });
  all.defer(() => hub.stop());

  const wire = (): Wire => {
    const made: Wire = {
      isDown: false,
      fetch: async (url, init) => {
        if (made.isDown) throw new TypeError("The wire is down.");
        const response = await fetch(hub.url + new URL(String(url)).pathname, init);
        if (made.isDown) throw new TypeError("The wire is down.");
        return response;
      },
    };
    return made;
  };
  const party = (account: Account, store: PayStore = new MemoryPayStore()): Party => ({
    ...account,
    store,
    wire: wire(),
  });
  const reach = ({ client, store, wire }: Party) => ({ client, store, hub: hub.url, fetch: wire.fetch });

  const kept = all.move();
  return {
    ...{ chain, owner, folder, events, wire },
    get hub() {
      return hub;
    },
    async restart(changed = {}) {
      await hub.stop();
      hub = await startHub({ ...usual, ...options, ...changed });
      return hub;
    },
    async customer({ deposit, ...more } = {}) {
      const isDollar = more.token === chain.dollar;
      const usual = 100n * (isDollar ? DOLLAR : CON);
      const amount = deposit ?? usual;
      const means = amount + (amount > usual ? amount : usual);
      const customer = party(await chain.account(isDollar ? { dollars: means } : { con: means }), more.store);
      const purse = await Purse.open({ ...reach(customer), ...more });
      if (amount > 0n) await purse.deposit(customer.client, amount);
      return { ...customer, purse };
    },
    async merchant(more = {}) {
      const merchant = party(await chain.account(), more.store);
      const till = await Till.open({ ...reach(merchant), merchant: merchant.client, name: "Café", ...more });
      return { ...merchant, till };
    },
    balance: async (account, token = chain.deployment.token) =>
      (await tokenContract(owner.client, token).read("balanceOf", [account]))[0],
    close: () => kept.disposeAsync(),
  };
}
