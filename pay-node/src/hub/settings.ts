import { type Address, address, type Client, failure } from "@conun/sdk";
import { max } from "@conun/sdk/internal";
import { checkConfirmations, MOST_AMOUNT } from "@conun/sdk/internal/pay";
import { getPayToken } from "@conun/sdk/pay";
import type { Hono } from "hono";
import type { ListenOptions } from "../http/listen.ts";

/** A token that a hub takes, and what it risks in it. Amounts are in its smallest units. */
export interface HubToken {
  readonly address: Address;
  /** What a new till can take before the hub adds more; 100 tokens. */
  readonly cover?: bigint | undefined;
  /** What that grows to for a till that takes much; ten times `cover`. */
  readonly mostCover?: bigint | undefined;
  /** Of all tills together; a hundred times `cover`. The hub may wait 90 days to have it back. */
  readonly totalCover?: bigint | undefined;
  /** The hub pays the gas of each; 1 token. */
  readonly leastDeposit?: bigint | undefined;
  /** The hub stores each; a ten-thousandth of `leastDeposit`. */
  readonly leastPayment?: bigint | undefined;
}

/** What a hub has done on the chain, or could not. */
export type HubEvent =
  | {
      readonly type: "sent";
      readonly what: string;
      readonly count: number;
      readonly hash: string;
      readonly gas: bigint;
    }
  | { readonly type: "problem"; readonly what: string; readonly error: unknown };

export interface HubOptions extends ListenOptions {
  /** Its signer is the hub: a wallet with its key, coins for gas, and tokens for cover. Use the account for nothing else. */
  readonly client: Client;
  /** Where its journal is. Without that it cannot claim, and lines that it had cannot go on. */
  readonly folder: string;
  /** CON alone if left out. */
  readonly tokens?: readonly HubToken[] | undefined;
  /** For tills that open from now on, in hundredths of a percent; 50. */
  readonly feeBps?: number | undefined;
  /** These may open tills, and they get up to `mostCover` for the asking. Tills that are already open go on. */
  readonly merchants?: readonly Address[] | undefined;
  /** Lets anybody open tills, and so lock the hub's funds up to `totalCover`. */
  readonly open?: boolean | undefined;
  /** New ones; 20. */
  readonly tillsPerDay?: number | undefined;
  /** Deposits that it sends in a day, and as many for tills (refunds, cover on demand); a fifth for one account. 2,000. */
  readonly sendsPerDay?: number | undefined;
  /** Claims of lists that it sends in a day, for receivers without coins; 500. */
  readonly listClaimsPerDay?: number | undefined;
  /** Seconds between the times at which it claims all and pays all merchants; a day, at most a week. */
  readonly settleSeconds?: number | undefined;
  /** Days for which it keeps a payment, and so can refund it; 400, at least 100. */
  readonly keepDays?: number | undefined;
  /** Blocks on top of what it believes. If left out: none on a local chain and one of members, else 64 to 96. */
  readonly confirmations?: number | undefined;
  /** Web pages that may ask it, like "https://app.example"; all if left out, since nothing goes by cookies. */
  readonly origins?: readonly string[] | undefined;
  /** Adds routes beside the hub's, before it listens. */
  readonly extend?: ((app: Hono) => void) | undefined;
  readonly onEvent?: ((event: HubEvent) => void) | undefined;
  /** Milliseconds since 1970. */
  readonly now?: (() => number) | undefined;
}

export type TokenLimits = { readonly [K in keyof HubToken]-?: NonNullable<HubToken[K]> };

export interface Settings {
  readonly tokens: ReadonlyMap<Address, TokenLimits>;
  readonly merchants: ReadonlySet<Address>;
  readonly open: boolean;
  readonly feeBps: number;
  readonly tillsPerDay: number;
  readonly sendsPerDay: number;
  readonly listClaimsPerDay: number;
  readonly settleSeconds: number;
  readonly keepDays: number;
  readonly confirmations: number | undefined;
  readonly now: () => number;
}

export const DAY_SECONDS = 86_400;

function within<T extends number | bigint>(name: string, value: T, least: T, most: T): T {
  if (value >= least && value <= most && (typeof value === "bigint" || Number.isInteger(value))) return value;
  throw failure("ARGUMENT_INVALID", `${name}: ${value} is not a whole number from ${least} to ${most}.`);
}

async function limitsOf(client: Client, given: HubToken): Promise<TokenLimits> {
  const token = await getPayToken(client, address(given.address, "token"));
  const one = 10n ** BigInt(token.decimals);
  const amount = (name: Exclude<keyof HubToken, "address">, usual: bigint, least: bigint): bigint =>
    within(name, given[name] ?? usual, least, MOST_AMOUNT);
  const cover = amount("cover", 100n * one, 1n);
  const leastDeposit = amount("leastDeposit", one, 1n);
  return {
    address: token.address,
    cover,
    mostCover: amount("mostCover", 10n * cover, cover),
    totalCover: amount("totalCover", 100n * cover, cover),
    leastDeposit,
    leastPayment: amount("leastPayment", max(1n, leastDeposit / 10_000n), 1n),
  };
}

/** @throws ConunError `ARGUMENT_INVALID`. */
export async function settingsOf(options: HubOptions): Promise<Settings> {
  const { client, tokens = [{ address: client.deployment.token }], merchants = [], confirmations } = options;
  checkConfirmations(confirmations);
  return {
    merchants: new Set(merchants.map((one) => address(one, "merchants"))),
    open: options.open ?? false,
    feeBps: within("feeBps", options.feeBps ?? 50, 0, 9_999),
    tillsPerDay: within("tillsPerDay", options.tillsPerDay ?? 20, 0, 1_000_000),
    sendsPerDay: within("sendsPerDay", options.sendsPerDay ?? 2_000, 0, 1_000_000_000),
    listClaimsPerDay: within("listClaimsPerDay", options.listClaimsPerDay ?? 500, 0, 1_000_000_000),
    settleSeconds: within("settleSeconds", options.settleSeconds ?? DAY_SECONDS, 1, 7 * DAY_SECONDS),
    keepDays: within("keepDays", options.keepDays ?? 400, 100, 36_500),
    confirmations,
    now: options.now ?? Date.now,
    tokens: new Map((await Promise.all(tokens.map((one) => limitsOf(client, one)))).map((one) => [one.address, one])),
  };
}
