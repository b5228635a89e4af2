import { roughCon } from "@conun/cli-kit/internal";
import { type Address, type Client, sameAddress } from "@conun/sdk";
import {
  buy,
  claimPurchase,
  formatSalePermit,
  getPurchase,
  getSale,
  type Purchase,
  parseSalePermit,
  quote,
  refundPurchase,
  requireHolding,
  revokeSalePermits,
  type Sale,
  signSalePermit,
} from "@conun/sdk/economy";
import type { Asset, SalePermit, SignedPermit } from "@conun/sdk/internal/economy";
import { parseUnits } from "ethers";
import { connect } from "../../connect.ts";
import { cliError } from "../../errors.ts";
import { readNamed, writeNamed } from "../../files.ts";
import type { Context } from "../../globals.ts";
import { conText, pairs, timeText } from "../../output/output.ts";
import { confirmSpending } from "../job/plan/confirm.ts";
import { ownAddress } from "../wallet.ts";
import { act, amountText, dollarText } from "./act.ts";

export interface ShowOptions {
  readonly buyer?: readonly Address[];
  readonly permit?: string;
}

/** `conun sale show`: prices, caps, where the sale stands, what an account bought, and what it may still buy. */
export async function saleShow(context: Context, options: ShowOptions): Promise<void> {
  await using conun = await connect(context, { signer: "optional" });
  const permit = options.permit === undefined ? undefined : (await readPermit(options.permit)).permit;
  const buyer = permit?.buyer ?? options.buyer?.[0] ?? (await ownAddress(context).catch(() => undefined));
  const read = { signal: context.signal };
  const [sale, purchase] = await Promise.all([
    getSale(conun.client, read),
    buyer === undefined ? undefined : getPurchase(conun.client, { buyer, ...read }),
  ]);
  const limitUsd = permit?.limitUsd;
  context.out.result({ ok: true, ...sale, buyer, purchase, limitUsd }, describe(sale, { buyer, purchase, permit }));
}

interface Buyer {
  readonly buyer: Address | undefined;
  readonly purchase: Purchase | undefined;
  readonly permit: SalePermit | undefined;
}

function describe(sale: Sale, { buyer, purchase, permit }: Buyer): string {
  const spent = purchase?.usd ?? 0n;
  return pairs([
    ["status", `${sale.status}, ${timeText(sale.opens)} to ${timeText(sale.closes)}`],
    ...sale.prices.map(
      ({ from, price }, i) =>
        [
          i === 0 ? "price" : "",
          `${dollarText(price)} for 1 CON${i === 0 ? "" : `, for the amount above ${dollarText(from)}`}`,
        ] as const,
    ),
    ["raised", `${dollarText(sale.raised)}; all buyers are refunded below ${dollarText(sale.softCap)}`],
    ["hard cap", dollarText(sale.hardCap)],
    ["sold", `${roughCon(sale.sold)} of ${roughCon(sale.tokens)}`],
    ...sale.regions.map(({ left }, region) => [`region ${region}`, `${roughCon(left, "down")} left now`] as const),
    ["second round", `from ${timeText(sale.secondRound)}, regional quotas no longer apply`],
    ["paid with", sale.assets.map(({ symbol }) => symbol).join(", ")],
    ["claimable", sale.status === "failed" ? undefined : `from ${timeText(sale.claimableFrom)} at the latest`],
    ["terms", sale.terms],
    ...(purchase === undefined || purchase.usd === 0n
      ? []
      : ([
          ["bought", `${conText(purchase.con)} by ${buyer}, for ${dollarText(purchase.usd)}`],
          ["paid", purchase.paid.map(({ asset, amount }) => amountText(asset, amount)).join(", ")],
        ] as const)),
    ["you may spend", permit && describeLimit(permit, spent)],
  ]);
}

function describeLimit({ limitUsd, until }: SalePermit, spent: bigint): string {
  const left = limitUsd > spent ? limitUsd - spent : 0n;
  return `${dollarText(left)} of ${dollarText(limitUsd)}, until ${timeText(until)}`;
}

export interface BuyOptions {
  readonly with: string;
  readonly permit?: string;
  readonly min?: bigint;
}

/** `conun sale buy AMOUNT`: buys CON with an amount of an asset. */
export async function saleBuy(context: Context, text: string, options: BuyOptions): Promise<void> {
  const { dryRun, out, signal } = context;
  await using conun = await connect(context, {
    signer: dryRun && options.permit !== undefined ? "optional" : "required",
  });
  const { client } = conun;
  const sale = await getSale(client, { signal });
  const asset = assetNamed(sale, options.with);
  const amount = amountOf(text, asset);
  const { permit, signature } =
    options.permit === undefined ? await ownPermit(client, sale) : await readPermit(options.permit);
  const { con, usd, taken } = await quote(client, { permit, asset: asset.address, amount, signal });
  await requireHolding(client, { asset: asset.address, account: permit.buyer, amount: taken });
  const rest =
    taken === amount ? "" : `; you keep ${amountText(asset, amount - taken)}: ${await whyLess(client, permit, usd)}`;
  const terms = `${conText(con)} for ${amountText(asset, taken)} (${dollarText(usd)})${rest}`;
  const later = `You can claim the CON from ${timeText(sale.claimableFrom)} at the latest, or a full refund if the sale does not reach ${dollarText(sale.softCap)}.`;
  if (dryRun) {
    const value = { ok: true, dryRun, con, usd, taken, asset, claimableFrom: sale.claimableFrom };
    return out.result(value, `${terms}\n${later}\nnothing was sent (--dry-run)`);
  }
  await confirmSpending(context, `Buy ${terms}? ${later}`);
  // Not less than what was shown, but for one per cent.
  const minCon = options.min ?? (con * 99n) / 100n;
  const bought = await buy(client, { permit, signature, asset: asset.address, amount: taken, minCon, signal });
  out.result(
    { ok: true, con: bought.con, usd: bought.usd, taken: bought.taken, asset, transaction: bought.receipt.hash },
    `bought ${conText(bought.con)} for ${amountText(asset, bought.taken)}\n${later}`,
  );
}

