import { getCreateAddress, id, Wallet } from "ethers";
import { type Address, NOBODY, ZERO_HASH } from "../../../sdk/src/protocol/primitives.ts";
import { type Channel, type Line, Papers, type Terms } from "../../lib/pay-papers.ts";
import { CHAIN_ID, GENESIS } from "../chain/evm.ts";
import { DEPLOYER } from "../world/accounts.ts";
import type { Cast } from "../world/cast.ts";
import { DAY } from "../world/prices.ts";
import type { PayScene } from "./scene.ts";

/** The customer's wallet and phone, the merchant's account and till, a seller on the web, the hub, and anybody. */
export const PEOPLE = ["customer", "phone", "merchant", "till", "seller", "hub", "ann", "bob"] as const;
export type Person = (typeof PEOPLE)[number];

const eachHas = <T>(one: (name: Person) => T) =>
  Object.fromEntries(PEOPLE.map((name) => [name, one(name)])) as Readonly<Record<Person, T>>;
export const KEYS = eachHas((name) => new Wallet(id(`The ${name} of a search.`)));
export const AT = eachHas((name) => KEYS[name].address.toLowerCase() as Address);

export const DOLLAR = getCreateAddress({ from: DEPLOYER, nonce: 0 }).toLowerCase() as Address;
export const papers = new Papers(CHAIN_ID, DOLLAR);

/** Units of a dollar; what everybody has; what is in each purse, line and held payment at the beginning. */
export const USD = 10n ** 6n;
export const POCKET = 1_000n * USD;
export const FILLING = 100n * USD;

const FEE_BPS = 100;
export const lessFee = (amount: bigint): bigint => amount - (amount * BigInt(FEE_BPS)) / 10_000n;

export const purseOf = (payer: Address, payerAuthorizer = payer, hub = AT.hub): Channel => ({
  ...{ payer, payerAuthorizer, receiver: hub, receiverAuthorizer: hub },
  ...{ token: DOLLAR, withdrawDelay: 30 * DAY, salt: ZERO_HASH },
});
export const lineOf = (merchant: Address, till = merchant, hub = AT.hub): Line => ({
  ...{ hub, merchant, till, token: DOLLAR, feeBps: FEE_BPS },
});
export const termsOf = (operator: Address, payer: Address): Terms => ({
  ...{ operator, payer, receiver: operator, token: DOLLAR, maxAmount: FILLING },
  ...{
    preApprovalExpiry: GENESIS + 20 * DAY,
    authorizationExpiry: GENESIS + 40 * DAY,
    refundExpiry: GENESIS + 80 * DAY,
  },
  ...{ minFeeBps: 0, maxFeeBps: 1_000, feeReceiver: NOBODY, salt: 0n },
});

/** The honest customer's purse, the honest till's line, and a payment that the seller holds and never captures. */
export const PURSE = purseOf(AT.customer, AT.phone);
export const SHOP = lineOf(AT.merchant, AT.till);
export const HELD = termsOf(AT.seller, AT.customer);
/** All that the hub has covered at the beginning. */
export const LINES = [SHOP, lineOf(AT.ann), lineOf(AT.bob)];

export interface PayCast extends Pick<Cast, "setting" | "coalition"> {
  readonly scene: PayScene;
}
