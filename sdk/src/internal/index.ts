// What the other packages of this repository share with the SDK. Not for users: it can change in any release.
// Everything here also runs in browsers; what needs Node is in node.ts.
export { abortable, LONGEST_TIMER_MS, sleep } from "../abort.ts";
export { usableWith } from "../access/invitations.ts";
export { MAX_MACHINES } from "../access/limits.ts";
export { LOAD_METHOD } from "../access/methods.ts";
export { fetchWithPin, isClearText, pinOf, pinPath } from "../access/pin.ts";
export { backoffDelay } from "../backoff.ts";
export { bareAddress, clientNetwork } from "../client-network.ts";
export { basicAuthorization, fetchWithCredentials, withoutCredentials } from "../credentials.ts";
export { plainLog } from "../logs/lines.ts";
export { plainText } from "../members/list.ts";
export { max, min, sum } from "../protocol/amounts.ts";
export { reservedStake, SMALL_STAKE, stakeToReserve, type TypicalBatch } from "../protocol/stake-needs.ts";
export { spreadsheetText } from "../requester/cell.ts";
export { isConfirmable } from "../requester/plan/confirmable.ts";
export { MOUNT_NAME } from "../runtimes/mount-name.ts";
export { decodeText, encodingOf } from "../scripts/text.ts";
