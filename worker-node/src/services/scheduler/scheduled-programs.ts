import { describeError } from "@conun/sdk";
import { steadyNow } from "@conun/sdk/internal";
import { isLost } from "@conun/sdk/internal/node";
import { digestOf, type MachineTask, type Outcome, Payloads, splitInput } from "@conun/sdk/internal/scheduler";
import { httpStorage } from "@conun/sdk/storage";
import { type LabStorage, ScheduledProgram, type ScheduledProgramParts } from "./scheduled-program.ts";

/** A program stays loaded for this long after its last task. */
const IDLE_MS = 60_000;

function storageOf(validator: string): LabStorage {
  const url = `${validator}/storage`;
  const storage = httpStorage({ url, outputs: true });
  return { validator, url, storage, payloads: new Payloads(storage) };
}

function undefinedIfLost(error: unknown): undefined {
  if (!isLost(error)) throw error;
}

/** Gives each task to its program. The tasks of one user that have the same description share one, in any job. */
export class ScheduledPrograms implements Disposable {
  readonly #parts: ScheduledProgramParts;
  readonly #storages = new Map<string, LabStorage>();
  readonly #digests = new WeakMap<Uint8Array, string>();
  readonly #programs = new Map<string, ScheduledProgram>();

  constructor(parts: ScheduledProgramParts) {
    this.#parts = parts;
  }

  /** @returns Undefined if the signal has stopped the task. */
  async run(validator: string, task: MachineTask, signal: AbortSignal): Promise<Outcome | undefined> {
    const { name, user } = task.job;
    const storage = this.#storages.getOrInsertComputed(validator, storageOf);
    try {
      const input = await storage.payloads.decode("input", task.input, signal).then(splitInput, undefinedIfLost);
      const description = input?.description ?? task.job.description;
      signal.throwIfAborted();
      const key = `${this.#digests.getOrInsertComputed(description, digestOf)} ${user}`;
      const create = (): ScheduledProgram => new ScheduledProgram(this.#parts, storage, description);
      return await this.#programs.getOrInsertComputed(key, create).run(task, input, signal);
    } catch (cause) {
      if (signal.aborted) return undefined;
      const error = describeError(cause);
      this.#parts.log.warn({ job: name, user, error }, "a scheduled task was declined");
      return { refusal: error.message };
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
    for (const program of this.#programs.values()) program[Symbol.dispose]();
  }
}
