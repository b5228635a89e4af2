// Like index.ts. It is separate because it loads all that posts and follows jobs.

export { fitProgram } from "../node/files/stage.ts";
export { type Checking, type CheckTally, NO_CHECKS } from "../node/scheduler/check-options.ts";
export { SAMPLE } from "../node/scheduler/check-sample.ts";
export { requireFittingMachine } from "../node/scheduler/fitting-machine.ts";
export { JobCodec } from "../node/scheduler/job-codec.ts";
export { JobHandle } from "../node/scheduler/job-handle.ts";
export { KeptTasks } from "../node/scheduler/kept-tasks.ts";
export { findKeyedJob, type KeyedJob, keyedJobFor, keyReused } from "../node/scheduler/keyed-job.ts";
export { runTrial } from "../node/scheduler/local-trial.ts";
export { explanationOf } from "../node/scheduler/market-terms.ts";
export { type AddedTask, MixedJob } from "../node/scheduler/mixed-job.ts";
export { replayTask } from "../node/scheduler/replay-task.ts";
export { scheduledEstimate } from "../node/scheduler/scheduled-estimate.ts";
export { ScheduledJob } from "../node/scheduler/scheduled-job.ts";
export { type TaskTerms, termsOf, type Work } from "../node/scheduler/task-terms.ts";
export { watchScheduledJob } from "../node/scheduler/watch-job.ts";
export { StreamEngine } from "../requester/streams/engine.ts";
export { canAppend } from "../requester/streams/lab.ts";
export type { StreamParts } from "../requester/streams/types.ts";
export type { ScheduledResult } from "../scheduler/decode-result.ts";
export { honours, isSchedulable, schedulerFor, schedulerOf } from "../scheduler/eligibility.ts";
export { newJobId } from "../scheduler/job-session.ts";
