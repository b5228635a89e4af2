// What `@conun/storage-node` is built of, beside its own sources. Programs use `@conun/sdk/storage`.

export { actAsValidator } from "../../access/validator-proof.ts";
export { bareAddress, clientNetwork } from "../../client-network.ts";
export { LONGEST_QUEUE } from "../../protocol/queue.ts";
export type { OpenedRun } from "../../requester/relayed.ts";
export { decodeFileNode, MAX_DEPTH } from "../blocks/file-node.ts";
export { type GetBlock, type OpenFile, openFile, type ReadOptions, readFile, readRange } from "../blocks/read-file.ts";
export { type BlockSource, fetchBlock, ProviderBook } from "../blocks/source.ts";
export { contentCid, writeFile } from "../blocks/write-file.ts";
export { checkBlock, DAG_PB, LEAF_BYTES, MAX_BLOCK_BYTES, parseCid } from "../cid.ts";
export { checkJsonSize, listOf } from "../codec/json.ts";
export {
  decodeInputsIndex,
  decodeJobManifest,
  MANIFEST_VERSION,
  MAX_INDEX_BYTES,
  MAX_MANIFEST_BYTES,
  manifestObjects,
} from "../codec/manifest.ts";
export { bundleLimits, checkedBundle } from "../codec/outputs-bundle.ts";
export { StorageError, type StorageErrorCode, storageError } from "../errors.ts";
export { firstOf } from "../first-of.ts";
export { announceBlock, type Holder } from "../http/holders.ts";
export { httpStorage } from "../http/http-storage.ts";
export { httpBlockSource, readBytes, readJson, send } from "../http/requests.ts";
export { isHttpAddress, isPeerAddress, MAX_PROVIDERS } from "../manifest-uri.ts";
export { outputsHead, outputsHeadSize, streamOutputsHead } from "../outputs/head.ts";
export { MAX_JOINED_BUNDLE, storeJoined } from "../outputs/join.ts";
export { type ExpectedJob, type OutputsPush, SIGNATURE_HEADER, signerOfPush } from "../outputs/push.ts";
export { type Receipt, type ReceiptPlace, type SignedBundle, signerOfKey, signReceipt } from "../outputs/receipt.ts";
export { storeResumed } from "../outputs/resume.ts";
export { StoredBundle, storedRoot } from "../outputs/stored-bundle.ts";
export { DEFAULT_MAX_BYTES, DEFAULT_TIMEOUT, reasonOf, storageErrorIn, within } from "../signals.ts";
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
} from "../storage.ts";
export type { AssignmentLookup } from "./assignments.ts";
export type { GroupMember, GroupOptions, GroupStatus } from "./group.ts";
export { digestSigner, memberDigest, signerOfDigest } from "./member-proof.ts";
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
} from "./types.ts";

/** The relay's side of long runs. It takes most of the SDK, so it is loaded with the first run. */
export const loadRelayed = (): Promise<typeof import("../../requester/relayed.ts")> =>
  import("../../requester/relayed.ts");