/** Which cap keeps a purchase below the amount that was named. */
async function whyLess(client: Client, { buyer, limitUsd }: SalePermit, usd: bigint): Promise<string> {
  const { usd: spent } = await getPurchase(client, { buyer });
  return spent + usd >= limitUsd
    ? `the permit allows ${dollarText(limitUsd)} in all`
    : "your region's quota is used up";
}

function assetNamed({ assets }: Sale, name: string): Asset {
  const found = assets.filter(
    ({ address, symbol }) => symbol.toLowerCase() === name.toLowerCase() || sameAddress(address, name as Address),
  );
  if (found[0] !== undefined && found.length === 1) return found[0];
  const known = assets.map(({ symbol, address }) => `${symbol} (${address})`).join(", ");
  throw cliError("USAGE", `The sale does not accept "${name}".`, { hint: `It accepts ${known}.` });
}

/** An amount of an asset above zero, as it was typed. */
export function amountOf(text: string, { symbol, decimals }: Asset): bigint {
  try {
    const amount = parseUnits(text, decimals);
    if (amount > 0n) return amount;
  } catch {
    // said below
  }
  throw cliError("USAGE", `"${text}" is not an amount of ${symbol}, which has ${decimals} decimals.`, {
    hint: 'Write it like "1.5", without commas.',
  });
}

/** Whoever runs the sale permits itself: so it is on a local network. */
async function ownPermit(client: Client, sale: Sale): Promise<SignedPermit> {
  const buyer = client.address as Address;
  if (!sameAddress(buyer, sale.signer)) {
    throw cliError("USAGE", "Buying requires a permit.", {
      hint: "Ask the sale's operator for one, and pass its file with --permit.",
    });
  }
  const permit = { buyer, region: 0, limitUsd: sale.hardCap, until: sale.closes, nonce: 1n, terms: sale.terms };
  return { permit, signature: await signSalePermit(client, permit) };
}

const readPermit = async (path: string): Promise<SignedPermit> =>
  parseSalePermit((await readNamed("permit", path)).toString("utf8"));

export interface PermitOptions {
  readonly region: number;
  readonly limit: bigint;
  readonly days: number;
  readonly nonce: number;
  readonly out?: string;
}

/** `conun sale permit BUYER`: permits somebody to buy, with the key that the sale names as its signer. */
export async function salePermit(context: Context, buyer: readonly Address[], options: PermitOptions): Promise<void> {
  await using conun = await connect(context, { signer: "required" });
  const { client } = conun;
  const sale = await getSale(client, { signal: context.signal });
  if (!sameAddress(client.address as Address, sale.signer)) {
    throw cliError("USAGE", `Only ${sale.signer} can issue permits for this sale.`, {
      hint: "Sign with that account.",
    });
  }
  const now = (await client.provider.getBlock("latest"))?.timestamp ?? Math.floor(Date.now() / 1000);
  const permit = {
    buyer: buyer[0] as Address,
    region: options.region,
    limitUsd: options.limit,
    until: now + options.days * 86_400,
    nonce: BigInt(options.nonce),
    terms: sale.terms,
  };
  const signature = await signSalePermit(client, permit);
  const text = formatSalePermit({ permit, signature });
  if (options.out !== undefined) await writeNamed(options.out, `${text}\n`);
  context.out.result({ ok: true, ...JSON.parse(text) }, options.out === undefined ? text : `written to ${options.out}`);
}

/** `conun sale revoke BUYER`: ends a buyer's permits up to a number. */
export function saleRevoke(
  context: Context,
  [buyer]: readonly [Address],
  { nonce }: { readonly nonce: number },
): Promise<void> {
  const would = `permits of ${buyer} with numbers up to ${nonce} would be revoked`;
  return act(context, { would }, async ({ client }) => {
    const { events } = await revokeSalePermits(client, {
      buyer,
      leastNonce: BigInt(nonce + 1),
      signal: context.signal,
    });
    const leastNonce = events.find((event) => event.name === "PermitsRevoked")?.leastNonce;
    return {
      value: { buyer, leastNonce },
      text: `${buyer} can buy only with a permit of --nonce ${leastNonce} or more`,
    };
  });
}

/** `conun sale claim`: sends a buyer its CON, once listing and lock are over. */
export function saleClaim(context: Context, options: { readonly buyer?: readonly Address[] }): Promise<void> {
  const { signal } = context;
  return act(context, { would: "the purchased CON would be sent to its buyer" }, async ({ client }) => {
    const buyer = options.buyer?.[0] ?? (client.address as Address);
    const { events } = await claimPurchase(client, { buyer, signal });
    const con = events.find((event) => event.name === "Claimed")?.con ?? 0n;
    const text = `${buyer} has received ${conText(con)}; run \`conun vote delegate\` to vote with it`;
    return { value: { buyer, con }, text };
  });
}

/** `conun sale refund`: brings back all that the account paid into a sale that failed. */
export function saleRefund(context: Context): Promise<void> {
  const { signal } = context;
  return act(context, { would: "the account would be refunded in full" }, async ({ client }) => {
    const paid = await refundPurchase(client, { signal });
    const text = paid.map(({ asset, amount }) => amountText(asset, amount)).join(", ");
    return { value: { refunded: paid }, text: paid.length === 0 ? "the account paid nothing" : `${text} refunded` };
  });
}
