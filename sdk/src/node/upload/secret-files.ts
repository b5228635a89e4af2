/** Searches local files for likely secrets before they are uploaded. */
import { open, realpath } from "node:fs/promises";
import { relative, resolve } from "node:path";
import { mapAtOnce } from "../../concurrent.ts";
import { failure } from "../../errors/failure.ts";
import { refuseSecrets, SCANNED_BYTES, SecretScan } from "../../scripts/secrets.ts";
import type { Following } from "../packages/progress.ts";
import { isInside } from "./paths.ts";
import { Selection, type UploadOptions } from "./selection.ts";

/** Input files whose content is searched, besides links. All names are checked. */
export const SEARCHED_INPUT_FILES = 10_000;
/** How much of a source file, or of the values that a Python function uses, is searched. */
export const SEARCHED_CODE_BYTES: number = 16 * 2 ** 20;
const OPEN_AT_ONCE = 32;

interface Limits {
  readonly files?: number;
  /** Of each file. */
  readonly bytes?: number;
}

export interface SearchedFile {
  readonly path: string;
  /** Where it leads, if it is or may be a link. */
  readonly target?: string | undefined;
}

/** The start of a file as text. @throws ConunError `FILES_UNREADABLE`. */
export async function startOf(path: string, bytes: number): Promise<string> {
  try {
    await using file = await open(path);
    const size = bytes > SCANNED_BYTES ? Math.min(bytes, (await file.stat()).size) : bytes;
    const { buffer, bytesRead } = await file.read(Buffer.allocUnsafe(size));
    return buffer.toString("latin1", 0, bytesRead);
  } catch (cause) {
    const hint = "Make it readable, or leave it out with --exclude-files.";
    throw failure("FILES_UNREADABLE", `${path} cannot be read.`, { hint, cause });
  }
}

/** A path with its target, if it passes through a link. */
export async function withTarget(path: string): Promise<SearchedFile> {
  const target = await realpath(path);
  return { path, target: target === resolve(path) ? undefined : target };
}

/** The folders above the project say nothing about its files. */
const shown = (path: string): string => (isInside(".", path) ? relative(".", path) : path);

/** @throws ConunError `SECRET_FOUND` unless `allowSecret` names each likely secret; `FILES_UNREADABLE`. */
export async function requireNoSecretFiles(
  files: readonly SearchedFile[],
  options: UploadOptions & Pick<Following, "signal">,
  { files: mostFiles = Number.POSITIVE_INFINITY, bytes = SCANNED_BYTES }: Limits = {},
): Promise<void> {
  const selection = new Selection(options);
  const scan = new SecretScan();
  const check = ({ path, target }: SearchedFile, content?: string): void => {
    if (new SecretScan().check(shown(path), content) !== undefined) {
      if (!selection.allows(path)) scan.check(shown(path), content);
    } else if (target !== undefined && !selection.allows(path) && !selection.allows(target)) {
      const kind = new SecretScan().check(shown(target), content);
      if (kind !== undefined) scan.add({ path: shown(path), kind });
    }
  };
  const isRead = (file: SearchedFile, index: number): boolean => index < mostFiles || file.target !== undefined;
  await mapAtOnce(OPEN_AT_ONCE, files.filter(isRead), async (file) => {
    options.signal?.throwIfAborted();
    check(file, await startOf(file.path, bytes));
  });
  for (const [index, file] of files.entries()) if (!isRead(file, index)) check(file);
  refuseSecrets(scan.found);
}
