// Like pools.ts: the job request and the posting path that all front ends share.
import type { getTypicalBatch as get } from "../requester/plan/typical-batch.ts";

export { sameName } from "../requester/children/same.ts";
export { ChallengeLimit } from "../requester/loop/challenge-limit.ts";
export { readTask, toTask } from "../requester/plan/inputs.ts";
export { chooseSeed, drawSeed, seedOfKey } from "../requester/plan/job-seed.ts";
export {
  Posting,
  type PostingHooks,
  type PostingStore,
  type Resumed,
  type StoredPosting,
} from "../requester/posting/posting.ts";
export { type Features, featuresOf, refusalOf, usesNetworkPool } from "../requester/request/check.ts";
export { inBytes, toOptions } from "../requester/request/convert.ts";
export {
  FIELD_NAMES,
  FIELDS,
  type FieldName,
  flagOf,
  type JobRequest,
  keyOf,
  parseField,
} from "../requester/request/fields.ts";
export { CONFLICTS } from "../requester/request/rules.ts";
export { ADDRESS, AMOUNT, COMPUTE, SHARE, STEPS, type ValueType } from "../requester/request/values.ts";
export { commandName, defaultJobName } from "../requester/submit/job-name.ts";
export { checksFor, isLocalConfidence, requireConfidence } from "../requester/verify/confidence.ts";
export { deriveSeed } from "../storage/publish/seeds.ts";

/** Loaded on demand, because it needs the planner. */
export const getTypicalBatch: typeof get = async (...asked) =>
  (await import("../requester/plan/typical-batch.ts")).getTypicalBatch(...asked);
export { mayBuyChecks } from "../requester/children/check-buyer.ts";
export { plannedConfidence } from "../requester/plan/audits.ts";
export { extraAuditShare } from "../requester/plan/judge.ts";
export { idOf } from "../requester/posting/submit.ts";
export { isIdOf, workIdOf } from "../runtimes/describe.ts";
export { identifyingForm } from "../storage/codec/earlier-versions.ts";
