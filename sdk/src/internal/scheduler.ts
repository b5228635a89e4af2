// Like index.ts, for a lab's scheduler and those who connect to it.

export { type BlockSpan, isJobEvent } from "../client/events/statement-spans.ts";
export { digestOf } from "../node/packages/download.ts";
export { SchedulerLink } from "../node/scheduler/link.ts";
export { storageKeys } from "../node/scheduler/storage-keys.ts";
export { wholeOf } from "../private/blobs.ts";
export { openJobEnvelope } from "../private/scheduled.ts";
export { roundSteps } from "../private/spec.ts";
export { isStatementJob, STATEMENT_PROGRAM } from "../protocol/statement-job.ts";
export { checksFor, DEFAULT_CONFIDENCE } from "../requester/verify/confidence.ts";
export {
  disputeId,
  type Finding,
  findingSchema,
  isSuspect,
  SCHEDULER_FINDINGS_PATH,
} from "../scheduler/check-state.ts";
export {
  hasEnded,
  type JobStatus,
  type JobSummary,
  MAX_LISTED_JOBS,
  NAMES_AT_ONCE,
  SCHEDULER_JOBS_PATH,
} from "../scheduler/job-list.ts";
export { JobSession } from "../scheduler/job-session.ts";
export {
  type MachineJob,
  MachineSession,
  type MachineTask,
  type Outcome,
  type TaskRun,
} from "../scheduler/machine-session.ts";
export {
  billedThreadsOf,
  type CheckState,
  type ClientMessage,
  clientMessageSchema,
  type JobSettings,
  jobNameSchema,
  type MachineMessage,
  type MachineOffer,
  machineMessageSchema,
  NO_OFFER,
  type Obstacle,
  type Offer,
  RESOURCES,
  type RefusalCode,
  type RepeatSettings,
  type Resources,
  SCHEDULER_LIMITS,
  SCHEDULER_PATH,
  type TaskResult,
  type TaskStart,
  type ToClient,
  type ToMachine,
  WITHDRAWN,
} from "../scheduler/messages.ts";
export { KEPT_SECONDS, keptUntil, type PayloadHead, Payloads, storageUrlOf } from "../scheduler/payloads.ts";
export { type ReceivedInput, splitInput } from "../scheduler/task-input.ts";
export {
  type RetryPage,
  readRetryPage,
  readTaskReport,
  SCHEDULER_DISPUTED_PATH,
  SCHEDULER_INPUTS_PATH,
  SCHEDULER_TASK_PATH,
  type TaskReport,
} from "../scheduler/task-list.ts";
export { ownWords } from "../scripts/places.ts";
