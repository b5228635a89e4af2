export {
  ACCESS_HEADER,
  ACCESS_REFUSALS,
  ALLOWANCE_METHOD,
  accessRefusalIn,
  FOLLOW_METHOD,
  OUTPUTS_HEADER,
  QUOTA_ERROR,
  USAGE_PATH,
} from "./access.ts";
export { isHeld } from "./attempts.ts";
export { isAudited, isDrawn, mayBeDrawn, mostAuditRate } from "./audits.ts";
export { backupAttempt } from "./backups.ts";
export { isBarred, isBatchEvent, lastAttempt, reduceBatch, untouched } from "./batch.ts";
export { isMisbilled } from "./billing.ts";
export { ROUND_PARTS } from "./dispute.ts";
export { decodeExtension, encodeExtension } from "./extension.ts";
export { termsFor } from "./fees.ts";
export { auditEnd, begins, canBeJoined, fillEnd, isFilled, isFilling, nextAttempt } from "./filling.ts";
export { keeperExtension, keeperOf } from "./keeper.ts";
export { drawLottery, type Lottery, lotteryBlocksOf, lotteryEnd, OPEN_LOTTERY, ticketsOf } from "./lottery.ts";
export { coinsPerConOf, referencePriceOf } from "./network-prices.ts";
export { hasMembers, OWN_CHAIN } from "./own-chain.ts";
export { BlockPace } from "./pace.ts";
export { ratesOf, worthOf } from "./rates.ts";
export { EXCHANGE_GAS, RELAY_METHOD } from "./relay.ts";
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
export {
  BOND_RISK,
  CORE_WATTS,
  GAS_RESERVE,
  gasInCon,
  haulGas,
  REFUND_GAS,
  settlementGas,
  shareOf,
  withdrawalGas,
} from "./worker-costs.ts";
