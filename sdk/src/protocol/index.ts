export { isAudited, isDrawn, mayBeDrawn, mostAuditRate } from "./audits.ts";
export {
  type BatchEvent,
  isBarred,
  isBatchEvent,
  isHeld,
  lastAttempt,
  reduceBatch,
  untouched,
} from "./batch.ts";
export { termsFor } from "./fees.ts";
export * from "./filling.ts";
export { type Drawn, drawLottery, type Lottery, lotteryEnd, OPEN_LOTTERY, ticketsOf } from "./lottery.ts";
export { BlockPace, type Moment } from "./pace.ts";
export { revealDeadline } from "./revealing.ts";
export { firstSlots, isAuditSlot, isProvable, PROVABLE_STEPS, quorum } from "./slots.ts";
export { fromUnits, PRICED_STEPS } from "./units.ts";
export { hasQuorum } from "./votes.ts";
