/**
 * What posting, checking and coming back to a job takes. Only loaded by `import()`, and together: pages that show jobs do
 * without it, and many small files would take more room than one.
 */

export { estimateJob } from "./plan/estimate.ts";
export { isSameProgram } from "./plan/segments.ts";
export { poolBatch, poolResults } from "./pools/results.ts";
export { FraudGuard } from "./run/fraud-guard.ts";
export { settleChecks } from "./settle/checks.ts";
export { bringReceipts } from "./settle/receipts.ts";
export { TrialFollower } from "./submit/early.ts";
export { findBySalt, isPosted, requireSameWork, saltOf, seedingOf } from "./submit/key.ts";
export { prepareJob } from "./submit/prepare.ts";
export { requireReachable } from "./submit/reach.ts";
export { requestData } from "./track/data-request.ts";
export { deliveredOutputs } from "./track/delivered-outputs.ts";
export { fetchWithoutOutputs } from "./track/fetch-leaves.ts";
export { confirmedResults, lastResult, readLongResults, runEnded } from "./track/long-results.ts";
export { readResults } from "./track/results.ts";
export { onlyFirstSegment, stoppedRun, taskContinues } from "./track/segment-errors.ts";
export { challengeResults } from "./verify/challenge.ts";
export { challengerOf } from "./verify/challenger.ts";
export { contestable } from "./verify/contest.ts";
export { verifyLaterSegments } from "./verify/later-segments.ts";
export { pledgeAgainst } from "./verify/pledge.ts";
export { recheckTask } from "./verify/recheck.ts";
export { replayOf } from "./verify/replay.ts";
export { loadHere, runOn, runtimeOf, THREAD_RUNTIME } from "./verify/runtime.ts";
export { verifyJob } from "./verify/verify.ts";
