// What the other packages of this repository share. It is not offered to users, and can change in any release.

export {
  type ChannelView,
  channelsContract,
  checkConfirmations,
  type Heights,
  heightsOf,
  type LineView,
  linesContract,
  readChannels,
  readLines,
  venueOf,
} from "../pay/chain.ts";
export {
  decodeGuarantee,
  decodeOrder,
  decodePayment,
  decodeTakings,
  encodeGuarantee,
  encodePayment,
  encodeTakings,
  NAME_BYTES,
  TEXT_BYTES,
} from "../pay/codes/codes.ts";
export { isKeyOf } from "../pay/hub/client.ts";
export {
  type AnswerOf,
  type HubStatus,
  PAGE,
  type Path,
  type RequestOf,
  ROUTES,
  toWire,
  WAIT_SECONDS,
} from "../pay/hub/routes.ts";
export type {
  ClaimedRows,
  KeptList,
  ListPayment,
  ListRow,
  ListStatus,
  PayTable,
  PayTableOptions,
} from "../pay/lists/index.ts";
export {
  accessMessage,
  channelId,
  closeMessage,
  guaranteeMessage,
  isSignedBy,
  type LineTotal,
  lessFee,
  lineId,
  lineMessage,
  type Message,
  MOST_AMOUNT,
  paymentId,
  proofOf,
  sealOf,
  secretOf,
  stampOf,
  type Venue,
  voucherMessage,
  WITHDRAW_DELAY,
} from "../pay/messages.ts";
export { conInChannel } from "../pay/purse/holding.ts";
export { hubRefusals } from "../pay/shop-errors.ts";
export type { PayStore } from "../pay/store/store.ts";
