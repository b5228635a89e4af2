// What the other packages of this repository share with the SDK. Not for users: it can change in any release.
// Everything here also runs in browsers; what needs Node is in node.ts.

export { abortable, LONGEST_TIMER_MS, sleep } from "../abort.ts";
export { AWAITS_ADMISSION } from "../access/admission.ts";
export { DEFAULT_TERMS, POOL_TERMS } from "../access/default-terms.ts";
export { MAX_MACHINES } from "../access/limits.ts";
export { backoffDelay } from "../backoff.ts";
export { chainLag } from "../client/head.ts";
export { bareAddress, clientNetwork } from "../client-network.ts";
export { basicAuthorization, fetchWithCredentials, withoutCredentials } from "../credentials.ts";
export { hasCode } from "../errors/has-code.ts";
export { accessHeaders, usableWith, useInvitation } from "../http/invitations.ts";
export { fetchWithPin, isClearText, pinOf, pinPath } from "../http/pin.ts";
export { plainLog } from "../logs/lines.ts";
export { plainText } from "../members/list.ts";
export { runOperation, stopWaitingOn } from "../outages/context.ts";
export { outageLimit } from "../outages/limit.ts";
export { waitingText } from "../outages/log.ts";
export { type RetryOptions, throughOutage } from "../outages/retry.ts";
export { max, min, sum, totalSteps } from "../protocol/amounts.ts";
export { LOAD_METHOD, STORAGE_TIP } from "../protocol/own-chain.ts";
export { reservedStake, SMALL_STAKE, stakeToReserve, type TypicalBatch } from "../protocol/stake-needs.ts";
export { isBatchOver } from "../protocol/state.ts";
export { threadHoursFigure, threadHoursOf, threadHoursText } from "../protocol/thread-hours.ts";
export { RecentValues } from "../recent-values.ts";
export { spreadsheetText } from "../requester/cell.ts";
export { isConfirmable } from "../requester/plan/confirmable.ts";
export { CHECKED_SHARE } from "../requester/verify/sampling.ts";
export { MOUNT_NAME } from "../runtimes/mount-name.ts";
export { isResultsMarker } from "../scripts/files.ts";
export { decodeText, encodingOf } from "../scripts/text.ts";
export { totalSize } from "../sizes.ts";
export { steadyNow } from "../steady-time.ts";
export { DAY_MS } from "../time-units.ts";
