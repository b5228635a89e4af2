export * from "./client/actions/exchange.ts";
export * from "./client/actions/machine.ts";
export * from "./client/actions/market/accounts.ts";
export * from "./client/actions/market/batches.ts";
export * from "./client/actions/market/delivery.ts";
export * from "./client/actions/market/getJobSpec.ts";
export * from "./client/actions/market/jobs.ts";
export * from "./client/actions/market/rules.ts";
export * from "./client/actions/market/scan.ts";
export * from "./client/actions/market/work.ts";
export * from "./client/actions/market.ts";
export type { ActionFields, ReadParameters, WriteParameters } from "./client/actions/parameters.ts";
export * from "./client/actions/registry/operators.ts";
export * from "./client/actions/registry/signOperator.ts";
export * from "./client/actions/registry/stake.ts";
export * from "./client/actions/registry.ts";
export * from "./client/actions/rewards.ts";
export * from "./client/actions/roles.ts";
export * from "./client/actions/token.ts";
export * from "./client/client.ts";
export { createClient } from "./client/create.ts";
export { earlierClients } from "./client/earlier.ts";
export type { Cursor } from "./client/events/cursor.ts";
export { decodeEvent } from "./client/events/decode.ts";
export { mayLag } from "./client/events/depth.ts";
export { readAgain } from "./client/events/doubts.ts";
export {
  type EventSpan,
  getMarketEvents,
  getRegistryEvents,
  type MarketEventFilter,
  type RegistryEventFilter,
  registryEvents,
} from "./client/events/get.ts";
export { type JobPage, type PostedJob, watchJobs } from "./client/events/jobs.ts";
export { canReadLogs, type EventRange, eventRanges, eventsNamed, logRanges } from "./client/events/logs.ts";
export { distrustLogs, requireLogs } from "./client/events/proof.ts";
export { EventReader, type Page, type ReaderOptions } from "./client/events/reader.ts";
export { contractEvents, type EventSource } from "./client/events/source.ts";
export { timesOf } from "./client/events/times.ts";
export { type EventPage, type WatchOptions, watchMarketEvents } from "./client/events/watch.ts";
export { type ContractArguments, type FunctionName, type ReadOptions, readContract } from "./client/read.ts";
export { createTokenClient } from "./client/token-client.ts";
export { eventsOf, type WriteOptions, type Written, writeContract } from "./client/write.ts";
export * from "./dispute/index.ts";
export {
  ContractError,
  type ContractErrorName,
  contractErrorCode,
  contractErrors,
  isContractError,
} from "./errors/contracts.ts";
export { describeError, type ErrorDescription, exitCodeOf, isAbort } from "./errors/describe.ts";
export * from "./errors/error.ts";
export { type FailureOptions, failure } from "./errors/failure.ts";
export { type SdkErrorCode, sdkErrors } from "./errors/registry.ts";
export { chainError, decodeRevert, silenceOf } from "./errors/revert.ts";
export type { HistoryCursor } from "./history/chain/read.ts";
export { History } from "./history/history.ts";
export type { ListPlace, Paging } from "./history/page.ts";
export type {
  DisputesQuestion,
  EarningsQuestion,
  HistoryOptions,
  HistorySource,
  JobsQuestion,
  PastDispute,
  PastDisputes,
  PastEarnings,
  PastJob,
  PastJobs,
  PastPrices,
  Percentiles,
  PricesQuestion,
  Provenance,
  WorkSum,
} from "./history/questions.ts";
export { getPoolsContract, hasPools } from "./pools/contract.ts";
export * from "./pools/manage.ts";
export type { ContainerCapacity, WorkerProfile } from "./pools/profile.ts";
export {
  findPool,
  getPoolMembers,
  isPoolMember,
  type ListPoolsParameters,
  listPools,
  type Pool,
  type PoolParameters,
} from "./pools/read.ts";
export { isPoolName, type PoolReference } from "./pools/reference.ts";
export * from "./pools/workers.ts";
export type { JobReader } from "./private/posting.ts";
export { isPrivate } from "./private/spec.ts";
export type { ContractAbi, ContractAt, ContractName } from "./protocol/abi/contracts.ts";
export type { AbiFields, AbiNamed, AbiNames, AbiValue } from "./protocol/abi/types.ts";
export { CON, con, formatCon, fromUnits, PRICED_STEPS, toUnits, UNIT } from "./protocol/amounts.ts";
export { current as currentAssignments } from "./protocol/batch.ts";
export * from "./protocol/events.ts";
export type {
  AssignmentStatus,
  AuditStatus,
  BatchStatus,
  ChainParameters,
  JobSpec,
  NoQuorum,
  ResolverStatus,
  TaskLimits,
  Terms,
} from "./protocol/market.ts";
export * from "./protocol/primitives.ts";
export { batchCount, batchOf, batchRange, decodeJobSpec, encodeJobSpec, jobIdOf } from "./protocol/spec.ts";
export type { AssignmentState, BatchState, JobState } from "./protocol/state.ts";
export { spreadsheetText } from "./requester/cell.ts";
export { type ConnectOptions, Conun, type JobsFilter, type SubmitOptions } from "./requester/conun.ts";
export { type GatherOptions, Job, type ResultsOptions, type WaitOptions } from "./requester/job.ts";
export type { TaskRun, TaskRuntime } from "./requester/local/chosen-runtime.ts";
export type {
  FailedTask,
  Measurement,
  MeasuringProgress,
  Segments,
  Trial,
  TriedTask,
} from "./requester/local/measure.ts";
export type { Replay } from "./requester/local/replay.ts";
export type { LogEntry, LogOptions } from "./requester/logs/types.ts";
export type {
  EstimateOptions,
  JobOptions,
  LimitOptions,
  MapOptions,
  PriceOptions,
  Repost,
  TimeoutOptions,
} from "./requester/options.ts";
export { DEFAULT_LIMITS } from "./requester/options.ts";
export type { GoneOutputs } from "./requester/pipeline/again.ts";
export type { PipelineOptions, PipelineProgress, PipelineStage } from "./requester/pipeline/options.ts";
export type { JoinOptions } from "./requester/pipeline/outputs.ts";
export type { PipelineStep } from "./requester/pipeline/step.ts";
export { type CostEstimate, estimateCost, worstCaseOf } from "./requester/plan/cost.ts";
export { DEFAULT_PRICES } from "./requester/plan/default-prices.ts";
export type { Estimate } from "./requester/plan/estimate.ts";
export type { LazyBytes, Stdin, TaskInput, TaskInputs } from "./requester/plan/inputs.ts";
export { expectedWindow } from "./requester/plan/judge.ts";
export { type Odds, type OddsOfJobSettings, type OddsSettings, oddsOf, oddsOfJob } from "./requester/plan/odds.ts";
export type { PriceEstimate } from "./requester/plan/price-estimate.ts";
export type { LoadedProgram, NamedProgram, Program, ProgramLoader } from "./requester/plan/program.ts";
export { runJob } from "./requester/run/run-job.ts";
export type {
  ChallengeCost,
  ChallengePolicy,
  Forgeries,
  Retry,
  RetryPolicy,
  RunEvent,
  RunOptions,
  RunPolicy,
  RunRecord,
  RunStore,
  RunSummary,
} from "./requester/run/types.ts";
export type { ClaimedReward, ClaimOptions } from "./requester/settle/claims.ts";
export { type JobReceipt, type ReceiptBatch, receiptOf } from "./requester/settle/receipt.ts";
export { type MarketSolvency, type Solvency, solvency } from "./requester/settle/solvency.ts";
export { taskCost } from "./requester/settle/task-cost.ts";
export { wasPrepaid } from "./requester/settle/was-prepaid.ts";
export { approveAndStake, checkBalance, requireBalance, requirePrepaid } from "./requester/submit/pay.ts";
export type { PreparedJob } from "./requester/submit/prepare.ts";
export type { PreparedRepost } from "./requester/submit/prepare-repost.ts";
export type { ChunkOptions, RequestedData } from "./requester/track/data-request.ts";
export {
  type Explanation,
  sentence as describeEvent,
  type TimelineEntry,
  whyUnsolved,
} from "./requester/track/explain.ts";
export { type GetJobStateParameters, getJobState } from "./requester/track/job-state.ts";
export { unlessDone } from "./requester/track/late.ts";
export type { ExcludedNode, NodeExclusions } from "./requester/track/node-exclusions.ts";
export { mayHaveSegments, type TaskResult } from "./requester/track/outputs.ts";
export { isDone, type Progress, progressOf, type Stage, stageOf } from "./requester/track/progress.ts";
export type { RequestedOutputs, RequestOutputsOptions, Unshown } from "./requester/track/request-outputs.ts";
export type { WaitTimeouts } from "./requester/track/waiting.ts";
export type { Cancelled, Settled } from "./requester/types/bill.ts";
export type {
  CancelledLongRun,
  DriveOptions,
  FollowOptions,
  LongRun,
  LongRunOptions,
  LongRunState,
  LongTask,
  Pause,
  Segment as LongSegment,
  SegmentJob,
  StartLongRunOptions,
} from "./requester/types/long-run.ts";
export type {
  Accused,
  ChallengeOptions,
  ChallengeProgress,
  Withheld,
} from "./requester/verify/challenge.ts";
export type { ChallengerOptions } from "./requester/verify/challenger.ts";
export type { Contestable } from "./requester/verify/contest.ts";
export type {
  BoughtResult,
  BuyChecks,
  CheckOptions,
  CheckProgress,
  PoolVerdict,
  PostedCheck,
  WrongResult,
} from "./requester/verify/options.ts";
export type { Recheck, RecheckOptions, RecheckProgress } from "./requester/verify/recheck.ts";
export type { Verification, VerifiedResult, VerifyOptions, VerifyProgress } from "./requester/verify/verify.ts";
export type { Meaning } from "./rpc/answers.ts";
export type { EndpointHealth } from "./rpc/endpoint.ts";
export { RpcPool, type RpcPoolOptions } from "./rpc/pool.ts";
export type { RpcSource } from "./rpc/provider.ts";
export { type Guarantee, guaranteeOf } from "./runtimes/guarantee.ts";
export type { JobManifest } from "./storage/codec/manifest.ts";
export type { InputsReader, StoredTask } from "./storage/read/inputs.ts";
export type { StorageSource } from "./storage/storages.ts";
export { getGasTariff } from "./transactions/gas-tariff.ts";
export * from "./transactions/manager.ts";
export {
  parseTxRecord,
  serialiseTxRecord,
  type TxAttempt,
  type TxCall,
  type TxLog,
  type TxOptions,
  type TxReceipt,
  type TxRecord,
  type TxStatus,
} from "./transactions/record.ts";
export { MemoryTxStore, type TxStore } from "./transactions/store.ts";
export { getWordGas } from "./transactions/word-gas.ts";
