import { ContainerTrap, concat } from "@conun/vm/internal";
import { archiveBytes } from "../../files/archive.ts";
import { type Attachments, encodeAttachments } from "../../files/attachments.ts";
import { STORED_SUCCESS } from "../../files/stored-output.ts";
import { CONTAINER_STEPS_PER_SECOND } from "../../runtimes/container-program.ts";
import {
  CONTAINER_LIMITS,
  type ContainerLimit,
  ERROR_PREFIX,
  exceededLimit,
  LOG_TRAILER_BYTES,
  withLog,
} from "../../runtimes/container-result.ts";
import type { Executed, Execution } from "../../runtimes/runtime.ts";
import { totalSize } from "../../sizes.ts";
import type { Finished } from "./container.ts";
import type { Ending } from "./ending.ts";
import { fitting, type LeftFiles, listLeftFiles, NO_FILES } from "./left-files.ts";
import { appendFolder, type OutEntry, type OutFolder } from "./out-folder.ts";
import type { ContainerLimits } from "./run-arguments.ts";
import type { TransferringTask } from "./task-transfers.ts";
import { storeFolder } from "./task-transfers.ts";

/** So much of a failed task's log is returned even if its output must be cut for it. */
const RESERVED_LOG_BYTES = 4096;

const PACK_ADVICE = "Pack them into an archive.";
const LIST_TOO_LONG = `The list of the task's files exceeds its output limit, so they cannot be returned. ${PACK_ADVICE}`;
const COPY_ADVICE = "Make a copy instead of a link, or delete it before the task ends";

type Completed = Finished & { readonly ending: Exclude<Ending, { kind: "interrupted" }> };
type Outcome = Pick<Executed, "kind" | "code" | "output" | "log">;
type Failure = Pick<Executed, "kind" | "code">;

const UNRETURNABLE: Failure = { kind: "trapped", code: ContainerTrap.unreturnable };

const exceeding = (limit: ContainerLimit): Failure => ({ kind: "trapped", code: CONTAINER_LIMITS[limit].code });
const quoted = (root: string, path: string | Buffer): string => JSON.stringify(`${root}/${`${path}`.slice(0, 200)}`);

/** The result of a task that has ended, with its files, and with its log if it failed. */
export async function taskResult(run: Completed, limits: ContainerLimits, task: TransferringTask): Promise<Executed> {
  const { ending, seconds } = run;
  const isAtLimit = ending.kind === "exceeded" && ending.limit === "memory";
  const peakMemoryBytes = isAtLimit ? limits.memoryBytes : run.peakMemoryBytes;
  const measured = BigInt(Math.max(1, Math.round(seconds * CONTAINER_STEPS_PER_SECOND)));
  const steps = measured < task.limits.steps ? measured : task.limits.steps;
  const outcome = await new Delivery(run, await listLeftFiles(run), limits, task).outcome();
  return { ...outcome, steps, seconds, peakMemoryBytes };
}

/** Puts what a task has left into its result or into storage. */
class Delivery {
  readonly #run: Completed;
  readonly #left: LeftFiles;
  readonly #limits: ContainerLimits;
  readonly #task: TransferringTask;
  /** The part of /checkpoint that is returned, and the rest. */
  readonly #checkpoint: ReturnType<typeof fitting>;
  /** Why the result is incomplete, in whole sentences. */
  readonly #losses: string[] = [];

  constructor(run: Completed, left: LeftFiles, limits: ContainerLimits, task: TransferringTask) {
    this.#run = run;
    this.#left = task.storeFiles === undefined ? { ...left, checkpoint: NO_FILES } : left;
    this.#limits = limits;
    this.#task = task;
    this.#checkpoint = fitting(this.#left.checkpoint ?? NO_FILES, limits.diskBytes);
  }

  async outcome(): Promise<Outcome> {
    const { ending, loggedFailure } = this.#run;
    this.#noteUnreturnable();
    if (ending.kind === "exceeded") return this.#failed(exceeding(ending.limit), ending.limit);
    if (ending.code !== 0) return this.#failed({ kind: "halted", code: ending.code });
    if (loggedFailure !== undefined) {
      this.#losses.unshift(loggedFailure.reason);
      return this.#failed({ kind: "halted", code: loggedFailure.code });
    }
    if (this.#losses.length > 0) return this.#failed(UNRETURNABLE);
    const limit = this.#limitOfFiles();
    return limit === undefined ? this.#succeeded() : this.#failed(exceeding(limit), limit);
  }

  get #out(): OutFolder {
    return this.#left.out ?? NO_FILES;
  }

