import { existsSync, writeFileSync } from "node:fs";
import { open, rename, rm } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import type { CheckpointName, CheckpointStore } from "../../../runtimes/checkpoint-store.ts";
import type { Execution } from "../../../runtimes/runtime.ts";
import { totalSize } from "../../../sizes.ts";
import { touch } from "../../last-use.ts";
import { MIN_FREE_BYTES } from "../disk-watch.ts";
import { createMountFolder, freeBytes, isEmpty, removeFolder } from "../folders.ts";
import type { OutputSpool } from "../output-spool.ts";
import { CopyFile, type CopyIndex, type Roots, writeCopy } from "./copy-file.ts";

/** A resumed run that fails within so many seconds may have failed because of its copy. */
const LOADING_SECONDS = 300;
const MAX_WARNINGS = 8;

export type Saved = Pick<CopyIndex, "seconds" | "stdoutBytes" | "entries" | "warnings">;

interface TaskCheckpointParts extends Pick<CheckpointName, "secret">, Pick<Execution, "onLog" | "signal"> {
  readonly name: () => string;
  /** The task's /checkpoint, which outlives its containers. */
  readonly folder: string;
  readonly key: string;
  readonly diskBytes: number;
  readonly store: CheckpointStore | undefined;
}

/** The checkpoint of one task on this machine, and its newest copy. */
export class TaskCheckpoint {
  readonly #parts: TaskCheckpointParts;
  readonly #path: string;
  readonly #draftPath: string;
  /** Without a copy, this file says that the task had output, which resuming from its folder would lose. */
  readonly #uncopiedPath: string;
  readonly #warned = new Set<string>();
  #copy: CopyFile | undefined;
  /** Of the present run. */
  #start: Pick<CopyIndex, "seconds" | "progress" | "warnings"> = { seconds: 0, progress: 0, warnings: [] };
  #isUnproven = false;
  #hasFallenBack = false;
  #hasUncopiedOutput = false;
  /** Whether it may have a folder or files on this machine. That of a brief task in a reused container has none. */
  #isOnDisk = false;

  constructor(parts: TaskCheckpointParts) {
    this.#parts = parts;
    this.#path = join(dirname(parts.folder), "..", "copies", basename(parts.folder));
    this.#draftPath = `${this.#path}.draft`;
    this.#uncopiedPath = `${this.#path}.uncopied`;
  }

  /** Whether the task has to start in a new container. */
  get exists(): boolean {
    return this.#copy !== undefined || (this.#isOnDisk && existsSync(this.#parts.folder));
  }

  /** Whether the next run finds what an earlier one has saved. */
  get hasState(): boolean {
    const { folder } = this.#parts;
    return this.#copy !== undefined || (existsSync(folder) && !isEmpty(folder));
  }

  /** The running time with which the present run has begun. */
  get earlierSeconds(): number {
    return this.#start.seconds;
  }

  /** Whether a later run would either get the output so far, or know that it is lost. */
  get isOutputAccounted(): boolean {
    return this.#copy !== undefined || this.#hasUncopiedOutput;
  }

  /** The path of its folder, which the caller is about to create or use. */
  claimFolder(): string {
    this.#isOnDisk = true;
    return this.#parts.folder;
  }

