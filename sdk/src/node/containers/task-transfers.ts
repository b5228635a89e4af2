// Moves a task's files between storage and this machine. The time is neither billed nor limited.
import { type Hex, HostFailure, toHex } from "@conun/vm";
import { decodeName, toBytes } from "@conun/vm/internal";
import { encodeFileList, type FileList, filesOf } from "../../files/file-list.ts";
import type { StoredFile } from "../../files/stored-file.ts";
import { deriveKey } from "../../private/cipher.ts";
import type { Execution } from "../../runtimes/runtime.ts";
import { totalSize } from "../../sizes.ts";
import { StorageError } from "../../storage/errors.ts";
import { megabytes } from "../packages/progress.ts";
import type { InputCache, InputRequest } from "./input-cache.ts";
import type { OutFolder } from "./out-folder.ts";
import type { OutputSpool } from "./output-spool.ts";
import type { ContainerSpec } from "./run-arguments.ts";

const PROGRESS_MS = 10_000;

export interface TransferringTask extends Execution {
  /** The key of a private program's image configuration. */
  readonly secret?: string | undefined;
}

/** Shows a long transfer in the task's log. */
function progressLog(what: string, { onLog }: Execution): (done: number, total: number) => void {
  let shownAt = performance.now();
  return (done, total) => {
    if (performance.now() - shownAt < PROGRESS_MS) return;
    shownAt = performance.now();
    onLog?.(Buffer.from(`conun: ${what}: ${megabytes(Math.min(done, total))} of ${megabytes(total)}\n`));
  };
}

/** The requester finds the cause in the task's log. */
const asHostFailure =
  (what: string, { onLog }: Execution) =>
  (cause: unknown): never => {
    if (!(cause instanceof StorageError)) throw cause;
    const message = `${what}: ${cause.message}`;
    onLog?.(Buffer.from(`conun: ${message}\n`));
    throw new HostFailure("host-broken", message, { cause });
  };

/** @throws HostFailure; the signal's reason. */
export async function fetchInputs(
  cache: InputCache,
  list: FileList,
  request: InputRequest,
  task: Execution,
): Promise<Disposable & { readonly spec: Partial<Pick<ContainerSpec, "inputs" | "stdin">> }> {
  const held = await cache
    .acquire(filesOf(list), { ...request, onProgress: progressLog("downloading input files", task) })
    .catch(asHostFailure("An input file cannot be downloaded", task));
  const files = list.files.map(([path, file]) => [path, held.pathOf(file)] as const);
  return {
    spec: { inputs: { files, folders: list.folders }, ...(list.stream && { stdin: held.pathOf(list.stream) }) },
    [Symbol.dispose]: () => held[Symbol.dispose](),
  };
}

/**
 * @param what Its name in the task's log.
 * @returns The encoded list of the stored files.
 * @throws HostFailure; the signal's reason.
 */
export async function storeFolder(
  what: string,
  { entries }: OutFolder,
  task: TransferringTask,
  stdout?: OutputSpool,
): Promise<string> {
  const { secret, signal, storeFiles } = task;
  if (storeFiles === undefined) throw new TypeError("The task has no place for its files.");
  const files = entries.flatMap(({ name, path, size }) => (path === undefined ? [] : [{ name, path, size }]));
  const names = entries.map(({ name }) => decodeName(name));
  const folders = names.filter((name, at) => name.endsWith("/") && !names[at + 1]?.startsWith(name));
  const total = (stdout?.bytes ?? 0) + totalSize(files);
  const show = progressLog(`uploading ${what}`, task);
  let done = 0;
  const onBytes = (bytes: number): void => {
    done += bytes;
    show(done, total);
  };
  // Equal outputs of a job and of its checks get equal hashes, and the image's key alone opens none of them.
  const keyOf = async (cid: string): Promise<Hex> => toHex(await deriveKey(toBytes(secret as Hex), `output/${cid}`));
  const paths = [...files.map(({ path }) => decodeName(path)), ...(stdout ? [stdout.toFile()] : [])];
  const stored = await storeFiles(paths, { keyOf: secret ? keyOf : undefined, onBytes, signal }).catch(
    asHostFailure(`The files of ${what} cannot be stored`, task),
  );
  const list: FileList = {
    stream: stored[files.length],
    files: files.map(({ name }, at) => [decodeName(name), stored[at] as StoredFile]),
    folders: folders.map((name) => name.slice(0, -1)),
  };
  return encodeFileList(list);
}
