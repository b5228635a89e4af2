/** What batches cost their worker. Requesters pay by it, and workers choose by it: docs/design/decisions/market.md. */
import { ceilDiv } from "./amounts.ts";
import { keeperOf } from "./keeper.ts";
import type { JobSpec } from "./market.ts";
import { firstSlots } from "./slots.ts";
import { batchCount } from "./spec.ts";
import { CON } from "./units.ts";

/** Share by which a worker expects gas to become dearer between its claim and its pay: what two full blocks do. */
export const GAS_RESERVE = 0.25;
/** Chance that an honest worker loses the bond of a batch, because its machine fails or is away. */
export const BOND_RISK = 0.000_01;
/** Watts that a core of an ordinary desktop draws more while it works. */
export const CORE_WATTS = 10.5;

/** What gas costs on a chain. */
export interface GasTariff {
  /** Wei of its coin for a unit. */
  readonly gasPrice: bigint;
  /** Units for a new word of storage. */
  readonly wordGas: bigint;
  /** Wei of its coin that a CON is worth. */
  readonly coinsPerCon: bigint;
}

/** Batches of one job that a worker claims in one transaction, and settles in one. */
export interface Haul {
  readonly batches: number;
  /** Whether each is committed to later, in a transaction of its own. */
  readonly claimsFirst: boolean;
}

/** What of a job its gas depends on. */
export type GasShape = Pick<
  JobSpec,
  "taskCount" | "batchSize" | "resolver" | "replicas" | "maxReplicas" | "asksInTurn" | "extension"
>;

// Units beside new words of storage, rounded up from `.gas-snapshot`: for a transaction, and for each batch in it.
const CLAIM = { once: 64_000n, each: 13_000n, words: 2n } as const;
const COMMIT = 36_000n;
/** A reveal does not wait for others. */
const REVEAL = 46_000n;
const RECEIPT = { each: 8_000n, words: 1n } as const;
const SETTLE = { once: 76_000n, each: 20_000n, eachRival: 35_000n } as const;
/** With the word of the credit, which is new again after each. */
const WITHDRAWAL = { once: 44_000n, words: 1n } as const;

/** Units for sending back what is left of a closed job. */
export const REFUND_GAS = 66_000n;

/** Units for withdrawing an owner's credit. */
export const withdrawalGas = (wordGas: bigint): bigint => WITHDRAWAL.once + WITHDRAWAL.words * wordGas;

/** Units for settling batches together. */
export function settlementGas(spec: GasShape, batches: number): bigint {
  return SETTLE.once + BigInt(batches) * (SETTLE.each + BigInt(firstSlots(spec) - 1) * SETTLE.eachRival);
}

/** Units from the claim of batches to their settlement, with their part of the job's refund. */
export function haulGas(spec: GasShape, { batches, claimsFirst }: Haul, wordGas: bigint): bigint {
  const receipt = keeperOf(spec) === undefined ? 0n : RECEIPT.each + RECEIPT.words * wordGas;
  const refund = ceilDiv(REFUND_GAS, batchCount(spec));
  const each = CLAIM.each + CLAIM.words * wordGas + (claimsFirst ? COMMIT : 0n) + REVEAL + receipt + refund;
  return CLAIM.once + BigInt(batches) * each + settlementGas(spec, batches);
}

/** Wei of CON that units of gas cost. */
export const gasInCon = (units: bigint, { gasPrice, coinsPerCon }: GasTariff): bigint =>
  ceilDiv(units * gasPrice * CON, coinsPerCon);

/** A share of an amount, to nine digits and rounded up. */
export const shareOf = (amount: bigint, share: number): bigint =>
  ceilDiv(amount * BigInt(Math.round(share * 1e9)), 10n ** 9n);