  noteUncopiedOutput(): void {
    writeFileSync(this.#uncopiedPath, "");
    this.#hasUncopiedOutput = true;
  }

  /** Before a run: without a copy, a task whose output is lost starts from the beginning, so that its result is whole. */
  async dropIfOutputIsLost(): Promise<void> {
    if (this.#copy !== undefined || !existsSync(this.#uncopiedPath)) return;
    await removeFolder(this.#parts.folder);
    await rm(this.#uncopiedPath);
    this.#hasUncopiedOutput = false;
    this.#parts.onLog?.(Buffer.from("conun: the task starts from the beginning, because no save had a copy yet.\n"));
  }

  /** Finds the newest copy, here or in storage. */
  async find(): Promise<void> {
    const hasFile = existsSync(this.#path);
    this.#isOnDisk = hasFile || existsSync(this.#parts.folder);
    if (hasFile) this.#copy = await CopyFile.read(this.#path);
    const after = this.#copy?.index.progress ?? -1;
    if (!(await this.#fetch(after, Number.POSITIVE_INFINITY))) this.#offer();
  }

  /** Prepares a container's folders and standard output for a run. */
  async restore(roots: Roots, stdout: OutputSpool): Promise<void> {
    const { key, onLog } = this.#parts;
    const folder = this.claimFolder();
    const copy = this.#copy;
    this.#isUnproven = copy !== undefined;
    if (copy === undefined) {
      const warnings = isEmpty(folder) ? [] : ["what the task had printed and written to /out is missing"];
      this.#begin({ seconds: 0, progress: 0, warnings });
      return;
    }
    await removeFolder(folder);
    createMountFolder(folder);
    await copy.restore(roots, stdout);
    await touch(this.#path);
    const { index } = copy;
    onLog?.(
      Buffer.from(`conun: the task resumes from the checkpoint that it saved after ${Math.round(index.progress)} s.\n`),
    );
    // An earlier job has been billed for its time.
    this.#begin({ ...index, seconds: index.key === key ? index.seconds : 0 });
  }

  /** Writes a copy, which counts only after {@link keepDraft}. */
  async draft(saved: Saved, roots: Roots, stdout: OutputSpool): Promise<void> {
    const { diskBytes, folder, key } = this.#parts;
    const bytes = totalSize(saved.entries);
    if (bytes > diskBytes) throw new Error("its files and those of /out are larger than the disk limit");
    if (freeBytes(folder) < bytes + saved.stdoutBytes + 2 * MIN_FREE_BYTES) throw new Error("the disk is full");
    const progress = this.#start.progress + saved.seconds - this.#start.seconds;
    const warnings = [...new Set([...this.#start.warnings, ...saved.warnings])].slice(0, MAX_WARNINGS);
    await using file = await open(this.#draftPath, "w");
    await writeCopy(file, { ...saved, version: 1, key, progress, warnings }, roots, stdout);
  }

  async keepDraft(): Promise<void> {
    await using file = await open(this.#draftPath);
    await file.datasync();
    if (!(await this.#adoptDraft())) throw new Error("its copy cannot be read");
    this.#isUnproven = false;
    this.#offer();
  }

  /** Whether a run that has failed should be repeated from the previous copy. It is once, if that exists. */
  async fallsBack(seconds: number): Promise<boolean> {
    if (!this.#isUnproven || this.#hasFallenBack || seconds > this.#start.seconds + LOADING_SECONDS) return false;
    this.#hasFallenBack = true;
    return this.#fetch(-1, this.#start.progress);
  }

  /** Deletes the checkpoint from this machine. @param hasFailed Then a retry can continue from storage. */
  async remove(hasFailed: boolean): Promise<void> {
    if (!this.#isOnDisk) return;
    const { folder, store } = this.#parts;
    if (hasFailed && this.#copy !== undefined) await store?.flush();
    for (const path of [this.#path, this.#draftPath, this.#uncopiedPath])
      if (existsSync(path)) await rm(path, { force: true });
    if (existsSync(folder)) await removeFolder(folder).catch(() => undefined);
  }

  /** The job's summary repeats it. */
  warn(text: string): void {
    if (this.#warned.has(text) || this.#warned.size >= 2 * MAX_WARNINGS) return;
    this.#warned.add(text);
    this.#parts.onLog?.(Buffer.from(`conun: warning: ${text}.\n`));
  }

  #begin({ seconds, progress, warnings }: Pick<CopyIndex, "seconds" | "progress" | "warnings">): void {
    this.#start = { seconds, progress, warnings };
    for (const warning of warnings) this.warn(`at a restart from /checkpoint, ${warning}`);
  }

  async #fetch(after: number, before: number): Promise<boolean> {
    const { name, secret, signal, store } = this.#parts;
    if (store === undefined || store.isEmpty) return false;
    this.#isOnDisk = true;
    const request = { name: name(), secret, after, before, path: this.#draftPath, signal };
    return (await store.fetch(request)) && this.#adoptDraft();
  }

  async #adoptDraft(): Promise<boolean> {
    if ((await CopyFile.read(this.#draftPath)) === undefined) return false;
    await rename(this.#draftPath, this.#path);
    this.#copy = await CopyFile.read(this.#path);
    return true;
  }

  #offer(): void {
    const { name, secret, store } = this.#parts;
    if (this.#copy !== undefined)
      store?.offer({ name: name(), secret, path: this.#path, progress: this.#copy.index.progress });
  }
}
