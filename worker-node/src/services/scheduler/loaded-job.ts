import { createHash } from "node:crypto";
import { describeError, type Hex } from "@conun/sdk";
import { abortable, type Executable, steadyNow } from "@conun/sdk/internal";
import { isLost, unstartedResult, uploadOutputs } from "@conun/sdk/internal/node";
import { WarningScanner } from "@conun/sdk/internal/pools";
import {
  keptUntil,
  type MachineJob,
  type MachineTask,
  type Outcome,
  type PayloadHead,
  Payloads,
} from "@conun/sdk/internal/scheduler";
import { CONTAINER_STEPS_PER_SECOND } from "@conun/sdk/runtimes";
import { httpStorage, type Storage } from "@conun/sdk/storage";
import { WASM_PAGE_BYTES } from "@conun/vm/internal";
import type { Containers } from "../../runtime/containers.ts";
import { type Task, type Outcome as TaskOutcome, vmLimits } from "../../runtime/execute.ts";
import { MaterialError } from "../../runtime/library.ts";
import { needsOf } from "../../strategy/resources.ts";
import type { LabShared } from "../directory-watch.ts";

export interface LoadedJobParts extends Pick<LabShared, "client" | "computer" | "directory" | "library" | "log"> {
  readonly containers: Pick<Containers, "load" | "refusalOfScheduled">;
}

interface Program {
  readonly terms: PayloadHead<"job">;
  readonly executable: Executable;
}

const MIB = 2 ** 20;

/** One of the scheduler's jobs on this machine. Its program is loaded for its first task. */
export class LoadedJob implements Disposable {
  /** Steady milliseconds. Undefined while a task runs. */
  idleSince: number | undefined;
  readonly #parts: LoadedJobParts;
  readonly #job: MachineJob;
  /** Users choose the names of their jobs, so a name alone could lead to another user's checkpoint. */
  readonly #id: Hex;
  readonly #storageUrl: string;
  readonly #storage: Storage;
  readonly #payloads: Payloads;
  readonly #disposed = new AbortController();
  /** By the limits of its tasks, which the owner's settings may refuse. */
  readonly #programs = new Map<string, Promise<Program>>();
  #running = 0;

  constructor(parts: LoadedJobParts, validator: string, job: MachineJob) {
    this.#parts = parts;
    this.#job = job;
    this.#id = `0x${createHash("sha256").update(`${job.name} ${job.user}`).digest("hex")}`;
    this.#storageUrl = `${validator}/storage`;
    this.#storage = httpStorage({ url: this.#storageUrl, outputs: true });
    this.#payloads = new Payloads(this.#storage);
  }

  /** @returns Undefined if the signal has stopped the task. */
  async run(task: MachineTask, signal: AbortSignal): Promise<Outcome | undefined> {
    this.#running++;
    this.idleSince = undefined;
    try {
      return await this.#run(task, signal);
    } catch (cause) {
      if (signal.aborted) return undefined;
      const error = describeError(cause);
      this.#parts.log.warn({ job: this.#job.name, user: this.#job.user, error }, "a scheduled task was declined");
      return { refusal: error.message };
    } finally {
      if (--this.#running === 0) this.idleSince = steadyNow();
    }
  }

  [Symbol.dispose](): void {
    this.#disposed.abort();
    for (const loading of this.#programs.values()) {
      loading.then(
        ({ executable }) => executable[Symbol.dispose](),
        () => undefined,
      );
    }
  }

  async #run(task: MachineTask, signal: AbortSignal): Promise<Outcome> {
    const { terms, executable } = await abortable(this.#programFor(task), signal);
    const limits = limitsOf(task, terms);
    let scanner: WarningScanner | undefined;
    const onLog: Task["onLog"] = (bytes) => {
      scanner ??= new WarningScanner();
      scanner.write(bytes);
    };
    const storeFiles: Task["storeFiles"] = (paths, options) => {
      const place = { jobId: this.#job.name as Hex, hint: "", storage: this.#storage, until: keptUntil() };
      return uploadOutputs(this.#parts.client, { ...place, requester: terms.requester }, paths, options);
    };
    const compute = async ({ bytes: input }: { readonly bytes: Uint8Array }): Promise<TaskOutcome> => {
      const own = {
        jobId: this.#id,
        programId: executable.id,
        index: BigInt(task.index),
        timeoutSeconds: task.seconds,
      };
      const tasks = [{ ...own, executable, input, limits, onLog, storeFiles }];
      const { outcomes } = await this.#parts.computer.run({
        tasks,
        needs: needsOf({ limits }, executable.traits),
        signal,
      });
      return outcomes[0] as TaskOutcome;
    };
    const failWithoutInput = (error: unknown): TaskOutcome => {
      if (!isLost(error)) throw error;
      return unstartedResult("The task's input is no longer in storage.", { limits: vmLimits(limits) });
    };
    const { kind, code, output, steps } = await this.#payloads
      .decode("input", task.input, signal)
      .then(compute, failWithoutInput);
    const head = { type: "result", kind, warnings: scanner?.finish() } as const;
    const micros = Math.ceil((Number(steps) * 1e6) / CONTAINER_STEPS_PER_SECOND);
    return { code, micros, output: await this.#payloads.encode(head, output, signal) };
  }

  #programFor(task: MachineTask): Promise<Program> {
    const key = `${task.threads} ${task.memoryMib} ${task.seconds}`;
    return this.#programs.getOrInsertComputed(key, () =>
      this.#load(task).catch((error: unknown) => {
        this.#programs.delete(key);
        throw error;
      }),
    );
  }

  async #load(task: MachineTask): Promise<Program> {
    const { containers, directory, library } = this.#parts;
    const { signal } = this.#disposed;
    const { name, user, description } = this.#job;
    const { head: terms, bytes: program } = await this.#payloads.decode("job", description, signal);
    const accounts = directory.current?.users.find((one) => one.name === user)?.accounts ?? [];
    const refusal = containers.refusalOfScheduled({
      accounts,
      program,
      threads: task.threads,
      limits: limitsOf(task, terms),
    });
    if (refusal !== undefined) throw new MaterialError(refusal, undefined);
    const source = {
      job: name,
      requester: `user ${user}`,
      providers: [this.#storageUrl],
      storesFiles: terms.storesFiles,
    };
    return { terms, executable: await library.load(containers, program, source, signal) };
  }
}

const limitsOf = ({ memoryMib, seconds }: MachineTask, { outputBytes }: PayloadHead<"job">): Task["limits"] => ({
  steps: BigInt(seconds) * BigInt(CONTAINER_STEPS_PER_SECOND),
  pages: BigInt((memoryMib * MIB) / WASM_PAGE_BYTES),
  outputBytes: BigInt(outputBytes),
});
