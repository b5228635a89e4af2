export { AccountKey, accountKeyOf, stableAccountKeyOf } from "./account-key.ts";
export { type BlobKey, decryptBlob, encryptBlob, encryptedBlobSize } from "./blobs.ts";
export { PrivateJob } from "./private-job.ts";
export { isPrivate, taskLimitsOf } from "./spec.ts";