  /** The size of the whole output in one piece. */
  get #inlineBytes(): number {
    return this.#run.stdout.bytes + archiveBytes(this.#out.entries);
  }

  #noteUnreturnable(): void {
    for (const [name, folder] of Object.entries(this.#left)) {
      if (folder !== undefined) continue;
      this.#losses.push(`/${name} has more than 65,535 entries, so they cannot be returned. ${PACK_ADVICE}`);
    }
    const { omitted } = this.#out;
    if (omitted === undefined) return;
    const why = "it is a special file or a link to no file in /out, /in or /checkpoint, or its path is too long";
    this.#losses.push(`${quoted("/out", omitted)} cannot be returned: ${why}. ${COPY_ADVICE}.`);
  }

  /** Sparse files and links are larger than the space that they occupy, so the container has not noticed this limit. */
  #limitOfFiles(): ContainerLimit | undefined {
    const { outputBytes, storedBytes } = this.#limits;
    if (this.#checkpoint.dropped.some(({ isLink }) => !isLink)) return "disk";
    if (this.#inlineBytes <= outputBytes) return undefined;
    if (storedBytes === undefined) return "output";
    return this.#run.stdout.bytes + totalSize(this.#out.entries) > storedBytes ? "disk" : undefined;
  }

  async #succeeded(): Promise<Outcome> {
    const { stdout } = this.#run;
    const { outputBytes, storedBytes } = this.#limits;
    const attachments = await this.#attachments();
    const trailer = encodeAttachments(attachments);
    if (this.#inlineBytes + trailer.length <= outputBytes) {
      const output = await appendFolder(stdout.start, this.#out);
      const log = this.#logWith(this.#warnings());
      if (trailer.length === 0) return { kind: "halted", code: 0, output, log };
      return { ...STORED_SUCCESS, output: concat([output, trailer]), log };
    }
    if (storedBytes === undefined) return this.#failed(exceeding("output"), "output");
    const list = await storeFolder("the output", this.#out, this.#task, stdout);
    const output = trailer.length === 0 ? Buffer.from(list) : encodeAttachments({ ...attachments, output: list });
    if (output.length <= outputBytes) return { ...STORED_SUCCESS, output, log: this.#logWith(this.#warnings()) };
    this.#losses.push(LIST_TOO_LONG);
    return this.#failure(UNRETURNABLE, [], stdout.start, attachments);
  }

  async #failed(failure: Failure, limit?: ContainerLimit): Promise<Outcome> {
    const { stdout } = this.#run;
    const { outputBytes, storedBytes } = this.#limits;
    const notes = limit === undefined ? [] : [exceededLimit(failure, describe(limit, this.#limits)) as string];
    this.#noteDropped("/checkpoint", this.#checkpoint.dropped, "--disk");
    const attachments = await this.#attachments();
    const logBytes = this.#reservedLogBytes(notes);
    const room = outputBytes - LOG_TRAILER_BYTES - logBytes - encodeAttachments(attachments).length;
    if (this.#inlineBytes <= room || storedBytes === undefined) {
      const { kept, dropped } = fitting(this.#out, room - stdout.bytes, archiveBytes);
      this.#noteDropped("/out", dropped, "--max-output");
      return this.#failure(failure, notes, stdout.start, attachments, kept);
    }
    if (stdout.bytes > storedBytes) stdout.keepStart();
    const { kept, dropped } = fitting(this.#out, storedBytes - stdout.bytes);
    this.#noteDropped("/out", dropped, "--disk");
    const withOutput = { ...attachments, output: await storeFolder("the output", kept, this.#task, stdout) };
    if (encodeAttachments(withOutput).length + LOG_TRAILER_BYTES + RESERVED_LOG_BYTES <= outputBytes)
      return this.#failure(failure, notes, new Uint8Array(0), withOutput);
    this.#losses.push(LIST_TOO_LONG);
    return this.#failure(failure, notes, stdout.start, attachments);
  }

  /** @param printed It is cut if necessary. @param files They must fit. */
  async #failure(
    failure: Failure,
    notes: readonly string[],
    printed: Uint8Array,
    attachments: Attachments,
    files: OutFolder = NO_FILES,
  ): Promise<Outcome> {
    const { outputBytes } = this.#limits;
    const fits = (bytes: Uint8Array): boolean => bytes.length + LOG_TRAILER_BYTES + RESERVED_LOG_BYTES <= outputBytes;
    let trailer = encodeAttachments(attachments);
    if (trailer.length > 0 && !fits(trailer)) {
      trailer = new Uint8Array(0);
      if (!this.#losses.includes(LIST_TOO_LONG)) this.#losses.push(LIST_TOO_LONG);
    }
    const room = outputBytes - LOG_TRAILER_BYTES - this.#reservedLogBytes(notes) - trailer.length;
    const log = this.#logWith(this.#withLosses(notes));
    // An archive that is cut cannot be read, so the log gives way to it.
    const output =
      files.entries.length > 0 ? await appendFolder(printed, files) : printed.subarray(0, Math.max(0, room));
    return { ...failure, output: withLog(concat([output, trailer]), log, outputBytes), log };
  }

  /** Stores the files of /checkpoint. A caller that stores no files gets plain results. */
  async #attachments(): Promise<Attachments> {
    if (this.#task.storeFiles === undefined) return {};
    const { kept } = this.#checkpoint;
    const hasFiles = kept.entries.some(({ path }) => path !== undefined);
    const checkpoint = hasFiles ? await storeFolder("/checkpoint", kept, this.#task) : undefined;
    return { checkpoint, resumed: this.#run.isResumed || undefined };
  }

  #warnings(): string[] {
    const { renamedLink, entries } = this.#out;
    const copied = entries.find(({ isLink }) => isLink);
    const { kept, dropped } = this.#checkpoint;
    const unsaved = kept.omitted ?? dropped[0]?.name;
    return [
      renamedLink && `${quoted("/out", renamedLink)} cannot be returned: it is a link. Copy the file instead.`,
      copied && `${quoted("/out", copied.name)} is a link, and is returned as a copy of its target.`,
      unsaved && `${quoted("/checkpoint", unsaved)} is a link or a special file, and is not returned.`,
    ].flatMap((text) => (text ? `conun: warning: ${text}` : []));
  }

  #noteDropped(root: string, dropped: readonly OutEntry[], flag: string): void {
    const [first] = dropped;
    if (first === undefined) return;
    const others = dropped.length > 1 ? ` and ${dropped.length - 1} more` : "";
    this.#losses.push(`${quoted(root, first.name)}${others} did not fit within ${flag}, and cannot be returned.`);
  }

  #withLosses(notes: readonly string[]): readonly string[] {
    return this.#losses.length === 0 ? notes : [...notes, ERROR_PREFIX + this.#losses.join(" ")];
  }

  #reservedLogBytes(notes: readonly string[]): number {
    return Math.min(RESERVED_LOG_BYTES, this.#run.log.length + this.#addedToLog(this.#withLosses(notes)).length);
  }

  #addedToLog(lines: readonly string[]): Buffer {
    const { log } = this.#run;
    const separator = log.length === 0 || log.at(-1) === 0x0a ? "" : "\n";
    return Buffer.from(lines.length === 0 ? "" : `${separator}${lines.join("\n")}\n`);
  }

  #logWith(lines: readonly string[]): Uint8Array {
    if (lines.length === 0) return this.#run.log;
    const added = this.#addedToLog(lines);
    this.#task.onLog?.(added);
    return Buffer.concat([this.#run.log, added]);
  }
}

/** The result of a task that cannot be started on any machine. Shells use the same exit code. */
export function unstartedResult(why: string, { limits, onLog }: Pick<Execution, "limits" | "onLog">): Executed {
  const log = Buffer.from(`${ERROR_PREFIX}${why}\n`);
  onLog?.(log);
  return {
    kind: "halted",
    code: 126,
    output: withLog(new Uint8Array(0), log, limits.outputBytes),
    steps: 1n,
    log,
    seconds: 0,
  };
}

function describe(limit: ContainerLimit, limits: ContainerLimits): string {
  if (limit === "time") return `${limits.seconds} s`;
  if (limit === "process") return `${limits.processes} processes and threads`;
  const bytes = limits[`${limit}Bytes`];
  return bytes < 2 ** 20 ? `${bytes} bytes` : `${Number((bytes / 2 ** 20).toFixed(1))} MiB`;
}
