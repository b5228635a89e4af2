import type { Dirent, Stats } from "node:fs";
import { access, constants, readdir, readFile, realpath, stat } from "node:fs/promises";
import { join, posix, resolve, sep } from "node:path";
import { ConunError } from "../../errors/error.ts";
import { failure } from "../../errors/failure.ts";
import { requireNoSecretValue } from "../../requester/plan/input-secrets.ts";
import { isJunk, MOST_PACKED_BYTES } from "../../scripts/files.ts";
import type { Following } from "../packages/progress.ts";
import { isInside, misencodedName } from "../upload/paths.ts";
import { type FilesOptions, type SentPlace, sentPlaces } from "../upload/places.ts";
import { requireNoSecretFiles, SEARCHED_CODE_BYTES, startOf } from "../upload/secret-files.ts";
import { describeSkippedResults, isResultsFolder, Selection } from "../upload/selection.ts";

/**
 * Reads the files to be packed with a program, by their paths below `/data`, with `/` between names.
 *
 * @throws ConunError as {@link listFiles}.
 */
export async function readFiles(options: FilesOptions & Following): Promise<Map<string, Uint8Array>> {
  const files = new Map<string, Uint8Array>();
  for (const { name, path } of (await listFiles(options, MOST_PACKED_BYTES)).files) {
    options.signal?.throwIfAborted();
    files.set(name, await readFile(path).catch((cause: unknown) => Promise.reject(unreadable(path, cause))));
  }
  return files;
}

export interface ListedFile {
  /** Its path below `/data`, with `/` between names. */
  readonly name: string;
  /** Begins with the folder as it was given. */
  readonly path: string;
  /** Where it leads, if it is reached through a link in that folder. */
  readonly target?: string | undefined;
  readonly stats: Stats;
}

export interface FileListing {
  readonly files: ListedFile[];
  /** By their paths below `/data`. */
  readonly folders: string[];
}

/**
 * The files and folders of `files`, which may have `maxBytes` together.
 *
 * @throws ConunError `FILES_UNREADABLE` for what is no file, cannot be read, lies outside of its folder, or would take another
 *   file's place; `SECRET_FOUND`.
 */
export async function listFiles(options: FilesOptions & Following, maxBytes: number): Promise<FileListing> {
  const { functionFile, signal } = options;
  const walk = new Walk(new Selection(options), maxBytes, signal);
  for (const place of sentPlaces(options)) await walk.add(place);
  const skipped = walk.skippedResults();
  if (skipped.length > 0) options.onNotice?.(`warning: ${describeSkippedResults(skipped)}`);
  const files = [...walk.files.values()];
  const blocking = files.find(({ name }) => walk.folders.has(name));
  if (blocking !== undefined) throw collision(blocking.path, "a folder", blocking.name);
  await requireNoSecretFiles(
    files.filter(({ path }) => path !== functionFile),
    options,
  );
  if (functionFile !== undefined)
    requireNoSecretValue(await startOf(functionFile, SEARCHED_CODE_BYTES), options, () => "The function");
  options.onSent?.(files);
  return { files, folders: [...walk.folders] };
}

interface Entry extends SentPlace {
  /** Its path without links. */
  readonly real: string;
  readonly isLinked: boolean;
}

class Walk {
  /** By their names. */
  readonly files = new Map<string, ListedFile>();
  readonly folders = new Set<string>();
  readonly #results: Entry[] = [];
  readonly #selection: Selection;
  readonly #maxBytes: number;
  readonly #signal: AbortSignal | undefined;
  #bytes = 0;

  constructor(selection: Selection, maxBytes: number, signal: AbortSignal | undefined) {
    this.#selection = selection;
    this.#maxBytes = maxBytes;
    this.#signal = signal;
  }

  skippedResults(): string[] {
    return this.#results.filter(({ name }) => !this.folders.has(name)).map(({ path }) => path);
  }

