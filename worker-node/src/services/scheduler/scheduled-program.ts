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
  roundSteps,
  storageKeys,
  wholeOf,
} from "@conun/sdk/internal/scheduler";
import { decryptBlob } from "@conun/sdk/private";
import { CONTAINER_STEPS_PER_SECOND } from "@conun/sdk/runtimes";
import type { Storage } from "@conun/sdk/storage";
import { concat, isResumable, MAX_CHECKPOINT_BYTES, resumable, WASM_PAGE_BYTES } from "@conun/vm/internal";
import type { RunGate } from "../../idle/gate.ts";
import type { Containers } from "../../runtime/containers.ts";
import { type Task, type Outcome as TaskOutcome, vmLimits } from "../../runtime/execute.ts";
import { type JobLibrary, MaterialError } from "../../runtime/library.ts";
import { judgeLimits, judgeLists } from "../../strategy/policy.ts";
import type { Refusal } from "../../strategy/refusal.ts";
import { needsOf } from "../../strategy/resources.ts";
import type { Checkpoints } from "../checkpoints/checkpoints.ts";
import type { StoredCheckpoint } from "../checkpoints/stored-checkpoint.ts";
import type { LabShared } from "../directory-watch.ts";
import type { RunLog } from "../logs/run-log.ts";
import { logging, type TaskLogs } from "../logs/task-logs.ts";
import { untilStored } from "../output-waiting.ts";
import { sandboxed, UNLIMITED_STEPS } from "./sandboxed-run.ts";
import { SEGMENT_STEPS, SegmentedRun } from "./segmented-run.ts";
import { snapshotFolderIn } from "./snapshot-file.ts";

export interface ScheduledProgramParts
  extends Pick<LabShared, "client" | "computer" | "dataDir" | "directory" | "library" | "log" | "policy"> {
  readonly checkpoints: Pick<Checkpoints, "runScheduled">;
  readonly containers: Pick<Containers, "load" | "refusalOfScheduled">;
  readonly ownGate: Pick<RunGate, "workingMs">;
  readonly taskLogs: Pick<TaskLogs, "beginScheduled">;
}

/** The storage service of the validator that runs the scheduler. */
export interface LabStorage {
  readonly validator: string;
  readonly url: string;
  readonly storage: Storage;
  readonly payloads: Payloads;
}

interface ReceivedTask extends MachineTask {
  /** Undefined if storage has lost it. */
  readonly received: ReceivedInput | undefined;
  /** The index for which a private task's result is encrypted. A repeated task keeps that of its first job. */
  readonly encryptedFor: number;
}

/** What is known of a task while it runs. */
export interface RunState {
  readonly signal: AbortSignal;
  /** In milliseconds of this machine's working time. */
  startedAt?: number;
  checkpoint?: StoredCheckpoint;
  /** Whether it has ended, and storage has no room for its output. */
  lacksRoom?: boolean;
}

interface Described {
  readonly terms: PayloadHead<"job">;
  readonly program: Uint8Array;
}

interface Prepared extends Described {
  readonly executable: Executable;
}

interface Ran {
  readonly outcome: TaskOutcome;
  readonly micros: number;
  readonly warnings?: RunLog["warnings"];
  /** Of a WebAssembly task that has failed. */
  readonly log?: Uint8Array | undefined;
  readonly resumed?: true | undefined;
}

