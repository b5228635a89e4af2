import { describeError, type Hex } from "@conun/sdk";
import { abortable, type Executable, hasCode, steadyNow } from "@conun/sdk/internal";
import { hasStoredOutput, unstartedResult, uploadOutputs } from "@conun/sdk/internal/node";
import { scheduledLogsOf } from "@conun/sdk/internal/pools";
import {
  digestOf,
  keptUntil,
  type MachineJob,
  type MachineTask,
  type Outcome,
  type PayloadHead,
  type Payloads,
  type ReceivedInput,
} from "@conun/sdk/internal/scheduler";
import { CONTAINER_STEPS_PER_SECOND } from "@conun/sdk/runtimes";
import type { Storage } from "@conun/sdk/storage";
import { WASM_PAGE_BYTES } from "@conun/vm/internal";
import type { Containers } from "../../runtime/containers.ts";
import { type Task, type Outcome as TaskOutcome, vmLimits } from "../../runtime/execute.ts";
import { MaterialError } from "../../runtime/library.ts";
import { needsOf } from "../../strategy/resources.ts";
import type { LabShared } from "../directory-watch.ts";
import type { RunLog } from "../logs/run-log.ts";
import { logging, type TaskLogs } from "../logs/task-logs.ts";

export interface ScheduledProgramParts
  extends Pick<LabShared, "client" | "computer" | "directory" | "library" | "log"> {
  readonly containers: Pick<Containers, "load" | "refusalOfScheduled">;
  readonly taskLogs: Pick<TaskLogs, "beginScheduled">;
}

/** The storage service of the validator that runs the scheduler. */
export interface LabStorage {
  readonly validator: string;
  readonly url: string;
  readonly storage: Storage;
  readonly payloads: Payloads;
}

interface Described {
  readonly terms: PayloadHead<"job">;
  readonly program: Uint8Array;
}

const MIB = 2 ** 20;

/** Runs those tasks of one user that have the same description. The program is loaded for the first task. */
export class ScheduledProgram implements Disposable {
  /** Steady milliseconds. Undefined while a task runs. */
  idleSince: number | undefined;
  readonly #parts: ScheduledProgramParts;
  readonly #lab: LabStorage;
  readonly #description: Uint8Array;
  readonly #disposed = new AbortController();
  /** The resources that the owner's settings have last allowed for a job's tasks, and in which second. */
  readonly #allowed = new WeakMap<MachineJob, string>();
  #described: Promise<Described> | undefined;
  #executable: Promise<Executable> | undefined;
  #running = 0;

  constructor(parts: ScheduledProgramParts, lab: LabStorage, description: Uint8Array) {
    this.#parts = parts;
    this.#lab = lab;
    this.#description = description;
  }