  async add(place: SentPlace): Promise<void> {
    const real = await realpath(place.path).catch((cause: unknown) => {
      throw refused(`The folder ${place.path} cannot be read.`, "Name an existing folder or file.", cause);
    });
    const kind = await stat(real);
    if (!kind.isDirectory() && !kind.isFile())
      throw refused(`${place.path} is neither a file nor a folder.`, "Save it as a file.");
    if (this.#selection.isExcluded(place.path)) return;
    const root = { ...place, real, isLinked: kind.isFile() && real !== resolve(place.path) };
    try {
      if (kind.isFile()) return await this.#file(root, root);
      const known = this.#results.length;
      // A folder that holds nothing but folders of results was named for them.
      if (!(await this.#folder(root, root)))
        for (const one of this.#results.splice(known)) await this.#folder(one, root, true);
    } catch (cause) {
      this.#signal?.throwIfAborted();
      if (cause instanceof ConunError) throw cause;
      throw unreadable((cause as NodeJS.ErrnoException).path ?? place.path, cause);
    }
  }

  async #file({ name, path, real, isLinked }: Entry, root: Entry): Promise<void> {
    const stats = await stat(real);
    const other = this.files.get(name);
    if (other !== undefined) {
      if ((await realpath(other.path)) === real) return;
      throw collision(other.path, path, name);
    }
    this.#bytes += stats.size;
    if (this.#bytes > this.#maxBytes) {
      const hint = "Give each task its own part as input, or leave out what no task needs with --exclude-files.";
      throw refused(`${root.path} has more than ${this.#maxBytes / 2 ** 20} MiB.`, hint);
    }
    await access(real, constants.R_OK);
    this.files.set(name, { name, path, stats, target: isLinked ? real : undefined });
    this.#addFolder(posix.dirname(name));
  }

  #addFolder(name: string): void {
    if (name === "" || name === "." || this.folders.has(name)) return;
    this.#addFolder(posix.dirname(name));
    this.folders.add(name);
  }

  /** @returns Whether the folder is sent. One that exists only for results is not, or the first run would change the program. */
  async #folder(folder: Entry, root: Entry, isNamed = folder === root): Promise<boolean> {
    const all = await readdir(folder.real, { withFileTypes: true });
    const names = all.map(({ name }) => name);
    if (!isNamed && (await isResultsFolder(folder.real, names))) {
      this.#results.push(folder);
      return false;
    }
    const entries = all.filter(({ name }) => !isJunk(name) && !this.#selection.skips(join(folder.path, name)));
    const misencoded = await misencodedName(folder.real, entries);
    if (misencoded !== undefined) throw refused(misencoded.message, misencoded.hint);
    let isSent = entries.length === 0 && !this.#selection.leadsToOutput(folder.real);
    for (const entry of entries) {
      this.#signal?.throwIfAborted();
      if (await this.#entry(entry, folder, root)) isSent = true;
    }
    if (isSent) this.#addFolder(folder.name);
    return isSent;
  }

  async #entry(found: Dirent, folder: Entry, root: Entry): Promise<boolean> {
    const [path, own] = [join(folder.path, found.name), join(folder.real, found.name)];
    const isLink = found.isSymbolicLink();
    if (this.#selection.isOutput(isLink ? await realpath(own).catch(() => own) : own)) return false;
    const real = isLink ? await target(root.real, own) : own;
    const kind = isLink ? await stat(real) : found;
    const entry = { path, real, name: posix.join(folder.name, found.name), isLinked: isLink || folder.isLinked };
    if (kind.isDirectory()) return this.#folder(entry, root);
    if (!kind.isFile()) throw refused(`${path} is neither a file nor a folder.`, LEAVE_OUT);
    await this.#file(entry, root);
    return true;
  }
}

const LEAVE_OUT = "Move it out of the folder, or leave it out with --exclude-files.";

const collision = (one: string, other: string, name: string): Error =>
  refused(
    `${one} and ${other} would both be /data/${name}.`,
    "Rename one, leave it out with --exclude-files, or start in a folder that contains both.",
  );

/** What a link leads to. A folder above itself would have no end. */
async function target(root: string, path: string): Promise<string> {
  const hint = "Copy what it leads to into the folder, or leave it out with --exclude-files.";
  const to = await realpath(path).catch((cause: unknown) => {
    throw refused(`${path} is a broken link.`, hint, cause);
  });
  if (!isInside(root, to)) throw refused(`${path} is a link out of the folder.`, hint);
  if (path.startsWith(`${to}${sep}`) || to === root) throw refused(`${path} is a link to a folder above it.`, hint);
  return to;
}

function refused(message: string, hint: string, cause?: unknown): Error {
  return failure("FILES_UNREADABLE", message, { hint, cause });
}

const unreadable = (path: string, cause: unknown): Error =>
  refused(`${path} cannot be read.`, "Make it readable, or leave it out with --exclude-files.", cause);
