import { requireEvent } from "../client/actions/event.ts";
import { contractAddress } from "../client/address.ts";
import type { Client } from "../client/client.ts";
import { type ReadOptions, readContract } from "../client/read.ts";
import { signing, type WriteOptions, type Written, writeContract } from "../client/write.ts";
import type { SaleStatus } from "../protocol/economy.ts";
import type { Address, Hex } from "../protocol/primitives.ts";
import { type Asset, allow, COIN, getAsset, requireHolding } from "./assets.ts";
import type { SalePermit, SignedPermit } from "./permit.ts";

/** A sale of CON. Dollars have 18 decimals, as CON has; times are unix seconds. */
export interface Sale {
  readonly status: SaleStatus;
  readonly opens: number;
  /** From when on all that is left is open to every region. */
  readonly secondRound: number;
  readonly closes: number;
  /** Dollars without which everybody is paid back, and those that are taken at most. */
  readonly softCap: bigint;
  readonly hardCap: bigint;
  /** Dollars that came in. */
  readonly raised: bigint;
  /** Wei of CON for sale, and those that were sold. */
  readonly tokens: bigint;
  readonly sold: bigint;
  /** Those that nobody bought, until they go on to research. */
  readonly unsold: bigint;
  /** Dollars for one CON, from which sum of a buyer on. */
  readonly prices: readonly { readonly from: bigint; readonly price: bigint }[];
  /** What each region can still buy now, in wei of CON, by its number. */
  readonly regions: readonly { readonly allocation: bigint; readonly left: bigint }[];
  /** What is taken in payment. */
  readonly assets: readonly Asset[];
  /** When CON is listed, at the latest. After a failed sale it is the next one's; without that, beyond all dates. */
  readonly listing: number;
  /** When buyers can have their CON, at the latest. */
  readonly claimableFrom: number;
  /** Digest of the terms of sale. */
  readonly terms: Hex;
  /** Whose signature permits purchases. */
  readonly signer: Address;
}

/**
 * The sale: prices, caps, where it stands.
 * @throws ConunError `DEPLOYMENT_UNKNOWN` where there is no sale.
 * @example const { status, raised, softCap } = await getSale(client);
 */
export async function getSale(client: Client, options: ReadOptions = {}): Promise<Sale> {
  const read = <N extends "status" | "plan" | "sums" | "listing" | "allocations" | "assets" | "signer">(name: N) =>
    readContract(client, "sale", name, [], options);
  const [status, plan, sums, listing, allocations, addresses, signer] = await Promise.all([
    read("status"),
    read("plan"),
    read("sums"),
    read("listing"),
    read("allocations"),
    read("assets"),
    read("signer"),
  ]);
  const [assets, left] = await Promise.all([
    Promise.all(addresses.map((address) => getAsset(client, { address, ...options }))),
    Promise.all(allocations.map((_, region) => readContract(client, "sale", "leftFor", { region }, options))),
  ]);
  const { first, above, second, farAbove, third } = plan.prices;
  return {
    status,
    opens: Number(plan.opens),
    secondRound: Number(plan.secondRound),
    closes: Number(plan.closes),
    softCap: plan.softCap,
    hardCap: plan.hardCap,
    raised: sums.usd,
    tokens: plan.tokens,
    sold: sums.con,
    unsold: sums.unsoldReleased ? 0n : plan.tokens - sums.con,
    prices: [
      { from: 0n, price: first },
      { from: above, price: second },
      { from: farAbove, price: third },
    ],
    regions: allocations.map((allocation, region) => ({ allocation, left: left[region] as bigint })),
    assets,
    listing: Number(listing),
    claimableFrom: Number(listing) + plan.lock,
    terms: plan.terms,
    signer,
  };
}

/** What a buyer has, and what it paid. */
export interface Purchase {
  /** Wei of CON that it can claim after listing and lock. */
  readonly con: bigint;
  /** Dollars that it spent. */
  readonly usd: bigint;
  /** What it paid: all of it comes back if the sale fails. */
  readonly paid: readonly { readonly asset: Asset; readonly amount: bigint }[];
}

/**
 * What an account bought.
 * @example const { con, paid } = await getPurchase(client, { buyer });
 */
export async function getPurchase(
  client: Client,
  { buyer, ...options }: ReadOptions & { readonly buyer: Address },
): Promise<Purchase> {
  const [{ con, usd }, addresses] = await Promise.all([
    readContract(client, "sale", "purchaseOf", { buyer }, options),
    readContract(client, "sale", "assets", {}, options),
  ]);
  const amounts = await Promise.all(
    addresses.map((asset) => readContract(client, "sale", "paidBy", { buyer, asset }, options)),
  );
  const paid = addresses.flatMap((address, i) =>
    amounts[i] === 0n ? [] : [{ address, amount: amounts[i] as bigint }],
  );
  const assets = await Promise.all(paid.map(({ address }) => getAsset(client, { address, ...options })));
  return { con, usd, paid: paid.map(({ amount }, i) => ({ asset: assets[i] as Asset, amount })) };
}

/** What an amount buys. */
export interface Quote {
  /** Wei of CON. */
  readonly con: bigint;
  /** Dollars that they cost. */
  readonly usd: bigint;
  /** What is taken of the amount: less than all of it near a cap. */
  readonly taken: bigint;
}

