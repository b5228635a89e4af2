/**
 * What posting, checking and coming back to a job takes. Only loaded by `import()`, and together: pages that show jobs do
 * without it, and many small files would take more room than one.
 */
export { challengeResults, challengerOf } from "./challenge.ts";
export { Checker } from "./check/checker.ts";
export { measuredResults } from "./check/measured.ts";
export { contestable } from "./contest.ts";
export { requestData } from "./data-request.ts";
export { deliveredOutputs } from "./delivered-outputs.ts";
export { estimateJob } from "./estimate.ts";
export { findBySalt, isPosted, requireSameWork, saltOf, seedingOf } from "./key.ts";
export { pledgeAgainst } from "./pledge.ts";
export { prepareJob } from "./prepare.ts";
export { requireReachable } from "./reach.ts";
export { bringReceipts } from "./receipts.ts";
export { recheckTask } from "./recheck.ts";
export { replayOf } from "./replay.ts";
export { verifyJob } from "./verify.ts";
