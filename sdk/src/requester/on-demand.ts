/**
 * What posting, checking and coming back to a job takes. Only loaded by `import()`, and together: pages that show jobs do
 * without it, and many small files would take more room than one.
 */

export { fetchExcludedNodes, lab } from "../extensions/requester.ts";
export { Reposts } from "./children/repost/reposts.ts";
export { linkedSalt } from "./children/retry-link.ts";
export { stopWithChildren } from "./children/stop.ts";
export { replayOf } from "./local/replay.ts";
export { loadHere, runOn, runtimeOf, THREAD_RUNTIME } from "./local/runtime.ts";
export { readLogs } from "./logs/read.ts";
export { JobEngine } from "./loop/engine.ts";
export { estimateJob } from "./plan/estimate.ts";
export { SEARCHED, searchedInputs } from "./plan/input-secrets.ts";
export { onlyFirstSegment, stoppedRun } from "./plan/segment-errors.ts";
export { Posting } from "./posting/posting.ts";
export { startRun, submitJob } from "./posting/submit.ts";
export { verifyLaterSegments } from "./results/later-segments.ts";
export { findByKey, isPosted, isSameWork } from "./submit/key.ts";
export { prepareJob } from "./submit/prepare.ts";
export { prepareRepost } from "./submit/prepare-repost.ts";
export { answeringDuring } from "./track/answering.ts";
export { requestData } from "./track/data-request.ts";
export { explainTask } from "./track/explain-task.ts";
export { excludedAmong, nodesOfTasks } from "./track/nodes.ts";
export { saltOf } from "./track/salt.ts";
export { hasSuspects } from "./track/suspects.ts";
export { challengeResults } from "./verify/challenge.ts";
export { challengerOf } from "./verify/challenger.ts";
export { contestable } from "./verify/contest.ts";
export { pledgeAgainst } from "./verify/pledge.ts";
export { recheckTask } from "./verify/recheck.ts";
export { verifyJob } from "./verify/verify.ts";
