export { ProviderBook } from "./blocks/source.ts";
export { contentCid } from "./blocks/write-file.ts";
export { parseCid } from "./cid.ts";
export { decodeInputsChunk, encodeInputsChunk } from "./codec/inputs-chunk.ts";
export {
  decodeInputsIndex,
  decodeJobManifest,
  encodeInputsIndex,
  encodeJobManifest,
  type JobManifest,
  jobManifest,
  manifestDigest,
} from "./codec/manifest.ts";
export { bundleTree, decodeOutputsBundle, encodeOutputsBundle, leavesOf } from "./codec/outputs-bundle.ts";
export { isStorageErrorCode, StorageError, storageErrors } from "./errors.ts";
export { firstOf } from "./first-of.ts";
export { fetchGroup } from "./http/group.ts";
export { type HttpStorageOptions, httpStorage, type ServiceClient } from "./http/http-storage.ts";
export { fetchReceipt, findKept } from "./http/keeper.ts";
export { type KuboStorageOptions, kuboStorage } from "./kubo-storage.ts";
export { buildManifestUri, parseManifestUri } from "./manifest-uri.ts";
export { signPush } from "./outputs/push.ts";
export { signReceipt } from "./outputs/receipt.ts";
export { ChunkPlan, MAX_REGION_BYTES } from "./publish/chunk-plan.ts";
export { publishInputs } from "./publish/inputs.ts";
export { publishJobManifest, publishOutputs, publishProgram } from "./publish/objects.ts";
export { regionBytes } from "./publish/regions.ts";
export { deriveSeed } from "./publish/seeds.ts";
export { type InputsReader, openInputs } from "./read/inputs.ts";
export { byFirstUri, fetchJobManifest, fetchOutputs, fetchProgram } from "./read/objects.ts";
export { chainLookup } from "./service/assignments.ts";
export type { AbortOptions, Content, GetOptions, Pin, PinOptions, PutOptions, Storage, Stored } from "./storage.ts";
