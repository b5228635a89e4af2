import type { TaskInput } from "@conun/vm";
import { failure } from "../../errors/failure.ts";
import { holdFiles } from "../../files/holds.ts";
import type { StoredFile } from "../../files/stored-file.ts";
import type { JobId } from "../../protocol/primitives.ts";
import { searchedInputs } from "../../requester/plan/input-secrets.ts";
import { readTask, type TaskInputs, toTask } from "../../requester/plan/inputs.ts";
import type { StreamResult } from "../../requester/streams/types.ts";
import { collectFiles } from "../../requester/submit/input-files.ts";
import { ENCLOSED, keptUntil, storageUrlOf } from "../../scheduler/payloads.ts";
import { totalSize } from "../../sizes.ts";
import { httpStorage } from "../../storage/http/http-storage.ts";
import type { Storage } from "../../storage/storage.ts";
import { JobUploads } from "./job-uploads.ts";
import { ScheduledJob, type ScheduledJobParts } from "./scheduled-job.ts";
import type { Work } from "./task-terms.ts";

interface MixedJobParts extends Pick<ScheduledJobParts, "client" | "validator"> {
  /** What lists call the job. */
  readonly name: string;
  readonly onWarning: (text: string) => void;
  /** Gets what has cancelled the whole job. */
  readonly onFailure: (error: unknown) => void;
}

export interface AddedTask {
  readonly jobId: JobId;
  readonly number: number;
  /** Rejects if the task cannot start, or if the job ends first. */
  readonly result: Promise<StreamResult>;
}

/** How long a job without tasks waits for the server to confirm its end. */
const ENDING_MS = 5_000;

const isEnclosable = (files: readonly StoredFile[]): boolean =>
  files.length <= ENCLOSED.files && totalSize(files) <= ENCLOSED.bytes;

async function firstTask(inputs: TaskInputs, name: string): Promise<TaskInput> {
  for await (const input of inputs) return readTask(toTask(input, name));
  throw new TypeError("There is no task to add.");
}

/** A scheduled job whose tasks each have their own program and limits. It begins with its first task. */
export class MixedJob implements AsyncDisposable {
  readonly #parts: MixedJobParts;
  readonly #storage: Storage;
  readonly #cancelled = new AbortController();
  readonly #waiting = new Map<number, PromiseWithResolvers<StreamResult>>();
  readonly #checked = new Set<number>();
  #job: ScheduledJob | undefined;
  #isPrivate: boolean | undefined;

  constructor(parts: MixedJobParts) {
    this.#parts = parts;
    this.#storage = httpStorage({ url: storageUrlOf(parts.validator) });
  }

  /**
   * Stores a task's image and files, and adds it. A failure affects no other task.
   *
   * @param given Has one task.
   * @param isChecked Whether its result waits until another machine has confirmed it. The first task's options say how
   *   the runs of all tasks are compared.
   */
  async add(work: Work, given: TaskInputs, isChecked: boolean): Promise<AddedTask> {
    const { program, options } = work;
    const { signal } = options;
    const { inputs, files } = await collectFiles(program, searchedInputs(given, options), options.private || undefined);
    const input = await firstTask(inputs, program.name);
    // The files of a private task are named by their ciphertext.
    const enclosed = isEnclosable(files()) && !options.private ? await program.readFiles?.(files()) : undefined;
    const uploads = new JobUploads(this.#storage, { ...this.#parts, isPrivate: options.private === true });
    const [uploaded] = await Promise.all([
      enclosed === undefined ? uploads.storeFiles(program, files(), signal) : undefined,
      uploads.storeImage(program, signal),
    ]);
    signal?.throwIfAborted();
    this.#isPrivate ??= options.private === true;
    if (this.#isPrivate !== (options.private === true)) {
      throw failure("ARGUMENT_INVALID", "The tasks of one workflow must be all private, or all public.");
    }
    this.#job ??= this.#start(work);
    const job = this.#job;
    const hold = { jobId: job.id, until: keptUntil() };
    await holdFiles(this.#parts.client, this.#storage, hold, [...(uploaded?.values() ?? [])], signal);
    signal?.throwIfAborted();
    const ending = Promise.withResolvers<StreamResult>();
    const number = job.addOwn({ ...work, input, enclosed, uploaded, onRefused: ending.reject });
    this.#waiting.set(number, ending);
    if (isChecked) this.#checked.add(number);
    const forget = (): boolean => this.#waiting.delete(number);
    ending.promise.then(forget, forget);
    // Logs have the scheduler's index. A task without one has been refused, and its result rejects.
    const index = (await job.indexOf(number)) ?? (await ending.promise).index;
    return { jobId: job.id, number: index, result: ending.promise };
  }

  /** Ends the job, and cancels it if a task is unfinished. */
  async [Symbol.asyncDispose](): Promise<void> {
    if (this.#waiting.size > 0) this.#cancelled.abort();
    else this.#job?.end();
    using _ = setTimeout(() => this.#cancelled.abort(), ENDING_MS);
    await this.#job?.done.catch(() => undefined);
  }

  #start({ program, options: { compareIgnore, tolerance } }: Work): ScheduledJob {
    const { client, validator, name, onWarning, onFailure } = this.#parts;
    const { signal } = this.#cancelled;
    const onResult = async (result: StreamResult): Promise<void> => this.#waiting.get(result.index)?.resolve(result);
    const options = { name, private: this.#isPrivate, compareIgnore, tolerance, onWarning, signal };
    const check = { mustConfirm: (number: number): boolean => this.#checked.has(number) };
    const settings = { options, check, isChecked: false, isMixed: true };
    const job = new ScheduledJob({ client, validator, program, onResult, ...settings });
    job.done.catch((error: unknown) => {
      if (!signal.aborted) onFailure(error);
      for (const { reject } of this.#waiting.values()) reject(error);
    });
    return job;
  }
}
