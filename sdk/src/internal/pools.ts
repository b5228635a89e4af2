// Like index.ts. It is separate because it loads ethers, which commands that only read their configuration do not need.

export { accountStatement, setUpAccount } from "../access/account-set-up.ts";
export {
  DECISION_REFUSALS,
  DECISIONS_PATH,
  type Decision,
  type DecisionAnswer,
  type DecisionRefusal,
  sendDecision,
} from "../access/administration.ts";
export { availableQuota } from "../access/allowance.ts";
export {
  DIRECTORY_PATH,
  type Directory,
  type DirectoryMachine,
  type DirectoryUser,
  fetchDirectory,
  getDirectory,
  isLab,
  userWithAccount,
} from "../access/directory.ts";
export { joinAsMachine, joinStatement, MACHINE_GAS_CON, MACHINE_NAME, recordProfile } from "../access/machines.ts";
export { JOIN_METHOD, PROFILE_METHOD, STOP_METHOD } from "../access/methods.ts";
export { IDS_PER_STOP, STOPPED_SECONDS, sendStopOrder, stopOrdersFor } from "../access/stop-order.ts";
export { isStoppedByAdministrator } from "../access/stopped-jobs.ts";
export { trustedPoolIn } from "../access/trust.ts";
export {
  CHECKPOINT_LIMITS,
  type CheckpointRecord,
  checkpointFreeMessage,
  checkpointIdSchema,
  checkpointNameSchema,
  checkpointPartsMessage,
  checkpointRecordSchema,
  signerOfCheckpoint,
} from "../checkpoints/protocol.ts";
export { employ, raiseCap } from "../client/actions/registry/employ.ts";
export { encodeCall } from "../client/read.ts";
export { mapAtOnce } from "../concurrent.ts";
export {
  type Claim,
  claimMessage,
  decodeBlocks,
  FILE_REQUEST,
  type FileOwner,
  freeMessage,
  type HeldJob,
  type HeldStorage,
  NO_JOB,
  signerOfMessage,
} from "../files/protocol.ts";
export { FileService } from "../files/service.ts";
export {
  EXCLUSION_LIMITS,
  type ExclusionList,
  exclusionsSchema,
  fetchExclusions,
  isListOf,
  type ListOwner,
  type SignedExclusions,
  sendExclusions,
  signExclusions,
} from "../fleets/exclusion-list.ts";
export { encodePiece, type LogChunk, type LogCipher, type LogPiece, type TaskEnd, taskEndOf } from "../logs/chunk.ts";
export {
  LOG_MESSAGE,
  type LoggedJob,
  type LogUpload,
  logUploadSchema,
  SCHEDULER_LOGS_PATH,
  scheduledLogsOf,
  sendLogs,
  signerOfLogs,
} from "../logs/http.ts";
export { WarningScanner } from "../logs/warnings.ts";
export type { EscrowEvent, EscrowRange } from "../members/escrows.ts";
export { directoryIfInvited, getNetworkPool } from "../pools/network-pool.ts";
export { decodeWorkerProfile } from "../pools/profile.ts";
export { encodeNodeLabel, nodesIn, pseudonymOf, withNodeLabel } from "../protocol/node-label.ts";
export { postRetry } from "../requester/children/retry.ts";
export { continuesJob } from "../requester/children/retry-link.ts";
export { tasksHeldAfterStop } from "../requester/children/stop.ts";
export { formerManagerOf } from "../requester/plan/pool-identity.ts";
export { hasStreamStop, requestStreamStop, requireNotStopped } from "../requester/streams/stop.ts";
export { fetchRoom } from "../requester/submit/room.ts";
export { streamKeyOf, streamOfSalt } from "../requester/track/stream-link.ts";
export type { MemberNotice } from "../rpc/pool.ts";
export { isInvitationRefused } from "../rpc/refusals.ts";
export type { CheckpointRequest, CheckpointStore, LocalCheckpoint } from "../runtimes/checkpoint-store.ts";
export { type Metering, mayBePublicContainer, meteringOf } from "../runtimes/metering.ts";
export { timedHourPrice } from "../runtimes/price.ts";
export { sizeText } from "../sizes.ts";
export { rawCid } from "../storage/cid.ts";
export { announceSegments, fetchRunners, type Runners } from "../storage/http/announcements.ts";
export { fetchLiveness, sendHeartbeat } from "../storage/http/heartbeats.ts";
export { announce, peerKeySchema } from "../storage/http/holders.ts";
export { fetchLoads } from "../storage/http/machine-loads.ts";
export { hasStopRequest, signerOfStop } from "../storage/http/stops.ts";
export { ANNOUNCEMENT_LIMITS, type Announcement, signerOfAnnouncements } from "../storage/service/announcements.ts";
export {
  HEARTBEAT_SECONDS,
  type HeartbeatReport,
  type Liveness,
  MAX_ASKED_OPERATORS,
  MAX_REPORT_BYTES,
  signerOfHeartbeat,
} from "../storage/service/heartbeat.ts";
export {
  LOAD_HISTORY_SECONDS,
  type LoadHistory,
  loadIn,
  type MachineLoad,
} from "../storage/service/machine-load.ts";
export { NetworkLookup } from "../storage/service/network-lookup.ts";
export { escrowFor, type Room } from "../storage/service/room.ts";

/** They take much of the SDK, so they are loaded on first use. */
export const loadEscrows = (): Promise<typeof import("../members/escrows.ts")> => import("../members/escrows.ts");
export const loadParties = (): Promise<typeof import("../checkpoints/parties.ts")> =>
  import("../checkpoints/parties.ts");