/**
 * What an amount would buy now.
 * @throws ConunError ContractError `AssetUnknown`, `LimitReached`, `RegionSoldOut`, `PriceUnavailable`.
 * @example const { con } = await quote(client, { permit, asset: COIN, amount: parseEther("1") });
 */
export function quote(
  client: Client,
  {
    permit: { buyer, region, limitUsd },
    asset,
    amount,
    ...options
  }: ReadOptions & {
    readonly permit: Pick<SalePermit, "buyer" | "region" | "limitUsd">;
    readonly asset: Address;
    readonly amount: bigint;
  },
): Promise<Quote> {
  return readContract(client, "sale", "quote", { buyer, region, limitUsd, asset, amount }, options);
}

/**
 * Wei of CON that have to come out at least where a quote named so many: prices move until somebody has bought.
 * @example await buy(client, { permit, signature, asset, amount, minCon: leastCon(con) });
 */
export const leastCon = (quoted: bigint): bigint => (quoted * 99n) / 100n;

/** What {@link buy} takes. */
export interface BuyParameters extends WriteOptions, SignedPermit {
  /** `COIN` for the chain's own coin. */
  readonly asset: Address;
  readonly amount: bigint;
  /**
   * Wei of CON for the whole amount below which nothing is bought, less where less is taken; 99 % of what a quote says if
   * left out.
   */
  readonly minCon?: bigint;
}

/**
 * Buys CON for the client's account; the sale is allowed to take the amount first, where it has to be.
 * @returns What was bought: near a cap less is taken, and the rest stays with the buyer.
 * @throws ConunError `BALANCE_TOO_LOW`; ContractError `SaleNotOpen`, `PermitInvalid`, `LimitReached`, `RegionSoldOut`,
 * `PriceMoved`, `PriceUnavailable`, `SaleNotFunded`.
 * @example const { con } = await buy(client, { permit, signature, asset: COIN, amount: parseEther("1") });
 */
export async function buy(client: Client, parameters: BuyParameters): Promise<Written<"sale"> & Quote> {
  const { permit, signature, asset, amount, signal } = parameters;
  const asked = { permit, asset, amount, ...(signal === undefined ? {} : { signal }) };
  // What would come back is not sent, and need not be there.
  const { con: quoted, taken } = await quote(client, asked);
  const minCon = parameters.minCon === undefined ? leastCon(quoted) : (parameters.minCon * taken) / amount;
  await requireHolding(client, { asset, account: permit.buyer, amount: taken });
  await allow(client, { asset, spender: contractAddress(client, "sale"), amount: taken }, parameters);
  const given = { permit, signature, asset, amount: taken, minCon };
  const written = await writeContract(client, "sale", "buy", given, parameters, asset === COIN ? taken : undefined);
  const { con, usd, paid } = requireEvent(written.events, "Bought");
  return { ...written, con, usd, taken: paid };
}

/**
 * Sends a buyer its CON, after listing and lock; anyone may call for any buyer. From then on it votes only if the buyer
 * has delegated.
 * @throws ConunError ContractError `SaleNotOver`, `NotAvailableBefore`, `NothingLeft`, `VoteAhead`.
 */
export function claimPurchase(
  client: Client,
  parameters: WriteOptions & { readonly buyer?: Address | undefined } = {},
): Promise<Written<"sale">> {
  const { buyer = signing(client).address } = parameters;
  return writeContract(client, "sale", "claim", { buyer }, parameters);
}

/**
 * Has the client's account paid back what it paid into a sale that failed, in one transaction for each asset.
 * `to` receives it; the account itself if left out.
 * @returns What came back.
 * @throws ConunError ContractError `SaleNotOver` if the sale did not fail; what an asset's own contract refuses, once all
 * others came back.
 */
export async function refundPurchase(
  client: Client,
  parameters: WriteOptions & { readonly to?: Address | undefined } = {},
): Promise<Purchase["paid"]> {
  const { address: buyer } = signing(client);
  const { paid } = await getPurchase(client, { buyer });
  const refusals: unknown[] = [];
  for (const { asset } of paid) {
    const args = { asset: asset.address, to: parameters.to ?? buyer };
    await writeContract(client, "sale", "refund", args, parameters).catch((error) => refusals.push(error));
  }
  if (refusals.length > 0) throw refusals[0];
  return paid;
}

/**
 * Sends what a sale raised in an asset to the treasury, if it succeeded; anyone may call.
 * @throws ConunError ContractError `SaleNotOver`.
 */
export function collectProceeds(
  client: Client,
  parameters: WriteOptions & { readonly asset: Address },
): Promise<Written<"sale">> {
  return writeContract(client, "sale", "collect", parameters, parameters);
}

/**
 * Sends what was not sold to research, or to the treasury if the sale failed; anyone may call, once.
 * @throws ConunError ContractError `SaleNotOver`, `NothingLeft`.
 */
export function releaseUnsold(client: Client, options: WriteOptions = {}): Promise<Written<"sale">> {
  return writeContract(client, "sale", "releaseUnsold", {}, options);
}
