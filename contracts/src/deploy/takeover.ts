// How the CON of a network that takes over a token is given out: many accounts in each call, and each call names the hash of
// the next, so the contract that knows the first takes no other list.
import { dataSlice, Interface, keccak256, toBeHex, ZeroHash } from "ethers";
import type { Address } from "../deployment.ts";
import { coinExchangeAbi } from "../generated/abi/CoinExchange.ts";
import { conunTokenAbi } from "../generated/abi/ConunToken.ts";
import { takeoverAbi } from "../generated/abi/Takeover.ts";

/** CON that comes by a calendar, as `Takeover.Lock`. */
export type Lock = Readonly<Record<"total" | "released" | "start" | "duration" | "steps", bigint>>;

/** What an account gets, or the members together: wei, or a lock. */
export type Share = { readonly to: Address | "members" } & ({ readonly amount: bigint } | { readonly lock: Lock });

/** Who gets all the CON of a network that takes over a token. */
export interface TakeoverPlan {
  /** Hash of the old chain's block. */
  readonly origin: string;
  /** Wei of the shares and of the coins together. */
  readonly supply: bigint;
  readonly shares: readonly Share[];
  /** Wei that accounts get as coins for gas. */
  readonly coins: readonly { readonly to: Address; readonly amount: bigint }[];
}

/** A transaction, with the gas that is enough for it. */
export interface FoundingCall {
  readonly to: Address;
  readonly data: string;
  readonly gas: bigint;
}

type Parties<Name extends string> = Readonly<Record<"deployer" | "members" | Name, Address>>;

/** Gas for a call, and for each gift and lock in it. */
const GAS = { call: 200_000n, gift: 32_000n, lock: 80_000n } as const;
/** Gifts and locks of one call: three calls fill half a block, above which fees rise. */
const MOST = { gifts: 500, locks: 200 } as const;

const takeover = new Interface(takeoverAbi);

const chunks = <T>(items: readonly T[], size: number): T[][] =>
  Array.from({ length: Math.ceil(items.length / size) }, (_, index) => items.slice(index * size, (index + 1) * size));

const coinsOf = ({ coins }: TakeoverPlan): bigint => coins.reduce((sum, { amount }) => sum + amount, 0n);

/** The calls of `give`, and the hash of the first, with which the contract is made. */
export function listOf(plan: TakeoverPlan, { deployer, members }: Parties<never>) {
  const gifts: string[] = [];
  const locks: { holder: Address; lock: Lock }[] = [];
  for (const share of [...plan.shares, { to: deployer, amount: coinsOf(plan) }]) {
    const holder = share.to === "members" ? members : share.to;
    if ("lock" in share) locks.push({ holder, lock: share.lock });
    else gifts.push(holder + toBeHex(share.amount, 12).slice(2));
  }
  const parts = [
    ...chunks(gifts, MOST.gifts).map((some) => ({ args: [some, []], gas: BigInt(some.length) * GAS.gift })),
    ...chunks(locks, MOST.locks).map((some) => ({ args: [[], some], gas: BigInt(some.length) * GAS.lock })),
  ];
  let first = ZeroHash;
  const calls = parts.reverse().map(({ args, gas }) => {
    const data = takeover.encodeFunctionData("give", [...args, first]);
    first = keccak256(dataSlice(data, 4));
    return { data, gas: GAS.call + gas };
  });
  return { first, calls: calls.reverse() };
}

/** What the deployer sends when the contracts are there. Coins come last: until then nobody else can send anything. */
export function takeoverCalls(plan: TakeoverPlan, at: Parties<"token" | "exchange" | "takeover">): FoundingCall[] {
  const [con, exchange] = [new Interface(conunTokenAbi), new Interface(coinExchangeAbi)];
  const call = (to: Address, data: string): FoundingCall => ({ to, data, gas: GAS.call });
  return [
    call(at.takeover, takeover.encodeFunctionData("begin", [at.token])),
    ...listOf(plan, at).calls.map((one) => ({ to: at.takeover, ...one })),
    call(at.token, con.encodeFunctionData("approve", [at.exchange, coinsOf(plan)])),
    ...plan.coins.map(({ to, amount }) => call(at.exchange, exchange.encodeFunctionData("toCoins", [amount, to]))),
  ];
}
