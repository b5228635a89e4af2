export { ProviderBook } from "./blocks/source.ts";
export { contentCid } from "./blocks/write-file.ts";
export { parseCid } from "./cid.ts";
export { decodeInputsChunk, encodeInputsChunk } from "./codec/inputs-chunk.ts";
export {
  decodeInputsIndex,
  decodeJobManifest,
  encodeInputsIndex,
  encodeJobManifest,
  type InputsIndex,
  type JobManifest,
  jobManifest,
  manifestDigest,
} from "./codec/manifest.ts";
export {
  bundleTree,
  decodeOutputsBundle,
  encodeOutputsBundle,
  leavesOf,
  type OutputsBundle,
  type TaskResult,
} from "./codec/outputs-bundle.ts";
export { isStorageErrorCode, StorageError, type StorageErrorCode, storageErrors } from "./errors.ts";
export { type FirstOfOptions, firstOf } from "./first-of.ts";
export { fetchGroup, type ServiceGroup } from "./http/group.ts";
export * from "./http/http-storage.ts";
export { fetchReceipt, findKept, type WantedReceipt } from "./http/keeper.ts";
export { type KuboStorageOptions, kuboStorage } from "./kubo-storage.ts";
export { buildManifestUri, type ManifestUri, parseManifestUri } from "./manifest-uri.ts";
export { type ExpectedJob, type OutputsPush, type PushDomain, signPush } from "./outputs/push.ts";
export { type Receipt, type ReceiptPlace, signReceipt } from "./outputs/receipt.ts";
export { ChunkPlan, MAX_REGION_BYTES } from "./publish/chunk-plan.ts";
export * from "./publish/inputs.ts";
export { type Published, publishJobManifest, publishOutputs, publishProgram } from "./publish/objects.ts";
export { type PublishedTask, regionBytes } from "./publish/regions.ts";
export { deriveSeed } from "./publish/seeds.ts";
export type { InputsCheckpoint, InputsChunk } from "./publish/uploads.ts";
export { type InputsReader, type OpenInputsOptions, openInputs, type StoredTask } from "./read/inputs.ts";
export * from "./read/objects.ts";
export { type AssignmentLookup, type AssignmentRef, chainLookup, type HeldAssignment } from "./service/assignments.ts";
export type { GroupMember, GroupOptions, GroupStatus } from "./service/group.ts";
export type {
  HeliaStorageOptions,
  NodeStatus,
  RelayNetwork,
  Retention,
  StorageLogger,
  StorageService,
  StorageServiceOptions,
} from "./service/types.ts";
export type * from "./storage.ts";
