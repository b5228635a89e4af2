import type { Hex } from "@conun/vm";
import type { Client } from "../../client/client.ts";
import type { StoredFile } from "../../files/stored-file.ts";
import { logServicesOf } from "../../logs/http.ts";
import { storageError } from "../../storage/errors.ts";
import { httpStorage } from "../../storage/http/http-storage.ts";
import { putMissing } from "../../storage/publish/objects.ts";
import type { AbortOptions, PutOptions, Storage } from "../../storage/storage.ts";
import { type DescribeOptions, describeFile, storedContent } from "./describe.ts";

export interface LocalFile {
  readonly path: string;
  readonly file: StoredFile;
}

export interface OutputsJob {
  readonly jobId: Hex;
  readonly hint: string;
  readonly requester?: Hex | undefined;
  readonly storage?: Storage | undefined;
  /** Unix time in seconds until which the files are kept. */
  readonly until: number;
  /** The slot that the client's account holds. Without it, the client is the requester. */
  readonly claim?: { readonly batch: number; readonly slot: number } | undefined;
}

/** Refuses files that cannot fit. @throws StorageError `STORAGE_FULL` */
export async function requireRoom(
  _client: Client,
  storage: Storage,
  files: readonly StoredFile[],
  signal?: AbortSignal,
): Promise<void> {
  const bytes = files.reduce((sum, { size }) => sum + size, 0);
  if (bytes <= ((await storage.limits?.({ signal }))?.quotaBytes ?? bytes)) return;
  throw storageError("STORAGE_FULL", `The files have ${bytes} bytes, more than the storage service's quota.`);
}

/** Stores the input files of a job that is about to be posted. */
export async function uploadInputs(
  _client: Client,
  storage: Storage,
  files: readonly LocalFile[],
  options: AbortOptions & { readonly onProgress?: ((done: number, total: number) => void) | undefined } = {},
): Promise<void> {
  const total = files.reduce((sum, { file }) => sum + file.size, 0);
  let done = 0;
  for (const local of files) {
    await upload(local, storage, { signal: options.signal });
    done += local.file.size;
    options.onProgress?.(done, total);
  }
}

/** Stores a task's output files at the job's storage service. */
export async function uploadOutputs(
  _client: Client,
  job: OutputsJob,
  paths: readonly string[],
  options: DescribeOptions = {},
): Promise<StoredFile[]> {
  const storage = httpStorage({ url: logServicesOf(job)[0] ?? "", outputs: job.claim !== undefined });
  const files: StoredFile[] = [];
  for (const path of paths) {
    const file = await describeFile(path, options);
    await upload({ path, file }, storage, { until: job.until, signal: options.signal });
    files.push(file);
  }
  return files;
}

async function upload({ path, file }: LocalFile, storage: Storage, options: PutOptions): Promise<void> {
  const { cid } = await putMissing(() => storedContent(path, file), storage, options);
  if (cid !== file.cid) throw storageError("STORAGE_BAD_INPUT", `${path} has changed since it was first read.`);
}
