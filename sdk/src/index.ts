export { getGasFunds, toCoins, toCon } from "./client/actions/exchange.ts";
export {
  getInitialState,
  getNextState,
  getOutcome,
  machineActions,
  type ShownStep,
  verifyStep,
} from "./client/actions/machine.ts";
export { deposit, getCredit, getPrepaid, withdraw, withdrawPrepaid } from "./client/actions/market/accounts.ts";
export {
  getAssignment,
  getAuditStatus,
  getBatch,
  getResultRoot,
  getWindowEnd,
} from "./client/actions/market/batches.ts";
export {
  type Delivery,
  deliver,
  getDelivery,
  revealAndDeliver,
  showOutputs,
} from "./client/actions/market/delivery.ts";
export { type GetJobSpecParameters, type GetJobSpecReturn, getJobSpec } from "./client/actions/market/getJobSpec.ts";
export {
  close,
  closePrepaid,
  fund,
  getJob,
  getRefundable,
  getWorstCase,
  post,
  postPrepaid,
  postWithPermit,
  refund,
} from "./client/actions/market/jobs.ts";
export {
  collectFees,
  getChainParameters,
  getFees,
  getMarketVersion,
  getResolverClosed,
  getResolverStatus,
  getTerms,
} from "./client/actions/market/rules.ts";
export { SCAN_BATCHES, scanBatches } from "./client/actions/market/scan.ts";
export {
  announce,
  type ClaimAndCommitParameters,
  type ClaimParameters,
  type CommitParameters,
  claim,
  claimAndCommit,
  claimFree,
  claimFreeAndCommit,
  commit,
  expire,
  getDrawn,
  getHandBackAllowance,
  handBack,
  type RevealParameters,
  release,
  reveal,
  type SettleParameters,
  settle,
} from "./client/actions/market/work.ts";
export { marketActions } from "./client/actions/market.ts";
export type { WriteParameters } from "./client/actions/parameters.ts";
export {
  authorise,
  getAllotment,
  getAllotmentOf,
  getMarketCap,
  getOwnerOf,
  revoke,
  setAllotment,
  setMarketCap,
} from "./client/actions/registry/operators.ts";
export { operatorTypedData, signOperator } from "./client/actions/registry/signOperator.ts";
export {
  burnQuarantined,
  getAccount,
  getLotteryStake,
  getRegistryConstants,
  getRegistryLiabilities,
  getTotalStake,
  getUnbonding,
  stake,
  stakeWithPermit,
  unbond,
  withdrawUnbonded,
} from "./client/actions/registry/stake.ts";
export { registryActions } from "./client/actions/registry.ts";
export { claimReward, getClaimable, monthOf } from "./client/actions/rewards.ts";
export { bindActions } from "./client/actions/roles.ts";
export { approve, getAllowance, getBalance, signPermit, tokenActions, transfer } from "./client/actions/token.ts";
export { type Client, type ClientOptions, LOCAL_CHAIN_ID } from "./client/client.ts";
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
  registryEvents,
} from "./client/events/get.ts";
export { type PostedJob, watchJobs } from "./client/events/jobs.ts";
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
export { ContractError, contractErrorCode, contractErrors, isContractError } from "./errors/contracts.ts";
export { describeError, exitCodeOf, isAbort } from "./errors/describe.ts";
export { ConunError, type ConunErrorParts, type ExitCode, errorTable, exitCode } from "./errors/error.ts";
export { failure } from "./errors/failure.ts";
export { sdkErrors } from "./errors/registry.ts";
export { chainError, decodeRevert, silenceOf } from "./errors/revert.ts";
export { History } from "./history/history.ts";
export type { HistorySource } from "./history/questions.ts";
export { getPoolsContract, hasPools } from "./pools/contract.ts";
export { acceptPool, addPoolMember, createPool, offerPool, removePoolMember } from "./pools/manage.ts";
export { findPool, getPoolMembers, isPoolMember, listPools, type PoolParameters } from "./pools/read.ts";
export { isPoolName } from "./pools/reference.ts";
export { getPoolWorkers, getWorkerProfile, setWorkerProfile } from "./pools/workers.ts";
export { isPrivate } from "./private/spec.ts";
export type { ContractAt, ContractName } from "./protocol/abi/contracts.ts";
export { CON, con, formatCon, fromUnits, PRICED_STEPS, toUnits, UNIT } from "./protocol/amounts.ts";
export { current as currentAssignments } from "./protocol/batch.ts";
export type { ContractEvent } from "./protocol/events.ts";
export type { JobSpec } from "./protocol/market.ts";
export {
  type Address,
  type AllotmentId,
  type AssignmentId,
  address,
  allotmentId,
  assignmentId,
  type Commitment,
  type Hex,
  hash,
  type JobId,
  jobId,
  NOBODY,
  type ProgramId,
  type ResultRoot,
  resultRoot,
  sameAddress,
  ZERO_HASH,
} from "./protocol/primitives.ts";
export { batchCount, batchOf, batchRange, decodeJobSpec, encodeJobSpec, jobIdOf } from "./protocol/spec.ts";
export type { JobState } from "./protocol/state.ts";
export { type ConnectOptions, Conun, type JobsFilter, type SubmitOptions } from "./requester/conun.ts";
export { type GatherOptions, Job, type ResultsOptions, type WaitOptions } from "./requester/job.ts";
export type { TriedTask } from "./requester/local/measure.ts";
export type { Replay } from "./requester/local/replay.ts";
export type { LogEntry, LogOptions } from "./requester/logs/types.ts";
export { DEFAULT_LIMITS, type EstimateOptions, type MapOptions } from "./requester/options.ts";
export type { PipelineOptions, PipelineStage } from "./requester/pipeline/options.ts";
export type { JoinOptions } from "./requester/pipeline/outputs.ts";
export type { PipelineStep } from "./requester/pipeline/step.ts";
export { estimateCost, worstCaseOf } from "./requester/plan/cost.ts";
export { DEFAULT_PRICES } from "./requester/plan/default-prices.ts";
export type { Estimate } from "./requester/plan/estimate.ts";
export type { TaskInputs } from "./requester/plan/inputs.ts";
export { expectedWindow } from "./requester/plan/judge.ts";
export { oddsOf, oddsOfJob } from "./requester/plan/odds.ts";
export type { LoadedProgram, NamedProgram, Program } from "./requester/plan/program.ts";
export { runJob } from "./requester/run/run-job.ts";
export type { RunOptions, RunSummary } from "./requester/run/types.ts";
export type { ClaimOptions } from "./requester/settle/claims.ts";
export { type JobReceipt, receiptOf } from "./requester/settle/receipt.ts";
export { type Solvency, solvency } from "./requester/settle/solvency.ts";
export { taskCost } from "./requester/settle/task-cost.ts";
export { wasPrepaid } from "./requester/settle/was-prepaid.ts";
export { approveAndStake, checkBalance, requireBalance, requirePrepaid } from "./requester/submit/pay.ts";
export type { PreparedJob } from "./requester/submit/prepare.ts";
export type { PreparedRepost } from "./requester/submit/prepare-repost.ts";
export type { ChunkOptions, RequestedData } from "./requester/track/data-request.ts";
export { type Explanation, sentence as describeEvent, whyUnsolved } from "./requester/track/explain.ts";
export { type GetJobStateParameters, getJobState } from "./requester/track/job-state.ts";
export { unlessDone } from "./requester/track/late.ts";
export type { NodeExclusions } from "./requester/track/node-exclusions.ts";
export type { TaskResult } from "./requester/track/outputs.ts";
export { isDone, type Progress, progressOf, stageOf } from "./requester/track/progress.ts";
export type { RequestedOutputs, RequestOutputsOptions } from "./requester/track/request-outputs.ts";
export type { Cancelled, Settled } from "./requester/types/bill.ts";
export type { LongRun, LongRunOptions, StartLongRunOptions } from "./requester/types/long-run.ts";
export type { Accused } from "./requester/verify/challenge.ts";
export type { ChallengerOptions } from "./requester/verify/challenger.ts";
export type { Contestable } from "./requester/verify/contest.ts";
export type { Recheck, RecheckOptions } from "./requester/verify/recheck.ts";
export type { Verification, VerifyOptions } from "./requester/verify/verify.ts";
export { RpcPool } from "./rpc/pool.ts";
export { type Guarantee, guaranteeOf } from "./runtimes/guarantee.ts";
export type { JobManifest } from "./storage/codec/manifest.ts";
export type { InputsReader } from "./storage/read/inputs.ts";
export type { StorageSource } from "./storage/storages.ts";
export { getGasTariff } from "./transactions/gas-tariff.ts";
export { createTransactionManager } from "./transactions/manager.ts";
export { parseTxRecord, serialiseTxRecord, type TxReceipt } from "./transactions/record.ts";
export { MemoryTxStore, type TxStore } from "./transactions/store.ts";
export { getWordGas } from "./transactions/word-gas.ts";
