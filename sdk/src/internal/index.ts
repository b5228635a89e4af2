// What the other packages of this repository share with the SDK. Not for users: it can change in any release.
// Everything here also runs in browsers; what needs Node is in node.ts.

export { abortable, LONGEST_TIMER_MS, sleep } from "../abort.ts";
export { AWAITS_ADMISSION } from "../access/admission.ts";
export { DEFAULT_TERMS, POOL_TERMS } from "../access/default-terms.ts";
export { MAX_MACHINES } from "../access/limits.ts";
export { backoffDelay } from "../backoff.ts";
export { setBounded } from "../bounded-map.ts";
export type { Exchanged } from "../client/actions/exchange.ts";
export type { BatchScan } from "../client/actions/market/scan.ts";
export type { ClientDeployment } from "../client/client.ts";
export type { RegistryEventFilter } from "../client/events/get.ts";
export { chainLag } from "../client/head.ts";
export { createReadOnlyClient } from "../client/read-only.ts";
export { signing } from "../client/write.ts";
export { bareAddress, clientNetwork } from "../client-network.ts";
export { basicAuthorization, fetchWithCredentials, withoutCredentials } from "../credentials.ts";
export type { WorkingCapital } from "../dispute/actions/bonds.ts";
export type { Demand } from "../dispute/demand/demand.ts";
export type { SearchStep } from "../dispute/demand/search.ts";
export type { Examination, Verdict } from "../dispute/examine.ts";
export type { Trail } from "../dispute/game/follow.ts";
export type { ShownPath } from "../dispute/game/locate.ts";
export type { MoveGas, Rest } from "../dispute/game/play.ts";
export type { GameEnd, PlayerEvent, PlayerOptions } from "../dispute/player/player-types.ts";
export type { RestingReward, RewardClaim } from "../dispute/pledges.ts";
export type { DisputeSource, JobMaterial, StepTrace } from "../dispute/source.ts";
export type { ErrorDescription } from "../errors/describe.ts";
export type { ErrorTable } from "../errors/error.ts";
export { hasCode } from "../errors/has-code.ts";
export type { LoggedEvent } from "../history/chain/log.ts";
export type { Machine, Mistake, Provider } from "../history/market/account.ts";
export type { Course } from "../history/market/course.ts";
export type { DataRequest, Dispute, DisputeMove, DisputeStory, Subject } from "../history/market/disputes.ts";
export type { Earned } from "../history/market/earned.ts";
export type { Attempt, Batch, Budget, JobDispute } from "../history/market/job.ts";
export type { JobNews, JobRow, JobsPage, NewsQuestion } from "../history/market/jobs.ts";
export type { AtWork, ShownResult } from "../history/market/work.ts";
export type { Told } from "../history/options.ts";
export type { JobsQuestion, PastEarnings, PastJob, PastJobs, PastPrices, Provenance } from "../history/questions.ts";
export { accessHeaders, usableWith, useInvitation } from "../http/invitations.ts";
export { fetchWithPin, isClearText, pinOf, pinPath } from "../http/pin.ts";
export { plainLog } from "../logs/lines.ts";
export type { KnownNetwork } from "../members/find.ts";
export { plainText } from "../members/list.ts";
export type { Margin, MemberStatus } from "../members/status.ts";
export { runOperation, stopWaitingOn } from "../outages/context.ts";
export { outageLimit } from "../outages/limit.ts";
export { waitingText } from "../outages/log.ts";
export { type RetryOptions, throughOutage } from "../outages/retry.ts";
export type { ContainerCapacity, WorkerProfile } from "../pools/profile.ts";
export type { Pool } from "../pools/read.ts";
export type { PoolWorker } from "../pools/workers.ts";
export type { AllowanceGrant, AllowancePurpose, UsageReport, UserUsage } from "../protocol/access.ts";
export { max, min, sum, totalSteps } from "../protocol/amounts.ts";
export type { BatchEvent } from "../protocol/batch.ts";
export type {
  DemandKind,
  Ending,
  Game,
  GameClock,
  GameState,
  LeafFields,
  Opening,
  PathNode,
} from "../protocol/dispute.ts";
export type { DisputeEvent, LogPlace, MarketEvent, RegistryEvent } from "../protocol/events.ts";
export type { BatchClock } from "../protocol/filling.ts";
export { decodeMessage, encodeMessage } from "../protocol/framing.ts";
export type { Drawn } from "../protocol/lottery.ts";
export type { AssignmentStatus, ChainParameters, TaskLimits, Terms } from "../protocol/market.ts";
export type { NetworkMember } from "../protocol/own-chain.ts";
export { LOAD_METHOD, STORAGE_TIP } from "../protocol/own-chain.ts";
export type { NetworkMoney, Rates } from "../protocol/rates.ts";
export type { RelayedPermit } from "../protocol/relay.ts";
export { reservedStake, SMALL_STAKE, stakeToReserve, type TypicalBatch } from "../protocol/stake-needs.ts";
export type { AssignmentState, BatchState } from "../protocol/state.ts";
export { isBatchOver } from "../protocol/state.ts";
export {
  threadHoursFigure,
  threadHoursOf,
  threadHoursText,
  threadMicrosOf,
  weiOfThreadMicros,
} from "../protocol/thread-hours.ts";
export { PROTOCOL_HEADER, PROTOCOL_HEADERS, PROTOCOL_VERSION, protocolMismatch } from "../protocol/version.ts";
export type { GasTariff } from "../protocol/worker-costs.ts";
export { RecentValues } from "../recent-values.ts";
export { spreadsheetText } from "../requester/cell.ts";
export type { TaskRuntime } from "../requester/local/chosen-runtime.ts";
export type { Measurement, MeasuringProgress } from "../requester/local/measure.ts";
export type { JobOptions, Repost } from "../requester/options.ts";
export type { GoneOutputs } from "../requester/pipeline/again.ts";
export type { PipelineProgress } from "../requester/pipeline/options.ts";
export { isConfirmable } from "../requester/plan/confirmable.ts";
export type { CostEstimate } from "../requester/plan/cost.ts";
export type { LazyBytes, TaskInput } from "../requester/plan/inputs.ts";
export type { ChallengeCost, RetryPolicy, RunEvent, RunPolicy, RunRecord, RunStore } from "../requester/run/types.ts";
export { mayHaveSegments } from "../requester/track/outputs.ts";
export type { Unshown } from "../requester/track/request-outputs.ts";
export type { LongRunState, LongTask, Segment as LongSegment } from "../requester/types/long-run.ts";
export type { ChallengeOptions } from "../requester/verify/challenge.ts";
export type { CheckOptions, CheckProgress, WrongResult } from "../requester/verify/options.ts";
export type { RecheckProgress } from "../requester/verify/recheck.ts";
export { CHECKED_SHARE } from "../requester/verify/sampling.ts";
export type { VerifiedResult, VerifyProgress } from "../requester/verify/verify.ts";
export type { MemberNotice } from "../rpc/pool.ts";
export type { RpcSource } from "../rpc/provider.ts";
export { isInvitationRefused } from "../rpc/refusals.ts";
export type { ContainerProgram } from "../runtimes/container-program.ts";
export { MOUNT_NAME } from "../runtimes/mount-name.ts";
export type { Executable, Executed, Execution, LoadOptions, Resources } from "../runtimes/runtime.ts";
export { isResultsMarker } from "../scripts/files.ts";
export type { Missing } from "../scripts/missing.ts";
export type { LikelySecret } from "../scripts/secrets.ts";
export { decodeText, decodeWith, encodingOf, wrongEncoding } from "../scripts/text.ts";
export { totalSize } from "../sizes.ts";
export { steadyNow } from "../steady-time.ts";
export type { StoredTask } from "../storage/read/inputs.ts";
export type { TableProblem } from "../tables/error.ts";
export type { TableHead } from "../tables/head.ts";
export { splitLines } from "../tables/lines.ts";
export type { WrittenRecord } from "../tables/records.ts";
export type { RowForm } from "../tables/row-form.ts";
export type { SummaryLines } from "../tables/rows.ts";
export type { RowTrial } from "../tables/try-row-forms.ts";
export { DAY_MS } from "../time-units.ts";
export type { TransactionManager, TxStatusEvent } from "../transactions/manager.ts";
export type { TxCall, TxRecord } from "../transactions/record.ts";
