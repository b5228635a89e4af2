import type { Executable, Executed, Execution } from "@conun/sdk/internal";
import { abortable, steadyNow } from "@conun/sdk/internal";
import type { CheckpointStore, LocalCheckpoint } from "@conun/sdk/internal/pools";
import type { Computed, Computes } from "../../runtime/computer.ts";
import type { Outcome, Task } from "../../runtime/execute.ts";
import type { Needs } from "../../strategy/resources.ts";

/** The end of a task's standard error that is kept until its job takes the log. */
const LOG_BYTES = 65_536;

export type LoadedTask = Task & { readonly executable: Executable };

interface DirectRunParts {
  readonly computer: Pick<Computes, "run">;
  readonly needs: Needs | undefined;
  /** Called when the task waits for a job, without which storage takes no output files. */
  readonly onNeedsJob: () => void;
}

/** A task that runs before it has a job. The batch of its seal takes it over, finished or not. Times are steady. */
export class DirectRun {
  readonly createdAt: number = steadyNow();
  readonly computed: Promise<Computed>;
  startedAt: number | undefined;
  ended: { readonly at: number; readonly outcome: Outcome } | undefined;
  readonly #task: LoadedTask;
  readonly #abort = new AbortController();
  readonly #sealed = Promise.withResolvers<Execution>();
  #executed: Executed | undefined;
  #onLog: Execution["onLog"];
  #checkpoints: CheckpointStore | undefined;
  #offered: LocalCheckpoint | undefined;
  #log = { bytes: Buffer.alloc(0), skipped: 0 };

  constructor(task: LoadedTask, { computer, needs, onNeedsJob }: DirectRunParts) {
    this.#task = task;
    const { signal } = this.#abort;
    const storeFiles: Execution["storeFiles"] = async (paths, options) => {
      onNeedsJob();
      const execution = await abortable(this.#sealed.promise, options.signal);
      if (execution.storeFiles === undefined) throw new Error("The task's job takes no output files.");
      return execution.storeFiles(paths, options);
    };
    // Storage takes checkpoints only for a job.
    const checkpoints: CheckpointStore = {
      fetch: async (request) => (await this.#checkpoints?.fetch(request)) === true,
      offer: (copy) => {
        this.#offered = copy;
        this.#checkpoints?.offer(copy);
      },
      flush: async () => this.#checkpoints?.flush(),
    };
    const run: Executable["run"] = async (execution) => {
      const onLog: Execution["onLog"] = (bytes, skipped) => this.#write(bytes, skipped);
      this.#executed = await task.executable.run({ ...execution, onLog, storeFiles, checkpoints });
      return this.#executed;
    };
    const onStart = (): void => {
      this.startedAt = steadyNow();
    };
    const tasks = [{ ...task, executable: { ...task.executable, run } }];
    this.computed = computer.run({ tasks, needs, signal, onStart }).then((computed) => {
      this.ended = { at: steadyNow(), outcome: computed.outcomes[0] as Outcome };
      return computed;
    });
  }

  get seconds(): number {
    const end = this.ended?.at ?? steadyNow();
    return (end - (this.startedAt ?? end)) / 1000;
  }

  get bytes(): number {
    return this.#task.input.length + this.#log.bytes.length + (this.ended?.outcome.output.length ?? 0);
  }

  stop(): void {
    this.#abort.abort(new Error("the task was not sealed"));
  }

  /** Whether its outcome is that of a job's task. Committing to any other could cost stake. */
  answers({ programId, executable, input, limits }: Task): boolean {
    const own = this.#task;
    const { outcome } = this.ended ?? {};
    const fitsSteps =
      limits.steps === own.limits.steps || (outcome?.kind === "halted" && outcome.steps <= limits.steps);
    const hasSameSpace =
      limits.pages === own.limits.pages &&
      limits.outputBytes === own.limits.outputBytes &&
      executable?.storesFiles === own.executable.storesFiles;
    return programId === own.programId && fitsSteps && hasSameSpace && Buffer.compare(input, own.input) === 0;
  }

  /** A program whose only run is the rest of this one. */
  get continuation(): Executable {
    const run: Executable["run"] = async (execution) => {
      const { bytes, skipped } = this.#log;
      this.#onLog = execution.onLog;
      if (bytes.length > 0) execution.onLog?.(bytes, skipped);
      this.#checkpoints = execution.checkpoints;
      if (this.#offered !== undefined && this.ended === undefined) this.#checkpoints?.offer(this.#offered);
      this.#sealed.resolve(execution);
      const { outcomes } = await this.computed;
      return { ...(this.#executed as Executed), ...(outcomes[0] as Outcome) };
    };
    return { ...this.#task.executable, run };
  }

  #write(bytes: Uint8Array, skipped = 0): void {
    if (this.#onLog !== undefined) {
      this.#onLog(bytes, skipped);
      return;
    }
    const before = this.#log;
    const kept = Buffer.concat([...(skipped > 0 ? [] : [before.bytes]), bytes.subarray(-LOG_BYTES)]).subarray(
      -LOG_BYTES,
    );
    this.#log = { bytes: kept, skipped: before.skipped + before.bytes.length + skipped + bytes.length - kept.length };
  }
}
