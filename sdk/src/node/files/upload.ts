import type { Hex } from "@conun/vm";
import type { Client } from "../../client/client.ts";
import { signing } from "../../client/write.ts";
import { mapAtOnce } from "../../concurrent.ts";
import { type Claim, claimMessage, NO_JOB } from "../../files/protocol.ts";
import { atFileService, type FileService, objectsOf, type Writer } from "../../files/service.ts";
import type { StoredFile } from "../../files/stored-file.ts";
import { logServicesOf } from "../../logs/http.ts";
import { sizeText, totalSize } from "../../sizes.ts";
import { LEAF_BYTES } from "../../storage/cid.ts";
import { StorageError, storageError } from "../../storage/errors.ts";
import { anyMember } from "../../storage/http/group.ts";
import { limitsForNewJob } from "../../storage/protocol.ts";
import { putMissing } from "../../storage/publish/objects.ts";
import type { AbortOptions, Storage } from "../../storage/storage.ts";
import { BlockBatches } from "./batches.ts";
import {
  changedError,
  cutFile,
  type DescribeOptions,
  hashFile,
  storedContent,
  type TransferOptions,
} from "./describe.ts";
import { asIncrements } from "./progress.ts";

export interface LocalFile {
  readonly path: string;
  readonly file: StoredFile;
}

export interface OutputsJob {
  readonly jobId: Hex;
  readonly hint: string;
  /** Who can free the files. Default: the client's account. */
  readonly requester?: Hex | undefined;
  /** Default: the services that `hint` names, without a token. */
  readonly storage?: Storage | undefined;
  /** Unix time in seconds until which the files are kept. */
  readonly until: number;
  /** The slot that the client's account holds, if the job is on the market. */
  readonly claim?: Claim | undefined;
}

export interface UploadOptions extends AbortOptions {
  /** Called with bytes. Those that storage already has count as done. */
  readonly onProgress?: ((done: number, total: number) => void) | undefined;
}

/** From this size on, a service keeps count of what has arrived of a file. */
const LARGE_BYTES = 8 * LEAF_BYTES;
/** About what a block adds in lengths, links and the list of a hold. */
const BLOCK_OVERHEAD_BYTES = 100;
const FILES_AT_ONCE = 4;

/**
 * Stores the input files of a job that is about to be posted. It sends nothing unless all that storage lacks fits.
 *
 * @throws StorageError `STORAGE_FULL` for the service's space, `STORAGE_DENIED` for the user's quota, `STORAGE_BAD_INPUT` if a
 *   file has changed.
 */
export async function uploadInputs(
  client: Client,
  storage: Storage,
  files: readonly LocalFile[],
  options: UploadOptions = {},
): Promise<void> {
  // Before anything has begun, a service that is down is reported at once.
  const quota = (await limitsForNewJob(storage, options))?.quotaBytes;
  const writer = { owner: signing(client).address.toLowerCase(), job: NO_JOB };
  const send = (service: FileService, others: readonly FileService[]): Promise<void> =>
    sendMissing(service, others, writer, files, options);
  if (await atFileService(storage, options, send)) return;
  const bytes = totalSize(objectsOf(files.map(({ file }) => file)));
  if (quota !== undefined && bytes > quota) {
    const message = `The files have ${sizeText(bytes)}, more than the storage service's whole quota of ${sizeText(quota)}.`;
    throw storageError("STORAGE_FULL", message);
  }
  await putEach(storage, files, undefined, options);
}

