import { randomBytes } from "node:crypto";
import { join } from "node:path";
import type { Address, Hex } from "@conun/sdk";
import { openPayStore } from "@conun/sdk/node";
import { type PayToken, Till, ticketKeyOf } from "@conun/sdk/pay";
import pTimeout from "p-timeout";
import { payNodeError } from "../errors.ts";
import { checkUrl, type ListenOptions, listen } from "../http/listen.ts";
import { repeat } from "../repeat.ts";
import { type SellerOptions, startSeller } from "../seller/seller.ts";
import { type Catalogue, checkCatalogue, itemsOf, showable } from "./catalogue.ts";
import { Checkout } from "./checkout.ts";
import { Counter } from "./counter.ts";
import { openOffice } from "./office.ts";
import { OrderDesk, type Orders } from "./orders.ts";
import type { ShopParts } from "./parts.ts";
import { Purchases } from "./purchases.ts";
import { routesOf } from "./routes.ts";
import { Stock } from "./stock.ts";
import { dropUnpaidOrders } from "./till-orders.ts";

export interface ShopOptions extends Pick<SellerOptions, "connection" | "dataDir" | "url" | "onError">, ListenOptions {
  readonly catalogue: Catalogue;
  /** Where its files are. Nothing outside of it is served. */
  readonly folder: string;
  /** Lets people pay with a purse: the addresses of a hub and of the web app, and the seconds that they have; 300. */
  readonly purses?: { readonly hub: string; readonly app: string; readonly seconds?: number | undefined } | undefined;
  /** A file by which {@link reachShop} finds it as long as it runs. */
  readonly office?: string | undefined;
  /** Ends the wait for the hub at the first start. */
  readonly signal?: AbortSignal | undefined;
}

/** A shop that runs. */
export interface Shop {
  /** Where it listens. */
  readonly url: string;
  readonly address: Address;
  readonly token: PayToken;
  /** The public key that doors check its tickets with. */
  readonly ticketKey: Hex;
  /** Of all that it sells, by their ids. */
  readonly links: Readonly<Record<string, string>>;
  readonly orders: Orders;
  /** Ends the payments that are on their way, and collects. */
  stop(): Promise<void>;
}

const LAPSE_MS = 2000;
const SWEEP_MS = 60_000;
const SYNC_MS = 600_000;
const STOP_MS = 30_000;
/** How long an order that nobody paid is kept, and how many of them. */
const LAPSED = { seconds: 86_400, kept: 50_000 } as const;

/**
 * Sells files, tickets and goods to x402's clients and to people with a purse.
 *
 * @example
 * const catalogue = { name: "Owl", tickets: [{ id: "gig", title: "Concert", price: "2", seats: 80 }] };
 * const shop = await startShop({ connection, dataDir, folder: ".", catalogue });
 * console.log(shop.links.gig);
 * @throws ConunError `SHOP_FILE_INVALID`, `SELLER_BOOKS_UNUSABLE`, `PAY_PORT_UNUSABLE`, and as `Till.open`.
 */
export async function startShop(options: ShopOptions): Promise<Shop> {
  const { connection, dataDir, folder, purses } = options;
  checkUrl("app", purses?.app);
  const catalogue = await checkCatalogue(options.catalogue, folder);
  const stopping = new AbortController();
  const { signal } = stopping;
  const onError = (error: unknown): void => void (signal.aborted || options.onError?.(error));

  await using parts = new AsyncDisposableStack();
  const stablecoins = catalogue.token === undefined ? [] : [{ address: catalogue.token, perCon: catalogue.per_con }];
  const seller = await startSeller({ connection, dataDir, stablecoins, url: options.url, onError: options.onError });
  parts.defer(() => seller.stop());
  const taken = seller.tokens[0] as PayToken;
  const token = { ...taken, symbol: showable(taken.symbol) };
  const purchases = parts.use(new Purchases(join(seller.folder, "shop.sqlite")));
  if (purchases.isEmpty()) purchases.set("token", token.address);
  if (purchases.setting("token", token.address) !== token.address) {
    throw payNodeError("SHOP_FILE_INVALID", "This account's shop has sold for another token: take another account.");
  }
  const shop: ShopParts = {
    name: catalogue.name,
    seller,
    token,
    purchases,
    stock: new Stock(itemsOf(catalogue, token), purchases, folder),
    ticketSecret: purchases.setting("ticket key", `0x${randomBytes(32).toString("hex")}`) as Hex,
    url: seller.url,
    signal,
    onError,
  };

  const tillPath = join(seller.folder, `till-${token.address}.sqlite`);
  const seconds = purses?.seconds ?? 300;
  let till: Till | undefined;
  if (purses !== undefined) {
    const { client } = seller.conun;
    const store = parts.use(await openPayStore(tillPath));
    const access = { store, client, hub: purses.hub };
    const terms = { merchant: client, name: shop.name, token: token.address, signal: options.signal };
    till = (await Till.load(access)) ?? (await Till.open({ ...access, ...terms }));
  }
  const [counter, orders] = [new Counter(shop), new OrderDesk(shop, till)];
  const onOwed = (): void => void orders.sweep().catch(onError);
  const checkout = till && purses && new Checkout(shop, till, { app: purses.app, seconds, onOwed });
  const { url } = parts.adopt(await listen(routesOf(shop, counter, checkout), options), (one) => one.close());
  if (options.office !== undefined) parts.use(await openOffice({ orders, token }, options.office));
  parts.defer(async () => {
    stopping.abort();
    await pTimeout(Promise.all([counter.idle(), orders.idle()]), { milliseconds: STOP_MS, message: false });
  });

  const upkeep = { signal, onError };
  repeat(SWEEP_MS, () => orders.sweep(), upkeep);
  repeat(SWEEP_MS, async () => purchases.dropLapsed(Date.now() / 1000 - LAPSED.seconds, LAPSED.kept), upkeep);
  if (checkout === undefined) {
    for (const one of purchases.in("waiting")) purchases.change(one, { state: "lapsed", takes: 0, link: undefined });
  } else {
    repeat(LAPSE_MS, () => checkout.follow(), upkeep);
    repeat(LAPSE_MS, () => checkout.lapse(), upkeep);
    const sync = async (): Promise<void> => {
      const before = Date.now() - (seconds + LAPSED.seconds) * 1000;
      await till?.sync({ signal });
      signal.throwIfAborted();
      dropUnpaidOrders(tillPath, before);
    };
    repeat(SYNC_MS, sync, upkeep);
  }
  const running = parts.move();
  return {
    url,
    address: seller.address,
    token,
    ticketKey: ticketKeyOf(shop.ticketSecret),
    links: Object.fromEntries([...shop.stock.items.keys()].map((id) => [id, `${shop.url ?? url}/buy/${id}`])),
    orders,
    stop: () => running.disposeAsync(),
  };
}