  /** @param input Undefined if storage has lost it. @throws If this machine does not run the task. */
  async run(task: MachineTask, input: ReceivedInput | undefined, signal: AbortSignal): Promise<Outcome> {
    this.#running++;
    this.idleSince = undefined;
    try {
      const { terms, executable } = await abortable(this.#prepare(task), signal);
      return await this.#run(task, input, terms, executable, signal);
    } finally {
      if (--this.#running === 0) this.idleSince = steadyNow();
    }
  }

  [Symbol.dispose](): void {
    this.#disposed.abort();
    this.#executable?.then(
      (executable) => executable[Symbol.dispose](),
      () => undefined,
    );
  }

  /** What has failed is tried again for the next task. */
  async #prepare(task: MachineTask): Promise<Pick<Described, "terms"> & { readonly executable: Executable }> {
    const { containers, library } = this.#parts;
    const { signal } = this.#disposed;
    const { name, user } = task.job;
    this.#described ??= this.#lab.payloads.decode("job", this.#description, signal).then(
      ({ head, bytes }) => ({ terms: head, program: bytes }),
      (error: unknown) => {
        this.#described = undefined;
        throw error;
      },
    );
    const { terms, program } = await this.#described;
    await this.#requireAllowed(task, { terms, program });
    const source = {
      job: name,
      requester: `user ${user}`,
      providers: [this.#lab.url],
      storesFiles: terms.storesFiles,
    };
    this.#executable ??= library.load(containers, program, source, signal).catch((error: unknown) => {
      this.#executable = undefined;
      throw error;
    });
    return { terms, executable: await this.#executable };
  }

  async #requireAllowed(task: MachineTask, { terms, program }: Described): Promise<void> {
    const { containers, directory } = this.#parts;
    const { job, threads, memoryMib, seconds } = task;
    // A mount can fail, and an owner can change a rule, while a job runs.
    const resources = `${threads} ${memoryMib} ${seconds} ${Math.floor(steadyNow() / 1000)}`;
    if (this.#allowed.get(job) === resources) return;
    // The user may have logged in since the directory was read.
    if (directory.userOf(terms.requester)?.name !== job.user) await directory.refresh();
    const { name, accounts = [] } = directory.userOf(terms.requester) ?? {};
    if (name !== job.user) throw new Error("The account that is to own the job's files is not one of its user's.");
    const refusal = containers.refusalOfScheduled({ accounts, program, threads, limits: limitsOf(task, terms) });
    if (refusal !== undefined) throw new MaterialError(refusal, undefined);
    this.#allowed.set(job, resources);
  }

  async #run(
    task: MachineTask,
    input: ReceivedInput | undefined,
    terms: Described["terms"],
    executable: Executable,
    signal: AbortSignal,
  ): Promise<Outcome> {
    const { client, computer, taskLogs } = this.#parts;
    const { job, index, seconds } = task;
    const limits = limitsOf(task, terms);
    let log: RunLog | undefined;
    const logged = logging(executable, () => {
      log = taskLogs.beginScheduled(scheduledLogsOf(this.#lab.validator, job), index);
      return log;
    });
    const storeFiles: Task["storeFiles"] = (paths, options) => {
      const place = { jobId: job.name as Hex, hint: "", storage: this.#lab.storage, until: keptUntil() };
      return uploadOutputs(client, { ...place, requester: terms.requester }, paths, options);
    };
    const compute = async ({ region, enclosedFiles }: ReceivedInput): Promise<TaskOutcome> => {
      // Users choose the names of their jobs, so a name alone could lead to another user's checkpoint.
      const jobId = `0x${digestOf(`${job.user}\n${job.name}`)}`;
      const own = { jobId, programId: executable.id, index: BigInt(index), timeoutSeconds: seconds };
      const tasks = [{ ...own, executable: logged, input: region, enclosedFiles, limits, storeFiles }];
      const { outcomes } = await computer.run({ tasks, needs: needsOf({ limits }, executable.traits), signal });
      return outcomes[0] as TaskOutcome;
    };
    const failure = (reason: string): TaskOutcome => unstartedResult(reason, { limits: vmLimits(limits) });
    const outcome = input === undefined ? failure("The task's input is no longer in storage.") : await compute(input);
    const micros = Math.ceil((Number(outcome.steps) * 1e6) / CONTAINER_STEPS_PER_SECOND);
    const report = async ({ kind, code, output }: TaskOutcome): Promise<Outcome> => {
      const head = { type: "result", kind, steps: Number(outcome.steps), warnings: log?.warnings } as const;
      const isFailure = (kind !== "halted" || code !== 0) && !hasStoredOutput({ kind, code });
      return { code, micros, isFailure, output: await this.#lab.payloads.encode(head, output, signal) };
    };
    // Another attempt would be refused as well, so the task fails instead of being declined.
    return report(outcome).catch((error: unknown) => {
      if (!hasCode(error, "STORAGE_FULL", "STORAGE_TOO_LARGE", "STORAGE_DENIED")) throw error;
      return report(failure(`The task has run, but storage refuses its result: ${describeError(error).message}`));
    });
  }
}

const limitsOf = ({ memoryMib, seconds }: MachineTask, { outputBytes }: PayloadHead<"job">): Task["limits"] => ({
  steps: BigInt(seconds) * BigInt(CONTAINER_STEPS_PER_SECOND),
  pages: BigInt((memoryMib * MIB) / WASM_PAGE_BYTES),
  outputBytes: BigInt(outputBytes),
});
