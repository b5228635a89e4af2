// Shops: purses, tills and their hubs.
export { type Order, readTillRequest } from "./codes/codes.ts";
export { readOrder } from "./codes/link.ts";
export { PayContract, payAddresses } from "./contract.ts";
export { payError, payErrors } from "./errors.ts";
export { HubAccount } from "./hub/account.ts";
export { getHubInfo } from "./hub/client.ts";
export {
  type FindListsOptions,
  getPayCode,
  type ListAccount,
  type ListInbox,
  type ListOptions,
  type ListPlan,
  type ListTerms,
  type PayList,
  PayLists,
  type PostedList,
  parseListCode,
  type Reclaimed,
  readPayTable,
  type SendListOptions,
  type SentList,
} from "./lists/index.ts";
export type { Channel, Line } from "./messages.ts";
export type { Payment } from "./purse/book.ts";
export { type NewPurseOptions, type PayOptions, Purse, type PurseOptions, type PurseStatus } from "./purse/purse.ts";
export { findPurses, type Withdrawal, withdrawPurse } from "./purse/withdraw.ts";
export { MemoryPayStore } from "./store/store.ts";
export type { DoorOptions } from "./tickets/door.ts";
export {
  type Admission,
  Door,
  type RefundedTickets,
  readTicket,
  signTicket,
  TICKET_NAME,
  ticketKeyOf,
} from "./tickets/index.ts";
export type { Refund, Sale } from "./till/book.ts";
export type { DayOptions } from "./till/day.ts";
export { approveTill, collectTakings } from "./till/merchant.ts";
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