const MIB = 2 ** 20;
const NOTHING = new Uint8Array(0);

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
  #prepared: Promise<Prepared> | undefined;
  #resumable: Promise<Executable | undefined> | undefined;
  #running = 0;

  constructor(parts: ScheduledProgramParts, lab: LabStorage, description: Uint8Array) {
    this.#parts = parts;
    this.#lab = lab;
    this.#description = description;
  }

  /** @throws If this machine does not run the task. */
  async run(task: ReceivedTask, state: RunState): Promise<Outcome> {
    this.#running++;
    this.idleSince = undefined;
    try {
      const prepared = await abortable(this.#prepare(task), state.signal);
      const failed = (reason: string): TaskOutcome =>
        unstartedResult(reason, { limits: vmLimits(limitsOf(task, prepared.terms)) });
      const ran =
        task.received === undefined
          ? { outcome: failed("The task's input is no longer in storage."), micros: 0 }
          : await this.#compute(task, task.received, prepared, state);
      // Another attempt would be refused as well, so the task fails instead of being declined.
      return await this.#report(task, ran, state).catch((error: unknown) => {
        if (!hasCode(error, "STORAGE_FULL", "STORAGE_TOO_LARGE", "STORAGE_DENIED")) throw error;
        const outcome = failed(`The task has run, but storage refuses its result: ${describeError(error).message}`);
        return this.#report(task, { outcome, micros: ran.micros }, state);
      });
    } finally {
      if (--this.#running === 0) this.idleSince = steadyNow();
    }
  }

  [Symbol.dispose](): void {
    this.#disposed.abort();
    this.#prepared?.then(
      ({ executable }) => executable[Symbol.dispose](),
      () => undefined,
    );
    this.#resumable?.then(
      (executable) => executable?.[Symbol.dispose](),
      () => undefined,
    );
  }

  /** What has failed is tried again for the next task. */
  async #prepare(task: MachineTask): Promise<Prepared> {
    this.#described ??= this.#lab.payloads.decode("job", this.#description, this.#disposed.signal).then(
      ({ head, bytes }) => ({ terms: head, program: bytes }),
      (error: unknown) => {
        this.#described = undefined;
        throw error;
      },
    );
    const described = await this.#described;
    await this.#requireAllowed(task, described);
    this.#prepared ??= this.#load(task.job, described).catch((error: unknown) => {
      this.#prepared = undefined;
      throw error;
    });
    return this.#prepared;
  }

  #sourceOf({ name, user }: MachineJob, { storesFiles }: Described["terms"]): Parameters<JobLibrary["load"]>[2] {
    return { job: name, requester: `user ${user}`, providers: [this.#lab.url], storesFiles };
  }

  async #load(job: MachineJob, { terms, program }: Described): Promise<Prepared> {
    const { containers, directory, library, policy } = this.#parts;
    const { signal } = this.#disposed;
    const { sandbox } = terms;
    const source = this.#sourceOf(job, terms);
    if (sandbox === undefined)
      return { terms, program, executable: await library.load(containers, program, source, signal) };
    const stored = await library.fetchProgram(sandbox.program, source, signal);
    const plain = await wholeOf(decryptBlob(sandbox.secret, [stored]));
    const executable = await library.loadSandboxed(plain, source, signal);
    // The owner's lists of programs need the id, which only loading gives.
    const refusal = judgeLists(directory.userOf(terms.requester)?.accounts ?? [], executable.id, policy);
    if (refusal !== undefined) executable[Symbol.dispose]();
    requireNone(refusal);
    return { terms, program: plain, executable };
  }

  /** It is loaded for the first long task, because that can take minutes for a large program. */
  #loadResumable(job: MachineJob, { terms, program }: Prepared): Promise<Executable | undefined> {
    this.#resumable ??= this.#parts.library
      .loadSandboxed(resumable(program), this.#sourceOf(job, terms), this.#disposed.signal)
      .catch((error: unknown) => {
        if (error instanceof MaterialError && error.refusal.reason === "program-invalid") return undefined;
        this.#resumable = undefined;
        throw error;
      });
    return this.#resumable;
  }

  /** A step limit counts the plain program's steps, so a task that has one gets no checkpoints. */
  #segmentedRun(job: MachineJob, prepared: Prepared, signal: AbortSignal): SegmentedRun | undefined {
    const { dataDir, ownGate, policy } = this.#parts;
    const { sandbox } = prepared.terms;
    if (sandbox === undefined || sandbox.steps !== undefined) return undefined;
    return new SegmentedRun({
      plain: prepared.executable,
      resumable: () => abortable(this.#loadResumable(job, prepared), signal),
      isLong: sandbox.isLong === true || isResumable(prepared.program),
      segmentSteps: SEGMENT_STEPS,
      maxCheckpointBytes: Math.min(MAX_CHECKPOINT_BYTES, policy.segments.maxOutputBytes),
      secret: sandbox.secret.key,
      folder: snapshotFolderIn(dataDir),
      workingMs: ownGate.workingMs,
    });
  }

  async #requireAllowed(task: MachineTask, { terms, program }: Described): Promise<void> {
    const { containers, directory, policy } = this.#parts;
    const { job, threads, memoryMib, gpus, seconds } = task;
    // A mount can fail, and an owner can change a rule, while a job runs.
    const resources = `${threads} ${memoryMib} ${gpus} ${seconds} ${Math.floor(steadyNow() / 1000)}`;
    if (this.#allowed.get(job) === resources) return;
    // The user may have logged in since the directory was read.
    if (directory.userOf(terms.requester)?.name !== job.user) await directory.refresh();
    const { name, accounts = [] } = directory.userOf(terms.requester) ?? {};
    if (name !== job.user) throw new Error("The account that is to own the job's files is not one of its user's.");
    const limits = limitsOf(task, terms);
    if (terms.sandbox !== undefined) requireNone(judgeLimits(limits, policy));
    else if (memoryMib === 0) throw new Error("The scheduler has reserved no memory for the container.");
    else requireNone(containers.refusalOfScheduled({ accounts, program, threads, gpus, limits }));
    this.#allowed.set(job, resources);
  }

  async #compute(task: MachineTask, input: ReceivedInput, prepared: Prepared, state: RunState): Promise<Ran> {
    const { checkpoints, client, computer, directory, ownGate, taskLogs } = this.#parts;
    const { validator, url, storage, payloads } = this.#lab;
    const { job, index } = task;
    // A dishonest machine could leave a false checkpoint, and then confirm the result that follows from it.
    const isRepeated = task.isRepeated && directory.isTrusted;
    const { terms, program, executable } = prepared;
    const { requester, sandbox, secret } = terms;
    const limits = limitsOf(task, terms);
    const logs: { run?: RunLog; failure?: Uint8Array } = {};
    const place = { job: { id: job.name, url, requester }, task: index, isRepeated, earlier: terms.continues ?? [] };
    const saving = (run: Executable["run"]): Executable => ({
      ...executable,
      run: (execution) =>
        checkpoints.runScheduled(place, run, execution, (checkpoint) => Object.assign(state, { checkpoint })),
    });
    const segmented = this.#segmentedRun(job, prepared, state.signal);
    const wasm = segmented ? saving((execution) => segmented.run(execution)) : executable;
    const inner = sandbox
      ? sandboxed(wasm, program, (failure) => Object.assign(logs, { failure }))
      : saving(executable.run);
    const logged = logging(inner, () => {
      logs.run = taskLogs.beginScheduled(scheduledLogsOf(validator, job), index, payloads.cipher);
      return logs.run;
    });
    const owner = { jobId: job.name as Hex, hint: "", storage, requester };
    const keys = secret === undefined ? {} : { keyOf: storageKeys(secret) };
    const storeFiles: Task["storeFiles"] = (paths, options) =>
      this.#stored(task, state, () =>
        uploadOutputs(client, { ...owner, until: keptUntil() }, paths, { ...options, ...keys }),
      );
    // Users choose the names of their jobs, so a name alone could lead to another user's checkpoint.
    const jobId = `0x${digestOf(`${job.user}\n${job.name}`)}`;
    const own = { jobId, programId: executable.id, index: BigInt(index), timeoutSeconds: task.seconds, limits };
    const needs = needsOf({ limits }, executable.traits);
    const { outcomes, coreSeconds } = await computer.run({
      tasks: [{ ...own, executable: logged, input: input.region, enclosedFiles: input.enclosedFiles, storeFiles }],
      needs: needs && task.isBackground ? { ...needs, backgroundThreads: needs.threads } : needs,
      signal: state.signal,
      onStart: () => Object.assign(state, { startedAt: ownGate.workingMs() }),
    });
    const outcome = outcomes[0] as TaskOutcome;
    const seconds = sandbox ? (segmented?.seconds ?? coreSeconds) : Number(outcome.steps) / CONTAINER_STEPS_PER_SECOND;
    const micros = Math.ceil(1e6 * seconds);
    const log = sandbox && (logs.failure ?? NOTHING);
    return { outcome, micros, warnings: logs.run?.warnings, log, resumed: segmented?.isResumed || undefined };
  }

  /** An output waits for room within its task's time limit, after which the server would withdraw the task. */
  #stored<T>({ job, seconds }: MachineTask, state: RunState, upload: () => Promise<T>): Promise<T> {
    const { log, ownGate } = this.#parts;
    return untilStored(upload, {
      ...{ job: job.name, log, signal: state.signal },
      mayWait: () => ownGate.workingMs() - (state.startedAt ?? 0) < 1000 * seconds,
      onAttempt: (lacksRoom) => void Object.assign(state, { lacksRoom }),
    });
  }

  async #report(task: ReceivedTask, { outcome, micros, log, ...notes }: Ran, state: RunState): Promise<Outcome> {
    const { kind, code } = outcome;
    const head = { type: "result", kind, code, steps: Number(outcome.steps), logBytes: log?.length, ...notes } as const;
    const bytes = log?.length ? concat([outcome.output, log]) : outcome.output;
    const output = await this.#stored(task, state, () =>
      this.#lab.payloads.encode(head, bytes, state.signal, task.encryptedFor),
    );
    const isFailure = (kind !== "halted" || code !== 0) && !hasStoredOutput(outcome);
    // A failed task keeps its checkpoint for a retry.
    const onStored = isFailure ? undefined : () => void state.checkpoint?.free();
    if (!task.job.isPrivate) return { code, micros, isFailure, output, onStored };
    return { code: 0, micros: Number(roundSteps(BigInt(micros))), output, onStored };
  }
}

function requireNone(refusal: Refusal | undefined): void {
  if (refusal !== undefined) throw new MaterialError(refusal, undefined);
}

const limitsOf = (
  { memoryMib, seconds }: MachineTask,
  { outputBytes, sandbox }: PayloadHead<"job">,
): Task["limits"] => ({
  steps: BigInt(sandbox ? (sandbox.steps ?? UNLIMITED_STEPS) : seconds * CONTAINER_STEPS_PER_SECOND),
  pages: BigInt(sandbox?.pages ?? (memoryMib * MIB) / WASM_PAGE_BYTES),
  outputBytes: BigInt(outputBytes),
});
