export * from "./access.ts";
export { max, min, sum } from "./amounts.ts";
export { isHeld } from "./attempts.ts";
export { isAudited, isDrawn, mayBeDrawn, mostAuditRate } from "./audits.ts";
export { type BackupAttempt, backupAttempt } from "./backups.ts";
export { type BatchEvent, isBarred, isBatchEvent, lastAttempt, reduceBatch, untouched } from "./batch.ts";
export { isMisbilled } from "./billing.ts";
export { ROUND_PARTS } from "./dispute.ts";
export { decodeExtension, type Extension, encodeExtension } from "./extension.ts";
export { termsFor } from "./fees.ts";
export {
  auditEnd,
  type BatchClock,
  begins,
  canBeJoined,
  fillEnd,
  isFilled,
  isFilling,
  nextAttempt,
} from "./filling.ts";
export { keeperExtension, keeperOf } from "./keeper.ts";
export {
  type Drawn,
  drawLottery,
  type Lottery,
  lotteryBlocksOf,
  lotteryEnd,
  OPEN_LOTTERY,
  ticketsOf,
} from "./lottery.ts";
export { coinsPerConOf, referencePriceOf } from "./network-prices.ts";
export { hasMembers, OWN_CHAIN } from "./own-chain.ts";
export { BlockPace, type Moment } from "./pace.ts";
export { type NetworkMoney, type Rates, ratesOf, type Worth, worthOf } from "./rates.ts";
export { EXCHANGE_GAS, RELAY_METHOD, type RelayedPermit } from "./relay.ts";
export { replaySeconds, revealDeadline } from "./revealing.ts";
export { backupDelayOf, firstSlots, isAuditSlot, isProvable, PROVABLE_STEPS, quorum } from "./slots.ts";
export {
  ORDINARY_STEPS,
  ordinaryPrice,
  ordinarySteps,
  pricePerHour,
  SLOWEST_STEPS,
  speedOfPrice,
  threadSeconds,
} from "./speeds.ts";
export { fromUnits, PRICED_STEPS } from "./units.ts";
export { hasQuorum } from "./votes.ts";
export {
  allotmentsOnHold,
  hasHolds,
  heldWindowSeconds,
  type WindowRules,
  windowEndOf,
  windowSeconds,
} from "./windows.ts";
export * from "./worker-costs.ts";
