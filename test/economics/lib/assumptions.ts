import type { parametersOf } from "@conun/contracts/internal/deploy";
import { DEFAULT_PRICES } from "../../../sdk/src/requester/plan/default-prices.ts";

/** A chain whose parameters are in `ignition/parameters`. */
export type Network = Exclude<keyof typeof parametersOf, "own">;

/** What the figures take for granted: everything that neither contracts nor defaults of the software say. */
export interface Assumptions {
  readonly network: Network;
  /** Wei of the chain's coin for a unit of gas. */
  readonly fee: bigint;
  /** CON that a coin is worth. */
  readonly conPerCoin: bigint;
  /** Wei of CON that a requester pays for 10^9 steps, and for a task. */
  readonly stepPrice: bigint;
  readonly taskFee: bigint;
  /** Wei of CON that running 10^9 steps costs whoever runs them. */
  readonly computing: bigint;
  /** Tasks of a batch, and steps of each as they are measured. */
  readonly tasks: number;
  readonly taskSteps: bigint;
  /** Share of the stake that a coalition holds, in parts of a million: how often an audit falls to one of its own. */
  readonly coalition: bigint;
}

/** 0.03 USD a CON, 3,000 USD a coin. */
const CON_PER_COIN = 100_000n;
/**
 * 0.01 USD for an hour of a thread that takes 3 * 10^9 steps a second. In 2026 Akash's providers ask 0.002 USD for that by
 * default, Salad takes 0.004, and AWS about 0.022 for spot instances of c5.
 */
const MARKET_PRICE = DEFAULT_PRICES.stepPrice;
/**
 * At the same speed, 11.3 watts (a thread's part of a busy Ryzen 7 7700 machine that would be off otherwise), at 0.187 USD a
 * kilowatt-hour (households in the United States, 2026).
 */
const COMPUTING = 6_500_000_000_000n;
const COALITION = 100_000n;
/** Tasks of ten seconds, and so many that a batch pays about four times its worker's gas. */
const BATCH = { tasks: 560, taskSteps: 30_000_000_000n } as const;

/** One for each chain. */
export const ASSUMPTIONS: readonly Assumptions[] = [
  {
    // Play money has no market. A CON counts as a coin, so gas is dear, and work is priced so that a small batch earns.
    network: "local",
    fee: 1_000_000_000n,
    conPerCoin: 1n,
    stepPrice: 500_000_000_000_000n,
    taskFee: 10_000_000_000_000n,
    computing: COMPUTING,
    tasks: 100,
    taskSteps: 50_000_000n,
    coalition: COALITION,
  },
  {
    network: "baseSepolia",
    fee: 5_000_000n, // Base's least base fee, which is its usual one: a batch costs its worker about 0.004 USD
    conPerCoin: CON_PER_COIN,
    stepPrice: MARKET_PRICE,
    taskFee: 0n,
    computing: COMPUTING,
    ...BATCH,
    coalition: COALITION,
  },
  {
    // With ten times the gas no batch that a window has room for earns at the market's price: work is as much dearer.
    network: "sepolia",
    fee: 50_000_000n,
    conPerCoin: CON_PER_COIN,
    stepPrice: 10n * MARKET_PRICE,
    taskFee: 0n,
    computing: COMPUTING,
    ...BATCH,
    coalition: COALITION,
  },
];
