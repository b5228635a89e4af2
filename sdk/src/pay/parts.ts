/** What a hub shares with purses and tills: codes, signed messages, routes, and readings of the chain. */
export { abortable, sleep } from "../abort.ts";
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
} from "./chain.ts";
export {
  decodeGuarantee,
  decodeOrder,
  decodePayment,
  decodeTakings,
  encodeGuarantee,
  encodePayment,
  encodeTakings,
  type Guarantee,
  NAME_BYTES,
  type SignedPayment,
  TEXT_BYTES,
} from "./codes/codes.ts";
export { isKeyOf } from "./hub/client.ts";
export { type AnswerOf, PAGE, type Path, type RequestOf, ROUTES, toWire, WAIT_SECONDS } from "./hub/routes.ts";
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
} from "./messages.ts";
export { conInChannel } from "./purse/holding.ts";
export { hubRefusals } from "./shop-errors.ts";
