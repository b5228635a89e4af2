import { resolve } from "node:path";
import { printableName } from "@conun/vm/internal";
import { failure } from "../../errors/failure.ts";
import { clashIn, type FileList, isFilePath, MAX_FILES } from "../../files/file-list.ts";
import type { StoredFile } from "../../files/stored-file.ts";
import type { FileTask } from "../../requester/plan/inputs.ts";
import type { SearchedFile } from "../upload/secret-files.ts";
import { type LocalEntry, type LocalListing, listLocal } from "./local-files.ts";

const invalid = (message: string, hint: string): Error => failure("ARGUMENT_INVALID", message, { hint });

/** Finds the local files of a job's tasks. A path that several tasks name is listed once. */
export class TaskFiles {
  /** The bytes of each file that was found, by its absolute path. */
  readonly sizes: Map<string, number> = new Map();
  readonly #listed = new Map<string, readonly LocalEntry[]>();
  readonly #listing: LocalListing;

  constructor(listing: LocalListing) {
    this.#listing = listing;
  }

  /** The files that were found, each with its target if it is reached through a link. */
  found(): SearchedFile[] {
    const files = [...this.#listed.values()].flat().filter(({ size }) => size !== undefined);
    return files.map(({ path, real }) => ({ path, target: real === path ? undefined : real }));
  }

  /** @throws ConunError `ARGUMENT_INVALID`, `FILES_UNREADABLE` */
  async listOf(task: FileTask, describe: (path: string, size: number) => StoredFile): Promise<FileList> {
    const files: [string, StoredFile][] = [];
    const folders: string[] = [];
    for (const [name, root] of Object.entries(task.files ?? {})) {
      for (const { suffix, path, size } of await this.#list(root)) {
        if (size === undefined) folders.push(name + suffix);
        else files.push([name + suffix, describe(path, size)]);
      }
    }
    requireNames([...files.map(([name]) => name), ...folders]);
    if (task.stdinFile === undefined) return { files, folders };
    if (task.stdin !== undefined) throw invalid("A task has both `stdin` and `stdinFile`.", "Give one of them.");
    const [entry] = await this.#list(task.stdinFile);
    if (entry?.suffix !== "" || entry.size === undefined)
      throw invalid(`${task.stdinFile} is a folder, and cannot be standard input.`, "Give it as one of `files`.");
    return { stream: describe(entry.path, entry.size), files, folders };
  }

  async #list(given: string): Promise<readonly LocalEntry[]> {
    if (typeof given !== "string" || given === "")
      throw invalid("An input file has no path.", "Give the path of a local file or folder.");
    const root = resolve(given);
    const known = this.#listed.get(root);
    if (known !== undefined) return known;
    if (this.#listing.selection.isExcluded(root))
      throw invalid(
        `${given} is excluded, but a task names it.`,
        "Remove that task, or take the file out of --exclude-files.",
      );
    const entries = await listLocal(root, this.#listing);
    this.#listed.set(root, entries);
    for (const { path, size } of entries) if (size !== undefined) this.sizes.set(path, size);
    return entries;
  }
}

function requireNames(names: readonly string[]): void {
  if (names.length > MAX_FILES)
    throw invalid(`A task has ${names.length} input files; the limit is ${MAX_FILES}.`, "Pack them into an archive.");
  const bad = names.find((name) => !isFilePath(name));
  if (bad !== undefined) {
    const hint = "Use a relative path without `..` and control characters.";
    throw invalid(`"${printableName(bad.slice(0, 200))}" cannot be the name of a task's file.`, hint);
  }
  const clash = clashIn(names);
  if (clash !== undefined) throw invalid(`Two inputs of a task are both named ${clash}.`, "Rename one.");
}
