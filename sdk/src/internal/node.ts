// Like index.ts, for code that needs Node.

import type { failedCheck } from "../node/containers/self-test.ts";
import type { CheckpointService } from "../node/files/checkpoint-service.ts";
import type { describeFile as describe } from "../node/files/describe.ts";
import type { downloadFile as download } from "../node/files/download.ts";
import type { stageFiles as stage } from "../node/files/stage.ts";
import type { uploadOutputs as upload } from "../node/files/upload.ts";
import type { checkedResults } from "../requester/segments/links.ts";
import type { readRecord } from "../requester/segments/record.ts";

export { mapAtOnce } from "../concurrent.ts";
export type { StoredFile } from "../files/stored-file.ts";
export {
  hasStoredOutput,
  isLost,
  type StoredFolder,
  streamingComparers,
  UNDELIVERED,
} from "../files/stored-output.ts";
export { pinOfKey } from "../http/pinned-agent.ts";
export {
  isTemporary,
  requirePrivate,
  temporaryBeside,
  writeAtomic,
  writeAtomicSync,
  writePrivate,
} from "../node/atomic.ts";
export { clientOf, isProxy, isThisMachine } from "../node/client-address.ts";
export { type ClientKey, Quota, RateLimit } from "../node/client-limits.ts";
export type { GpuProblem } from "../node/containers/gpu-health.ts";
export { nvidiaOf } from "../node/containers/nvidia.ts";
export type { CheckpointService } from "../node/files/checkpoint-service.ts";
export { firstLine } from "../node/first-line.ts";
export { collectGarbage, noteStreamed } from "../node/garbage.ts";
export { loadInvitations, saveInvitation } from "../node/invitations.ts";
export { readLogin, saveLogin } from "../node/login.ts";
export { usableMemory } from "../node/memory.ts";
export { megabytes } from "../node/packages/progress.ts";
export { unpackTarGzip } from "../node/packages/tar.ts";
export { rawPath } from "../node/raw-path.ts";
export { mayBeInUse, renameWhenFree } from "../node/rename.ts";
export { listFiles } from "../node/scripts/folder.ts";
export { isInside, misencodedName } from "../node/upload/paths.ts";
export { type FilesOptions, localPathOf, sentPlaces } from "../node/upload/places.ts";
export { requireNoSecretFiles, SEARCHED_INPUT_FILES } from "../node/upload/secret-files.ts";
export { isResultsFolder, Selection, type UploadOptions } from "../node/upload/selection.ts";
export { thisUser } from "../node/user.ts";
export { requireNoSecretInput, SEARCHED } from "../requester/plan/input-secrets.ts";
export type { FileTask } from "../requester/plan/inputs.ts";
export { describeTimeLimit } from "../requester/plan/time-limit.ts";
export { checkpointNotice, LeftCheckpoints } from "../requester/pools/left-checkpoints.ts";
export { checkedSections } from "../requester/verify/python-result.ts";
export { cudaObstacle, type Nvidia } from "../runtimes/cuda.ts";
export { describeOtherMaker, makerOfGpu, makerOfOffered, suits } from "../runtimes/gpu-makers.ts";

/** Loaded on demand: commands that only handle files import this entry too. */
export const readRunRecord: typeof readRecord = async (job, options) =>
  (await import("../requester/segments/record.ts")).readRecord(job, options);
export const describeFile: typeof describe = async (...asked) =>
  (await import("../node/files/describe.ts")).describeFile(...asked);
export const downloadFile: typeof download = async (...asked) =>
  (await import("../node/files/download.ts")).downloadFile(...asked);
export const uploadOutputs: typeof upload = async (...asked) =>
  (await import("../node/files/upload.ts")).uploadOutputs(...asked);
export const checkpointService = async (
  ...asked: ConstructorParameters<typeof CheckpointService>
): Promise<CheckpointService> => new (await import("../node/files/checkpoint-service.ts")).CheckpointService(...asked);
export const stageFiles: typeof stage = async (...asked) =>
  (await import("../node/files/stage.ts")).stageFiles(...asked);
export const readCheckedResults: typeof checkedResults = async (...asked) =>
  (await import("../requester/segments/links.ts")).checkedResults(...asked);

/** Loaded on demand: most users of this entry point never plan a job. */
export const pipelines = (): Promise<typeof import("../requester/pipeline/pipeline.ts")> =>
  import("../requester/pipeline/pipeline.ts");

/** Loaded on demand: only the coordinator of a public fleet pays lists. */
export const directLists = (): Promise<typeof import("../pay/lists/direct.ts")> => import("../pay/lists/direct.ts");

/** Loaded on demand, because it needs ethers. */
export const loginKeys = (): Promise<typeof import("../node/login-key.ts")> => import("../node/login-key.ts");

/** Why the container runtime could not be opened, and the fix. Loaded on demand. */
export const explainHostFailure = async (error: Error): Promise<ReturnType<typeof failedCheck>> =>
  (await import("../node/containers/self-test.ts")).failedCheck(error);
export type { FileContent } from "../node/atomic.ts";
export type { Gpu } from "../node/containers/gpus.ts";
export type { ContainerCheck } from "../node/containers/self-test.ts";
export { namesDataFolder } from "../node/containers/sent-files.ts";
export { unstartedResult } from "../node/containers/task-result.ts";
export { acquireLock } from "../node/file-lock.ts";
export { type CodeLine, readCode } from "../node/images/expectations/code.ts";
export { readsFileTimes } from "../node/images/file-times.ts";
export { referenceOf, resolveImage } from "../node/images/reference.ts";
export { isRScript } from "../node/images/script.ts";
export { isRunning } from "../node/is-running.ts";
export type { OpenOptions } from "../node/members.ts";
export type { NetworkDefinition } from "../node/networks.ts";
export type { Following } from "../node/packages/progress.ts";
export type { PasswordSource } from "../node/passwords.ts";
export type { PayFile } from "../node/pay-store.ts";
export type { BuildSnapshotOptions } from "../node/scripts/snapshot.ts";
export type { StreamResult } from "../requester/streams/types.ts";