/** Stores a task's output files, and holds them for its job. Throws as {@link uploadInputs}. */
export async function uploadOutputs(
  client: Client,
  job: OutputsJob,
  paths: readonly string[],
  { keyOf, signal, onBytes }: DescribeOptions = {},
): Promise<StoredFile[]> {
  const describe = async (path: string): Promise<LocalFile> => ({
    path,
    file: await hashFile(path, { keyOf, signal }),
  });
  const local = await mapAtOnce(FILES_AT_ONCE, paths, describe);
  const files = local.map(({ file }) => file);
  const writer = await writerOf(client, job);
  const storage = job.storage ?? storageOf(job);
  const options = { signal, onProgress: asIncrements(onBytes), outputs: job.requester !== undefined };
  const send = async (service: FileService): Promise<void> => {
    await sendMissing(service, [], writer, local, options);
    await service.hold(writer, objectsOf(files), job.until);
  };
  const isHeld = await atFileService(storage, options, (service) =>
    send(service).catch((error: unknown) => {
      // Blocks that were there for another job have been freed meanwhile.
      if (error instanceof StorageError && error.code === "STORAGE_NOT_FOUND") return send(service);
      throw error;
    }),
  );
  if (isHeld) return files;
  await putEach(storage, local, job.until, options);
  return files;
}

function storageOf(job: OutputsJob): Storage {
  const [first, ...others] = logServicesOf(job);
  if (first !== undefined) return anyMember(first, others);
  throw storageError("STORAGE_BAD_INPUT", "The job's manifest URI names no HTTP storage service for its output files.");
}

async function writerOf(client: Client, { jobId, requester, claim }: OutputsJob): Promise<Writer> {
  const { address, signer } = signing(client);
  const owner = { owner: (requester ?? address).toLowerCase(), job: jobId };
  return { ...owner, claim: claim && { ...claim, signature: await signer.signMessage(claimMessage(owner, claim)) } };
}

/** The CIDs of the files that have to be sent, if there is room for them. */
async function planUpload(
  service: FileService,
  others: readonly FileService[],
  files: readonly StoredFile[],
): Promise<Set<string>> {
  const objects = objectsOf(files);
  const lacking = await service.missing(objects);
  let missing = objects.filter(({ cid }) => lacking.has(cid));
  // A hold fetches what another service of the group has.
  for (const other of others) {
    const there = await other.missing(missing).catch(() => lacking);
    missing = missing.filter(({ cid }) => there.has(cid));
  }
  const withOverhead = (bytes = 0): number => bytes + BLOCK_OVERHEAD_BYTES * Math.ceil((bytes + 1) / LEAF_BYTES);
  const bytes = missing.reduce((sum, { cid }) => sum + withOverhead(lacking.get(cid)), 0);
  if (bytes > 0) await service.requireRoom(bytes);
  return new Set(missing.map(({ cid }) => cid));
}

async function sendMissing(
  service: FileService,
  others: readonly FileService[],
  writer: Writer,
  files: readonly LocalFile[],
  options: UploadOptions,
): Promise<void> {
  const missing = await planUpload(
    service,
    others,
    files.map(({ file }) => file),
  );
  const batches = new BlockBatches((file, blocks) => service.upload(writer, file, blocks));
  try {
    await sendEach(files, options, async ({ path, file }, reading) => {
      if (!missing.delete(file.cid)) return file.cid;
      const label = file.size >= LARGE_BYTES ? file.cid : "";
      return cutFile(path, file, reading, (cid, block) => batches.add(label, cid, block));
    });
    await batches.finish();
  } finally {
    await batches.settled();
  }
}

/** For adapters, which have only plain pins. */
function putEach(
  storage: Storage,
  files: readonly LocalFile[],
  until: number | undefined,
  options: UploadOptions,
): Promise<void> {
  const { signal } = options;
  return sendEach(files, options, async ({ path, file }, reading) => {
    return (await putMissing(() => storedContent(path, file, reading), storage, { until, signal, cid: file.cid })).cid;
  });
}

/** Reports progress, and checks the CID that `send` returns for each file. */
async function sendEach(
  files: readonly LocalFile[],
  { signal, onProgress }: UploadOptions,
  send: (file: LocalFile, reading: TransferOptions) => Promise<string>,
): Promise<void> {
  const total = totalSize(files.map(({ file }) => file));
  let done = 0;
  for (const local of files) {
    const end = done + local.file.size;
    const onBytes = (bytes: number): void => {
      done = Math.min(end, done + bytes);
      onProgress?.(done, total);
    };
    if ((await send(local, { signal, onBytes })) !== local.file.cid) throw changedError(local.path);
    onBytes(end - done);
  }
}
