import { existsSync } from "node:fs";
import { stat } from "node:fs/promises";
import { join } from "node:path";
import type { TaskResult } from "@conun/sdk";
import { rawPath, type StoredFile, UNDELIVERED } from "@conun/sdk/internal/node";
import { contentCid } from "@conun/sdk/storage";
import { splitOutput } from "@conun/vm/internal/pack";
import {
  applyChange,
  type Entry,
  type FailedOutput,
  type FolderChange,
  type FolderState,
  hasSucceeded,
  isConfirmed,
  type RecordedResult,
  type Refreshed,
  type ResultFiles,
  type Roots,
  runIndex,
} from "../record/folder-state.ts";
import { digestOf } from "../reuse/identity.ts";
import type { Keep } from "./earlier.ts";
import { layoutOf } from "./layout.ts";
import type { Computed } from "./outcomes.ts";
import { fileCid, type Inspection, inspect, refuseEdited, removeResults } from "./own-files.ts";
import type { TableVersions } from "./table-file.ts";

/** In place of the CID of an encrypted file, until it is downloaded. */
const UNKNOWN = "";

export interface RecorderOptions {
  /** From `ResultsFolder`, which counts this command as a writer until it is disposed of. Without it, nothing is saved. */
  readonly saving?: AsyncDisposable & { append(change: FolderChange): Promise<void> };
  /** Whether an edited copy of the right result is accepted. */
  readonly keepsEdits?: boolean | undefined;
  /** Whether nothing is fetched, so that the results of the job itself count as reused. */
  readonly reusesAll?: boolean;
  readonly earlier?: Refreshed | undefined;
  readonly programOfRetry: (jobId: string) => Promise<string | undefined>;
  readonly signal: AbortSignal;
}

/** Keeps a folder's record while one job's results are written. Indexes count all inputs, also those that are not the job's. */
export class Recorder implements AsyncDisposable {
  readonly state: FolderState;
  /** The index of each task of the job, unless a later command has replaced that task. */
  readonly indexes = new Map<number, number>();
  readonly #out: string;
  readonly #run: number;
  readonly #options: RecorderOptions;
  readonly #delivered = new Set<number>();
  /** The identity of the program, by job or retry. */
  readonly #programs = new Map<string, string | undefined>();
  readonly #sources = new Map<number, { readonly jobId: string; readonly root: string | undefined }>();
  /** Undefined for long tasks, whose results depend on earlier jobs too. */
  #roots: Map<string, Roots[number]> | undefined = new Map();
  readonly #fleetJobs = new Set<string>();

