// One chain for a file's tests, and for each test a new hub, with customers and shops as it asks for them.
import { equal } from "node:assert/strict";
import { cpSync } from "node:fs";
import { join } from "node:path";
import { type Address, type Client, CON, con } from "@conun/sdk";
import { openPayStore } from "@conun/sdk/node";
import { HubAccount, type Order, Purse, type Sale, Till } from "@conun/sdk/pay";
import { readChannel, venueOf } from "../../../sdk/src/pay/chain.ts";
import { openPayChain, type PayChain } from "../../../test/lib/pay-chain.ts";
import { openPayHub, type PayHub } from "../../../test/lib/pay-hub.ts";
import { until } from "../../../test/lib/until.ts";
import { forgeGuarantee } from "./forge.ts";

/** What a hub puts behind a new till. */
export const COVER = con("100");

/** What a merchant has of so many CON: a hub keeps half a percent. */
export const net = (amount: string): bigint => (con(amount) * 995n) / 1000n;

interface Shop {
  readonly merchant: Address;
  readonly wallet: Client;
  readonly till: Till;
  /** The same till with another way to the hub. */
  through(way: typeof fetch): Promise<Till>;
  /** The same till with neither hub nor chain. */
  offline(): Promise<Till>;
}

const away = () => Promise.reject(new Error("There is no connection."));

class Scene {
  chain!: PayChain;
  /** Has coins, and no part in anything. */
  stranger!: Client;
  #town!: PayHub;
  readonly #confirmations: number;
  readonly #now = (): number => Date.now() + this.#aheadMs;
  #aheadMs = 0;
  #files = 0;
  #ofTest = new AsyncDisposableStack();

  constructor(confirmations: number) {
    this.#confirmations = confirmations;
  }

  get hub() {
    return this.#town.hub;
  }

  /** The hub's account, for what its owner does past the program. */
  get owner() {
    return this.#town.owner;
  }

  async begin(): Promise<void> {
    this.#aheadMs = 0;
    this.#ofTest = new AsyncDisposableStack();
    const town = await openPayHub({ now: this.#now, confirmations: this.#confirmations }, this.chain);
    this.#town = this.#ofTest.adopt(town, () => town.close());
  }

  end(): Promise<void> {
    return this.#ofTest.disposeAsync();
  }

  async restartHub(): Promise<void> {
    await this.#town.restart();
  }

  /** Copies the hub's journal. @returns What puts that copy back. */
  async backUp(): Promise<() => Promise<void>> {
    const [journal, copy] = [join(this.#town.folder, "hub.sqlite"), this.#newPath()];
    const replace = async (from: string, to: string): Promise<void> => {
      await this.hub.stop();
      cpSync(from, to);
      await this.restartHub();
    };
    await replace(journal, copy);
    return () => replace(copy, journal);
  }

  accountOf(wallet: Client): Promise<HubAccount> {
    return HubAccount.open(wallet, { hub: this.hub.url });
  }

  /** A wallet with so many CON and with coins, and its empty purse. */
  async visitor(means: string) {
    const { address, client: wallet } = await this.chain.account({ con: con(means), coins: CON });
    const device = { hub: this.hub.url, fetch: this.#town.wire().fetch, now: this.#now };
    const path = this.#newPath();
    const purse = await Purse.open({ ...device, store: await this.#open(path), client: wallet });
    /** The purse on another phone, from a backup that is made now. */
    const copy = async (): Promise<Purse> => {
      const other = this.#newPath();
      cpSync(path, other);
      return (await Purse.load({ ...device, store: await this.#open(other) })) as Purse;
    };
    return { address, wallet, purse, copy };
  }

  /** The same with all its CON in the purse. */
  async customer(means: string) {
    const customer = await this.visitor(means);
    await this.whileMining(customer.purse.deposit(customer.wallet, con(means)));
    return customer;
  }

  async shop(): Promise<Shop> {
    const options = { now: this.#now, confirmations: this.#confirmations };
    const { address: merchant, client, till, store } = await this.whileMining(this.#town.merchant(options));
    const offline = async () => (await Till.load({ ...options, store, client: away, fetch: away })) as Till;
    const through = async (way: typeof fetch) => (await Till.load({ ...options, store, client, fetch: way })) as Till;
    return { merchant, wallet: client, till, through, offline };
  }

  /** The phone pays, and shows the till its guarantee. */
  async buy(purse: Purse, till: Till, amount: string): Promise<Sale> {
    const order = await till.order({ amount: con(amount) });
    return till.take((await purse.pay(order)).guarantee ?? "", { order });
  }

  /** A guarantee on a till's line that the hub's key signs, though nobody has paid. */
  forge(till: Till, order: Order, total: bigint): string {
    return forgeGuarantee(this.owner.wallet, venueOf(this.stranger), till.id, order, total);
  }

  /** On the chain and on every clock. */
  async pass(days: number): Promise<void> {
    this.#aheadMs += days * 86_400_000;
    await this.chain.node.request("evm_increaseTime", days * 86_400);
    await this.chain.node.request("evm_mine");
  }

  /** Makes blocks while something waits for depth. */
  async whileMining<T>(waiting: Promise<T>): Promise<T> {
    let isOver = this.#confirmations === 0;
    const ended = (): void => {
      isOver = true;
    };
    waiting.then(ended, ended);
    await until("what waits for blocks", async () => isOver || void (await this.chain.node.request("evm_mine")));
    return waiting;
  }

  balanceOf(address: Address): Promise<bigint> {
    return this.#town.balance(address);
  }

  /** Waits until the hub has claimed so much of a purse. */
  async claimed({ id }: Purse, amount: bigint): Promise<void> {
    await until("the claim", async () => (await readChannel(this.stranger, id)).claimed === amount, { seconds: 60 });
  }

  /** The till has called so much paid, and the merchant has it on the chain. */
  async expectPaid({ merchant, till }: Shop, amount: bigint): Promise<void> {
    equal((await till.status()).total, amount);
    equal(await this.balanceOf(merchant), amount);
  }

  #newPath(): string {
    return join(this.#town.folder, `file-${this.#files++}`);
  }

  async #open(path: string) {
    return this.#ofTest.use(await openPayStore(path));
  }
}

/** @param confirmations Blocks on top of what hub and tills believe. */
export function useScene(confirmations = 0): Scene {
  const scene = new Scene(confirmations);
  before(async () => {
    scene.chain = await openPayChain();
    scene.stranger = (await scene.chain.account({ coins: CON })).client;
  });
  beforeEach(() => scene.begin());
  afterEach(() => scene.end());
  after(() => scene.chain?.close());
  return scene;
}
