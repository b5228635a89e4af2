import { describeError } from "@conun/sdk";
import { abortable, steadyNow } from "@conun/sdk/internal";
import { isLost } from "@conun/sdk/internal/node";
import {
  digestOf,
  type MachineJob,
  type MachineTask,
  type Outcome,
  openJobEnvelope,
  Payloads,
  splitInput,
  storageUrlOf,
} from "@conun/sdk/internal/scheduler";
import { httpStorage } from "@conun/sdk/storage";
import { MaterialError } from "../../runtime/library.ts";
import { type LabStorage, type RunState, ScheduledProgram, type ScheduledProgramParts } from "./scheduled-program.ts";

/** A job as this machine reads it. */
interface OpenJob {
  readonly lab: LabStorage;
  readonly description: Uint8Array;
}

/** A program stays loaded for this long after its last task. */
const IDLE_MS = 60_000;

function storageOf(validator: string): LabStorage {
  const url = storageUrlOf(validator);
  const storage = httpStorage({ url, outputs: true });
  return { validator, url, storage, payloads: new Payloads(storage) };
}

function undefinedIfLost(error: unknown): undefined {
  if (!isLost(error)) throw error;
}

/** The server and this machine's log get the reason, and an error's message may quote a private program. */
function reasonOf(cause: unknown, { isPrivate }: MachineJob): string {
  const { code, message } = describeError(cause);
  const kind = cause instanceof MaterialError ? cause.refusal.reason : undefined;
  if (!isPrivate || code === "JOB_PRIVATE") return kind === undefined ? message : `${kind}: ${message}`;
  return `The job is private, so only the kind of the reason is given: ${kind ?? code}.`;
}

/** Gives each task to its program. The tasks of one user that have the same description share one, in any job. */
export class ScheduledPrograms implements Disposable {
  readonly #parts: ScheduledProgramParts;
  readonly #disposed = new AbortController();
  readonly #storages = new Map<string, LabStorage>();
  readonly #jobs = new WeakMap<MachineJob, Promise<OpenJob>>();
  readonly #digests = new WeakMap<Uint8Array, string>();
  readonly #programs = new Map<string, ScheduledProgram>();

  constructor(parts: ScheduledProgramParts) {
    this.#parts = parts;
  }

  /** @returns Undefined if the signal has stopped the task. */
  async run(validator: string, task: MachineTask, state: RunState): Promise<Outcome | undefined> {
    const { signal } = state;
    const { job } = task;
    try {
      const opening = this.#jobs.getOrInsertComputed(job, () => this.#open(validator, job));
      const opened = await (job.isPrivate ? abortable(opening, signal) : opening);
      const { lab } = opened;
      const decoded = await lab.payloads.decode("input", task.input, signal).catch(undefinedIfLost);
      const input = decoded && (await splitInput(decoded));
      const description = input?.description ?? opened.description;
      signal.throwIfAborted();
      const key = `${this.#digests.getOrInsertComputed(description, digestOf)} ${job.user}`;
      const program = this.#programs.getOrInsertComputed(
        key,
        () => new ScheduledProgram(this.#parts, lab, description),
      );
      return await program.run({ ...task, received: input, encryptedFor: decoded?.task ?? task.index }, state);
    } catch (cause) {
      this.#jobs.delete(job);
      if (signal.aborted) return undefined;
      const refusal = reasonOf(cause, job);
      this.#parts.log.warn({ job: job.name, user: job.user, refusal }, "a scheduled task was declined");
      return { refusal };
    }
  }

  unloadIdle(): void {
    const now = steadyNow();
    for (const [key, program] of this.#programs) {
      if (now - (program.idleSince ?? now) < IDLE_MS) continue;
      program[Symbol.dispose]();
      this.#programs.delete(key);
    }
  }

  [Symbol.dispose](): void {
    this.#disposed.abort();
    for (const program of this.#programs.values()) program[Symbol.dispose]();
  }

  async #open(validator: string, job: MachineJob): Promise<OpenJob> {
    const lab = this.#storages.getOrInsertComputed(validator, storageOf);
    if (!job.isPrivate) return { lab, description: job.description };
    const { bytes } = await lab.payloads.decode("envelope", job.description, this.#disposed.signal);
    const { cipher, description } = await openJobEnvelope(this.#parts.client, bytes);
    return { lab: { ...lab, payloads: new Payloads(lab.storage, cipher) }, description };
  }
}
