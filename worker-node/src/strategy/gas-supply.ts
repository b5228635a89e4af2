// An operator's gas on a network where CON pays for it: the owner gives it, of its own CON.
import { CON } from "@conun/sdk";

/** Times `gas.min_balance` below which the owner is told, long before work stops. */
const LOW = 10n;

/** Wei below which an operator's gas runs low. */
export const lowGas = (minBalance: bigint): bigint => LOW * minBalance;

/** Wei that an operator is given: at the usual price, the gas of a million batches, or bonds for some hundred games. */
export const ampleGas = (minBalance: bigint): bigint => (2n * lowGas(minBalance) > CON ? 2n * lowGas(minBalance) : CON);

/** Wei that an operator gets with its stake, unless somebody names an amount. */
export const usualGas = (has: bigint, minBalance: bigint): bigint =>
  has > 2n * lowGas(minBalance) ? 0n : ampleGas(minBalance);

/** What the owner does about an operator that has too little. */
export const refillText = (operator: string): string =>
  `The owner can top it up with CON from the wallet: conun-worker stake gas --operator ${operator}`;
