import { join } from "node:path";
import { setImmediate as nextTurn } from "node:timers/promises";
import { X402_ADDRESSES } from "@conun/contracts";
import type { Address, Client } from "@conun/sdk";
import { DAY_MS } from "@conun/sdk/internal";
import { Conun, type NodeConnectOptions } from "@conun/sdk/node";
import { payError } from "@conun/sdk/pay";
import pTimeout from "p-timeout";
import { folderOf } from "../folder.ts";
import { checkUrl } from "../http/listen.ts";
import { repeat } from "../repeat.ts";
import { Books } from "./books.ts";
import { Cashier } from "./cashier.ts";
import { Claims } from "./claims.ts";
import { openDesk } from "./desk.ts";
import { type GasCosts, getGasCosts } from "./gas.ts";
import { outboxOf } from "./outbox.ts";
import { getTokens, type Stablecoin } from "./tokens.ts";
import { Transfers } from "./transfers.ts";
import type { Held, SellerToken, Sold, Terms } from "./types.ts";

export interface SellerOptions {
  /** The network, and the account that is paid and pays for gas. Nothing else may send with it meanwhile. */
  readonly connection: NodeConnectOptions;
  /** Where the books are, in a folder for each chain and account. Vouchers that are lost with them are lost money. */
  readonly dataDir: string;
  /** Where the public reaches it, if that is a proxy. */
  readonly url?: string | undefined;
  /** What is taken beside CON. */
  readonly stablecoins?: readonly Stablecoin[] | undefined;
  /** Deposits and refunds that are sent in a day beyond those that sales have paid for, a fifth for one payer; 1,000. */
  readonly freeTransactions?: number | undefined;
  /** Hears of what went wrong on the seller's side. What money depends on is tried again. */
  readonly onError?: ((error: unknown) => void) | undefined;
}

/** What a seller has taken, since its books began. */
export interface Takings {
  readonly tokens: readonly { readonly token: SellerToken; readonly sales: number; readonly amount: bigint }[];
  /** Wei of the chain's coin that the account's transactions cost. */
  readonly gas: bigint;
}

/**
 * Sells for x402 payments.
 *
 * @example
 * const held = await seller.hold(request, { prices, subject: "article 7", description: "An article" });
 * if (held instanceof Response) return held;
 * await using _ = held; // gives it back if something throws
 * const text = await write();
 * return new Response(text, { headers: (await held.take()).headers });
 */
export interface Seller {
  /** The account's connection, for whatever else it does. */
  readonly conun: Conun;
  readonly address: Address;
  /** Its public URL without a final slash, if one was given. */
  readonly url: string | undefined;
  /** The stablecoins, and CON last. */
  readonly tokens: readonly SellerToken[];
  /** That of this chain and account, for what else belongs to them. */
  readonly folder: string;
  /**
   * Holds a request's payment; its body is not read.
   *
   * @returns Or the answer to give: 402 with the price, 503, or that to a channel's refund, which x402's clients ask
   * for by GET of any address that has a price.
   */
  hold(request: Request, terms: Terms): Promise<Held | Response>;
  /** The sale that this very payment was taken for, if a request brings it again. */
  soldTo(request: Request, subject: string): Sold | undefined;
  sold(id: string): Sold | undefined;
  gas(): GasCosts;
  takings(): Takings;
  /** Ends what is held by nobody, and claims what is worth its gas. That also happens by itself. */
  collect(): Promise<void>;
  /** Collects, for half a minute at most, and disconnects. End what is held before. */
  stop(): Promise<void>;
}

/** Looks at the chain between two looks for withdrawals. */
const URGENT_LOOKS = 10;
const GAS_MS = 30_000;
const SWEEP_MS = 30_000;
const CLAIM_MS = 600_000;
const STOP_MS = 30_000;
const PRUNE_MS = 3_600_000;
const SALES_KEPT_MS = 90 * DAY_MS;

/** @throws ConunError `PAY_CONTRACTS_MISSING`, `SELLER_BOOKS_UNUSABLE`, `SELLER_TOKEN_UNFIT`, and as `Conun.connect`. */
export async function startSeller(options: SellerOptions): Promise<Seller> {
  const { connection, stablecoins = [], freeTransactions = 1000 } = options;
  checkUrl("url", options.url);
  const url = options.url?.replace(/\/+$/, "");
  await using parts = new AsyncDisposableStack();
  const folder = join(options.dataDir, await placeOf(connection));
  const books = new Books(join(folder, "seller.sqlite"));
  parts.defer(() => books.database.close());
  const conun = parts.use(await Conun.connect({ ...connection, tx: { ...connection.tx, store: outboxOf(books) } }));
  const { client } = conun;
  const tokens = await getTokens(client, stablecoins);
  const stopping = new AbortController();
  const { signal } = stopping;
  const onError = (error: unknown): void => void (error === signal.reason || options.onError?.(error));
  const desk = await openDesk({ client, url, tokens, books, onError }, freeTransactions);
  const transfers = new Transfers(desk);
  const cashier = new Cashier(desk, transfers);
  const claims = new Claims(desk, await client.provider.getBlockNumber());

  let claiming: Promise<void> = Promise.resolve();
  const inTurn = (claim: () => Promise<void>): Promise<void> => {
    claiming = claiming.then(claim, claim);
    return claiming;
  };
  const collect = async (): Promise<void> => {
    await Promise.all([transfers.sweep(), transfers.idle(), inTurn(() => claims.all())]);
  };
  const upkeep = { signal, onError };
  repeat(URGENT_LOOKS * client.pollingMs, () => inTurn(() => claims.urgent(signal)), upkeep);
  repeat(CLAIM_MS, () => inTurn(() => claims.all()), upkeep);
  repeat(SWEEP_MS, () => transfers.sweep(), upkeep);
  const prune = async (): Promise<void> => {
    while (books.dropOldSales(SALES_KEPT_MS)) await nextTurn(undefined, { signal });
  };
  repeat(PRUNE_MS, prune, upkeep);
  repeat(GAS_MS, async () => void Object.assign(desk.offers, { gas: await getGasCosts(client) }), upkeep);
  parts.defer(async () => {
    stopping.abort();
    await pTimeout(collect().catch(onError), { milliseconds: STOP_MS, message: false });
  });

  const running = parts.move();
  return {
    conun,
    address: desk.address,
    url,
    tokens,
    folder,
    hold: (request, terms) => cashier.hold(request, terms),
    soldTo: (request, subject) => cashier.soldTo(request, subject),
    sold: (id) => books.sale(id),
    gas: () => desk.offers.gas,
    takings: () => ({
      tokens: tokens.map((token) => {
        const { count: sales, amount } = books.total(token.address);
        return { token, sales, amount };
      }),
      gas: books.total("gas").amount,
    }),
    collect,
    stop: () => running.disposeAsync(),
  };
}

/** The books have to be open before the connection that sends is made. */
async function placeOf(connection: NodeConnectOptions): Promise<string> {
  await using conun = await Conun.connect(connection);
  const { client } = conun;
  await requireContracts(client);
  return await folderOf(client);
}

async function requireContracts({ provider, chainId }: Client): Promise<void> {
  const { channels, escrow, permit2, exactProxy, multicall } = X402_ADDRESSES;
  for (const at of [channels, escrow, permit2, exactProxy, multicall]) {
    if ((await provider.getCode(at)) !== "0x") continue;
    throw payError("PAY_CONTRACTS_MISSING", `Chain ${chainId} lacks x402's contract at ${at}.`);
  }
}
