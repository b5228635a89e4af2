import { max, min, SMALL_STAKE } from "@conun/sdk/internal";

/** `stake.max_at_risk`: wei, `half` of what is allocated, or undefined for no limit. */
export type RiskLimit = bigint | "half" | undefined;

/**
 * What an owner can lose of the stake that an operator works with. Amounts in wei of CON.
 *
 * The contracts take only of what is reserved, as the bonds of batches that are claimed and not yet paid: a whole bond for a
 * result that is refuted, not defended or not shown, a part for a batch that is late, given back or outvoted.
 */
export interface Exposure<Amount = bigint> {
  /** Reserved at this moment. */
  readonly now: Amount;
  /** The most that the worker reserves at a time. */
  readonly atOnce: Amount;
  /** All that is allocated: the bound for losses one after the other, and for a thief of the operator's key. */
  readonly inAll: Amount;
  /** From `stake unbond` until it can be withdrawn; what is reserved has to come free before. Undefined: not known yet. */
  readonly unbondingSeconds: number | undefined;
}

/** Wei that may be reserved at a time; undefined: all that is allocated. */
export function riskLimit(limit: RiskLimit, allocated: bigint): bigint | undefined {
  return limit === "half" ? max(allocated / 2n, SMALL_STAKE) : limit;
}

/** @param stake Wei; `reserved` is left out before anything was claimed. */
export function exposureOf(stake: {
  readonly allocated: bigint;
  readonly reserved?: bigint;
  readonly limit: RiskLimit;
  readonly unbondingSeconds: number | undefined;
}): Exposure {
  const { allocated, reserved = 0n, unbondingSeconds } = stake;
  const limit = riskLimit(stake.limit, allocated) ?? allocated;
  // What is reserved stays so when a limit is lowered, or the operator is revoked.
  const atOnce = max(reserved, min(limit, allocated));
  return { now: reserved, atOnce, inAll: max(reserved, allocated), unbondingSeconds };
}

/** The same with amounts of another kind: decimal text for JSON, and back. */
export function mapExposure<A, B>({ now, atOnce, inAll, ...rest }: Exposure<A>, to: (amount: A) => B): Exposure<B> {
  return { ...rest, now: to(now), atOnce: to(atOnce), inAll: to(inAll) };
}
