// What the other packages of this repository share. It is not offered to users, and can change in any release.

export { actAsValidator } from "../access/validator-proof.ts";
export { LONGEST_QUEUE } from "../protocol/queue.ts";
export type { OpenedRun } from "../requester/relayed.ts";
export { decodeFileNode, MAX_DEPTH } from "../storage/blocks/file-node.ts";
export {
  type GetBlock,
  type OpenFile,
  openFile,
  type ReadOptions,
  readFile,
  readRange,
} from "../storage/blocks/read-file.ts";
export { type BlockSource, fetchBlock, ProviderBook } from "../storage/blocks/source.ts";
export { contentCid, writeFile } from "../storage/blocks/write-file.ts";
export { checkBlock, DAG_PB, LEAF_BYTES, MAX_BLOCK_BYTES, parseCid } from "../storage/cid.ts";
export { checkJsonSize, listOf } from "../storage/codec/json.ts";
export {
  decodeInputsIndex,
  decodeJobManifest,
  MAX_INDEX_BYTES,
  MAX_MANIFEST_BYTES,
  manifestObjects,
} from "../storage/codec/manifest.ts";
export { bundleLimits, checkedBundle, type OutputsBundle, type TaskResult } from "../storage/codec/outputs-bundle.ts";
export { StorageError, type StorageErrorCode, storageError } from "../storage/errors.ts";
export { firstOf } from "../storage/first-of.ts";
export type { ServiceGroup } from "../storage/http/group.ts";
export { announceBlock, type Holder } from "../storage/http/holders.ts";
export { httpStorage, type PushOutputs } from "../storage/http/http-storage.ts";
export type { WantedReceipt } from "../storage/http/keeper.ts";
export { httpBlockSource, readBytes, readJson, send } from "../storage/http/requests.ts";
export { isHttpAddress, isPeerAddress, MAX_PROVIDERS } from "../storage/manifest-uri.ts";
export { outputsHead, outputsHeadSize, streamOutputsHead } from "../storage/outputs/head.ts";
export { MAX_JOINED_BUNDLE, storeJoined } from "../storage/outputs/join.ts";
export { type ExpectedJob, type OutputsPush, SIGNATURE_HEADER, signerOfPush } from "../storage/outputs/push.ts";
export {
  type Receipt,
  type ReceiptPlace,
  type SignedBundle,
  signerOfKey,
  signReceipt,
} from "../storage/outputs/receipt.ts";
export { storeResumed } from "../storage/outputs/resume.ts";
export { StoredBundle, storedRoot } from "../storage/outputs/stored-bundle.ts";
export type { InputsCheckpoint, InputsChunk } from "../storage/publish/uploads.ts";
export type { AssignmentLookup } from "../storage/service/assignments.ts";
export type { GroupMember, GroupOptions, GroupStatus } from "../storage/service/group.ts";
export { digestSigner, memberDigest, signerOfDigest } from "../storage/service/member-proof.ts";
export type {
  HeliaStorageOptions,
  LedgerTotals,
  NodeStatus,
  RelayNetwork,
  Retention,
  StorageLogger,
  StorageService,
  StorageServiceOptions,
  UploadTerms,
} from "../storage/service/types.ts";
export { DEFAULT_MAX_BYTES, DEFAULT_TIMEOUT, reasonOf, storageErrorIn, within } from "../storage/signals.ts";
export type {
  AbortOptions,
  Content,
  GetOptions,
  Pin,
  PinOptions,
  PutOptions,
  RelayedRun,
  Storage,
  StorageNode,
  Stored,
} from "../storage/storage.ts";

/** The relay's side of long runs. It takes most of the SDK, so it is loaded with the first run. */
export const loadRelayed = (): Promise<typeof import("../requester/relayed.ts")> => import("../requester/relayed.ts");
export { mismatchError, mismatchOfService, UPGRADE_HINT } from "../storage/protocol.ts";
