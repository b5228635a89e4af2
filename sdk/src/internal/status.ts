// Like index.ts, for the machines and the queue of a network. It runs in browsers.

export { skipStatements } from "../client/events/statement-spans.ts";
export { chainTime } from "../client/time.ts";
export { inputFilesOf } from "../files/file-list.ts";
export { findPosting, LOOK_BACK_BLOCKS, postingsIn } from "../history/postings.ts";
export { countAudits } from "../protocol/audit-counts.ts";
export { JobTree, STREAM_ROLES } from "../requester/children/tree.ts";
export { isInTrustedLab } from "../requester/results/trusted-lab.ts";
export { whyUnclaimable } from "../requester/track/explain-task.ts";
export { mayHaveSegments } from "../requester/track/outputs.ts";
export { isAllRevealed } from "../requester/track/progress.ts";
export { assuranceOf, assuranceOfAll } from "../requester/verify/assurance.ts";
export { prepareScheduledRetry, type RetryRefusal, readScheduledResult } from "../scheduler/from-browser.ts";
export {
  countScheduledTasks,
  findScheduledJob,
  freeScheduledJobs,
  fundScheduledJob,
  hasEnded,
  type JobSummary,
  listScheduledJobs,
  MAX_LISTED_JOBS,
  mayManageJob,
  ownScheduledJobs,
  requireFundable,
  shareScheduledJob,
  stopScheduledJob,
} from "../scheduler/job-list.ts";
export { describeObstacle } from "../scheduler/obstacles.ts";
export { readScheduledLogs } from "../scheduler/read-logs.ts";
export { shortLine, someNames } from "../short-text.ts";
export { Families } from "../status/families.ts";
export type { ReportedRun } from "../status/followed-jobs.ts";
export { type JobReport, JobReports } from "../status/job-reports.ts";
export { readStates } from "../status/job-states.ts";
export { readBudgetReason, readWaitingReasons } from "../status/job-waiting.ts";
export { type Cause, LoggedRuns } from "../status/logged-runs.ts";
export { describeMachineState, machineOf, stateOf } from "../status/machines.ts";
export { Names, readNames } from "../status/names.ts";
export { type StatusOptions, StatusReader } from "../status/reader.ts";
export { describeReason } from "../status/reasons.ts";
export { type HeardWorker, hearWorkers, knowsAllWorkers, Roster } from "../status/roster.ts";
export { budgetAdvice, waitingAdvice } from "../status/stall.ts";
export { STREAM_ACTIVE_SECONDS } from "../status/streams.ts";
export type { TaskTally } from "../status/tally.ts";
export { liveClaims, stageText, sumCounts, taskCounts, unclaimedInHand } from "../status/tasks.ts";
export type * from "../status/types.ts";
export { causeOfRefusal, isRoutine } from "../storage/service/waiting-causes.ts";
export { encodeReport, type ReportedJob, reportedId, type WorkerReport } from "../storage/service/worker-report.ts";
