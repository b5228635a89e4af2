export { AccountKey, accountKeyOf, stableAccountKeyOf } from "./account-key.ts";
export { decryptBlob, encryptBlob, encryptedBlobSize } from "./blobs.ts";
export { getJobReaders, PrivatePosting } from "./posting.ts";
export { PrivateJob } from "./private-job.ts";
export { decryptResults, openOwnJob } from "./reading.ts";
export { isPrivate, taskLimitsOf } from "./spec.ts";
