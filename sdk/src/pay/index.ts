// Shops: purses, tills and their hubs.
export type { ChainAccess } from "./chain.ts";
export { type Order, type PlacedLine, readTillRequest } from "./codes/codes.ts";
export { readOrder } from "./codes/link.ts";
export { PayContract, payAddresses } from "./contract.ts";
export { type PayErrorCode, payError, payErrors } from "./errors.ts";
export { HubAccount } from "./hub/account.ts";
export { getHubInfo, type HubAccess } from "./hub/client.ts";
export type { HubInfo, HubStatus } from "./hub/routes.ts";
export * from "./lists/index.ts";
export type { Channel, Line } from "./messages.ts";
export type { Payment } from "./purse/book.ts";
export { type NewPurseOptions, type PayOptions, Purse, type PurseOptions, type PurseStatus } from "./purse/purse.ts";
export { type FoundPurse, findPurses, type Withdrawal, withdrawPurse } from "./purse/withdraw.ts";
export { MemoryPayStore, type PayStore, type PayStoreRange } from "./store/store.ts";
export * from "./tickets/index.ts";
export type { Refund, Sale } from "./till/book.ts";
export type { DayOptions } from "./till/day.ts";
export { approveTill, collectTakings } from "./till/merchant.ts";
export type { RemoteMerchant } from "./till/open.ts";
export type { RefundOptions } from "./till/refunds.ts";
export type { Taken } from "./till/sales.ts";
export {
  type NewTillOptions,
  type OrderOptions,
  Till,
  type TillOptions,
  type TillStatus,
  type WaitForSaleOptions,
} from "./till/till.ts";
export { formatAmount, getPayToken, type PayToken, parseAmount, signTokenPermit, tokenContract } from "./token.ts";