  constructor(out: string, state: FolderState, jobId: string, options: RecorderOptions) {
    this.state = state;
    this.#out = out;
    this.#run = options.reusesAll ? -1 : runIndex(state, jobId);
    this.#options = options;
    this.#programs.set(jobId, state.runs[this.#run]?.command?.program);
    for (const [index, { run, task = 0 }] of state.entries.entries()) {
      if (run === this.#run) this.indexes.set(task, index);
    }
  }

  get tables(): TableVersions | undefined {
    const { tables } = this.state;
    const add = async (digest: string): Promise<void> => {
      if (!tables.includes(digest)) await this.#change({ type: "table", digest });
    };
    return this.#options.saving && { digests: tables, add };
  }

  /** The results that the folder has from other jobs. */
  *others(): Generator<[index: number, result: RecordedResult, trust: string | undefined]> {
    for (const [index, entry] of this.state.entries.entries()) {
      const { run = -1, result, name } = entry;
      if (run === this.#run || result === undefined || !isConfirmed(entry, this.#options.earlier)) continue;
      if (this.#isPresent(name, result)) yield [index, result, this.state.runs[run]?.trust];
    }
  }

  /** Counts the job's final results as delivered, although this command has not got them again. @returns Those results. */
  keepFinal(): [index: number, result: RecordedResult][] {
    const kept: [number, RecordedResult][] = [];
    for (const index of this.indexes.values()) {
      const { name, result } = this.state.entries[index] as Entry;
      if (this.#delivered.has(index) || result?.status !== "final" || !this.#isPresent(name, result)) continue;
      this.#delivered.add(index);
      kept.push([index, result]);
    }
    return kept;
  }

  /** Notes what a result rests on, before it is written. @param source The job or retry that has delivered it. */
  async noteSource(result: TaskResult, source: string): Promise<void> {
    const { index, batch, root, repost, check, segments, final, node } = result;
    await this.noteJob(index, source);
    const jobId = repost ?? source;
    const mayChange = !final && segments === undefined && jobId === this.state.runs[this.#run]?.id;
    this.#sources.set(index, { jobId: source, root: mayChange ? root : undefined });
    if (segments !== undefined) this.#roots = undefined;
    if (check === "recomputed" || check === "corrected") return;
    this.#roots?.set(`${jobId} ${batch} ${root}`, [jobId, String(batch), root]);
    if (node !== undefined) this.#fleetJobs.add(jobId);
  }

  /** Notes only the job or retry that has delivered a result, which is final. */
  async noteJob(index: number, jobId: string): Promise<void> {
    if (!this.#programs.has(jobId)) this.#programs.set(jobId, await this.#options.programOfRetry(jobId));
    this.#sources.set(index, { jobId, root: undefined });
  }

  resultAt(index: number): RecordedResult | undefined {
    return this.state.entries[index]?.result;
  }

  /** The root under which a task's result was written before it was final. */
  rootOf(jobId: string, task: number): string | undefined {
    const index = jobId === this.state.runs[this.#run]?.id ? this.indexes.get(task) : undefined;
    return index === undefined ? undefined : this.resultAt(index)?.root;
  }

  inspect(index: number): Promise<Inspection> {
    return inspect(this.#pathOf(index), this.resultAt(index)?.files, this.#options.signal);
  }

  /**
   * Records a result, and has it written unless it is there already.
   *
   * @param writeFiles Undefined if the result gets no file.
   * @param keep Given if another result of the task makes way. One that is only corrected was wrong, and is deleted instead.
   */
  async write(
    computed: Computed,
    writeFiles: (() => Promise<void>) | undefined,
    keep: Keep | undefined,
  ): Promise<void> {
    const { index } = computed;
    const before = this.resultAt(index);
    // Storage has lost the output, so the files that are here are its only copy.
    if (before !== undefined && computed.trap === UNDELIVERED) {
      this.#delivered.delete(index);
      return;
    }
    let result = await this.#describe(computed, writeFiles !== undefined);
    if (before?.digest === result.digest) {
      const { isComplete, edited } = await this.inspect(index);
      // Without a status, the result may never have reached its place.
      const mayDiffer = this.#delivered.has(index) || (this.#options.keepsEdits && before.status !== undefined);
      const isUnhashed = before.files.some(([, cid]) => cid === UNKNOWN);
      if (!isComplete || isUnhashed || (edited.length > 0 && !mayDiffer)) await writeFiles?.();
      result = { ...before, ...result, files: before.files };
    } else {
      const isCorrected = hasSucceeded({ result: before }) && hasSucceeded({ result });
      if (before !== undefined)
        await (keep ? this.remove(index, isCorrected ? undefined : keep) : this.#distrust(index));
      // Recorded first, so that a killed command leaves no file that looks like the user's.
      if (!existsSync(this.#pathOf(index))) await this.#set(index, result);
      await writeFiles?.();
    }
    await this.#set(index, { ...result, files: await this.#withCids(index, result.files) });
    this.#delivered.add(index);
  }

  /** Adds to a recorded result where its output is. */
  noteFailedOutput(index: number, failedOutput: FailedOutput | undefined): Promise<void> {
    const result = this.resultAt(index);
    return this.#set(index, result && { ...result, failedOutput });
  }

  /** @throws CliError OUTPUT_EXISTS if the user has edited the result. */
  async remove(index: number, keep: Keep | undefined): Promise<void> {
    await this.#distrust(index);
    const found = await this.inspect(index);
    refuseEdited(found.edited);
    await (keep === undefined ? removeResults([found]) : keep(this.#pathOf(index)));
    await this.#set(index, undefined);
    this.#delivered.delete(index);
  }

  /** Moves a result aside, even an edited one. It reads no file, so an interrupted command can still do it. */
  async setAside(index: number, keep: Keep): Promise<void> {
    await this.#distrust(index);
    await keep(this.#pathOf(index));
    await this.#set(index, undefined);
    this.#delivered.delete(index);
  }

  /** The job's checks have ended. @param status Of the results that this command has received. */
  async end(
    status: RecordedResult["status"],
    trust?: string,
    costOf: (task: number, steps: bigint) => bigint | undefined = () => 0n,
  ): Promise<void> {
    const delivered = [...this.indexes].filter(([, index]) => this.#delivered.has(index));
    const costs = delivered.map(([task, index]): [number, string | null] => {
      const cost = costOf(task, BigInt(this.resultAt(index)?.steps ?? 0));
      return [task, cost?.toString() ?? null];
    });
    const roots = status === "checked" ? this.#roots?.values().toArray() : undefined;
    const fleetJobs = this.#fleetJobs.size > 0 ? [...this.#fleetJobs] : undefined;
    await this.#change({ type: "ended", run: this.#run, status, trust, roots, fleetJobs, costs });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#options.saving?.[Symbol.asyncDispose]();
  }

  async #describe(computed: Computed, hasFiles: boolean): Promise<RecordedResult> {
    const { index, kind, code, steps, output, stored, log, doubt } = computed;
    const files: ResultFiles = [];
    const layout = hasFiles
      ? await layoutOf<Uint8Array | StoredFile>(this.#pathOf(index), stored ?? splitOutput(output))
      : undefined;
    const contents: string[] = [];
    for (const [name, content] of layout?.files ?? []) {
      const { cid, key } = content instanceof Uint8Array ? { cid: await contentCid(content), key: undefined } : content;
      files.push([name, key === undefined ? cid : UNKNOWN]);
      contents.push(name, cid);
    }
    const { jobId, root } = this.#sources.get(index) ?? {};
    return {
      kind,
      code,
      steps: String(steps),
      digest: digestOf([kind, code, contents]),
      files,
      printed: layout?.printed,
      log: log?.length ? await contentCid(log) : undefined,
      program: this.#programs.get(jobId ?? this.state.runs[this.#run]?.id ?? ""),
      unverified: doubt === "unverified" || undefined,
      ...(root !== undefined && { root }),
    };
  }

  async #withCids(index: number, files: ResultFiles): Promise<ResultFiles> {
    const known: ResultFiles = [];
    for (const [name, cid] of files) {
      const path = join(this.#pathOf(index), name);
      known.push([name, cid === UNKNOWN ? await downloadedCid(path, this.#options.signal) : cid]);
    }
    return known;
  }

  #isPresent(name: string, { files }: RecordedResult): boolean {
    return files.length === 0 || existsSync(join(this.#out, name));
  }

  #pathOf(index: number): string {
    return join(this.#out, (this.state.entries[index] as Entry).name);
  }

  #distrust(index: number): Promise<void> {
    const result = this.resultAt(index);
    return this.#set(index, result && { ...result, status: undefined });
  }

  async #set(index: number, result: RecordedResult | undefined): Promise<void> {
    if (JSON.stringify(result) !== JSON.stringify(this.resultAt(index)))
      await this.#change({ type: "result", index, result });
  }

  async #change(change: FolderChange): Promise<void> {
    await this.#options.saving?.append(change);
    applyChange(this.state, change);
  }
}

/** Stays unknown if the file is edited while it is read. */
async function downloadedCid(path: string, signal: AbortSignal): Promise<string> {
  const { size, mtimeMs } = await stat(rawPath(path));
  const cid = await fileCid(path, size, signal);
  return (await stat(rawPath(path))).mtimeMs === mtimeMs ? cid : UNKNOWN;
}
