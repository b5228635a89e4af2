import { inputRegion, type TaskInput } from "@conun/vm";
import { abortable } from "../../abort.ts";
import { failure } from "../../errors/failure.ts";
import { holdFiles } from "../../files/holds.ts";
import type { JobId } from "../../protocol/primitives.ts";
import type { MapOptions } from "../../requester/options.ts";
import { searchedInputs } from "../../requester/plan/input-secrets.ts";
import { readTask, type TaskInputs, toTask } from "../../requester/plan/inputs.ts";
import { chooseSeed } from "../../requester/plan/job-seed.ts";
import type { LoadedProgram } from "../../requester/plan/program.ts";
import { collectFiles } from "../../requester/submit/input-files.ts";
import { JobSession, newJobId } from "../../scheduler/job-session.ts";
import { type Obstacle, type Resources, SCHEDULER_LIMITS, type TaskResult } from "../../scheduler/messages.ts";
import { MAX_DETAIL } from "../../scheduler/obstacles.ts";
import { keptUntil } from "../../scheduler/payloads.ts";
import { shortLine } from "../../short-text.ts";
import { deriveSeed, type JobSeed } from "../../storage/publish/seeds.ts";
import { type CheckTally, storedComparison, withComparison } from "./check-options.ts";
import { FirstFailures } from "./first-failures.ts";
import { JobCodec } from "./job-codec.ts";
import { failOnLostLink, failureOf } from "./job-errors.ts";
import { explainObstacle } from "./job-obstacles.ts";
import { type UploadedFiles, withUploadedFiles } from "./job-uploads.ts";
import { SchedulerLink } from "./link.ts";
import { ResultReceiver, type ResultReceiverParts } from "./result-receiver.ts";
import { budgetOf, paidResourcesOf, termsOf, type Work } from "./task-terms.ts";

export interface ScheduledJobParts extends ResultReceiverParts, Pick<Work, "continues" | "readers"> {
  readonly program: LoadedProgram;
  /** The signal cancels the job, or detaches this client from it. */
  readonly options: MapOptions;
  /** From {@link newJobId}. If the server has an open job of this id, the same tasks must be added again. */
  readonly id?: JobId;
  /** Whether the job goes on without this client, once the server has all its tasks. */
  readonly isDetachable?: boolean;
  /** Whether its readers make spot checks without being asked, as they do by default. */
  readonly isChecked?: boolean;
  /** Whether it gets tasks with programs and limits of their own. */
  readonly isMixed?: boolean;
  /** Whether its tasks may be bundles of calls. */
  readonly isBundled?: boolean;
}

/** A task with a program and limits of its own. */
export interface OwnTask extends Work {
  readonly input: TaskInput;
  /** The contents of its files. Without them, the files must be uploaded, and held for the job. */
  readonly enclosed: readonly Uint8Array[] | undefined;
  readonly uploaded: UploadedFiles | undefined;
  /** Gets the reason why the task cannot start. The task is withdrawn, and the job goes on. */
  readonly onRefused: (error: unknown) => void;
}

/** Inputs are read only while the server has stored all but this many of them. */
const MAX_UNACCEPTED = 1_024;
/** How long a cancelled job waits for the server's confirmation. */
const CANCELLING_MS = 5_000;

/** A job of a lab's scheduler, on its user's side: docs/design/scheduler.md. Tasks are numbered as they are added. */
export class ScheduledJob {
  readonly id: JobId;
  /** Resolves after the last result. Rejects with what has cancelled the job, or has detached this client. */
  readonly done: Promise<void>;
  /** Whether the job goes on although {@link done} has rejected. */
  isDetached = false;
  readonly #parts: ScheduledJobParts;
  readonly #codec: JobCodec;
  readonly #receiver: ResultReceiver;
  readonly #resources: Resources;
  readonly #seed: JobSeed;
  readonly #dateCheck: Promise<unknown> | undefined;
  readonly #cancelled = new AbortController();
  readonly #ended = Promise.withResolvers<void>();
  readonly #sealed = Promise.withResolvers<void>();
  /** The scheduler's indexes have no gaps for refused tasks. Both maps hold the tasks whose results are wanted. */
  readonly #indexes = new Map<number, number>();
  readonly #numbers = new Map<number, number>();
  readonly #withdrawn = new Set<number>();
  readonly #own = new Map<number, OwnTask>();
  #firstFailures: FirstFailures | undefined;
  /** Why the server has ended the job early, after it had all tasks. */
  #failure: Error | undefined;
  #session: JobSession | undefined;
  #link: SchedulerLink | undefined;
  /** Resolves when all earlier messages are with the session. */
  #sending: Promise<unknown>;
  #onAccepted = (): void => undefined;
  #count = 0;
  /** The numbers that were taken without a task for the server. */
  #unsent = 0;
  #micros = 0;
  #isEnding = false;
  #isSealed = false;

  constructor(parts: ScheduledJobParts) {
    const { id = newJobId(), client, validator, options, check = {} } = parts;
    const { signal } = this.#cancelled;
    const job = { client, validator, name: id, isPrivate: options.private === true, signal };
    const cancel = (reason: unknown): void => this.cancel(reason);
    this.id = id;
    this.#parts = parts;
    this.#codec = new JobCodec(job);
    this.#receiver = new ResultReceiver({
      ...parts,
      ...job,
      codec: this.#codec,
      check: Promise.resolve(check).then((given) => withComparison(given, options)),
      count: () => this.#count - this.#unsent,
      isOpen: () => !this.#isEnding,
      abort: (reason) => this.#leave(reason),
      onUnverified: cancel,
      onArrived: (result) => this.#firstFailures?.note(result, this.#count, signal).catch(cancel),
    });
    this.#seed = chooseSeed(undefined, options);
    this.#resources = termsOf(parts).resources;
    this.#sending = this.#orCancel(this.#open());
    const checking = options.measured?.checkLongTask?.(signal);
    const approve = (): unknown => signal.aborted || this.#session?.approve();
    this.#dateCheck = checking && this.#orCancel(Promise.all([checking, this.#sending]).then(approve));
    this.done = this.#run();
    this.done.catch(() => undefined);
  }

  /** The thread-microseconds that its results and checks have cost so far. */
  get micros(): number {
    return this.#micros + this.checks.micros;
  }

  get checks(): CheckTally {
    return this.#receiver.tally;
  }

  /** Resolves when the server has all tasks, and knows that no more come. Rejects if the job is cancelled first. */
  stored(): Promise<void> {
    const { signal } = this.#cancelled;
    return abortable(this.#sealed.promise, signal);
  }

  /** Adds this many tasks, which may have files. They are read as the server stores them. */
  addAll(given: TaskInputs, count: number): void {
    const { client, validator, program, options } = this.#parts;
    const { signal } = this.#cancelled;
    const { storage, uploads } = this.#codec;
    const mayFail = program.traits.isDeterministic || options.trial === false || options.trialMayFail;
    let number = this.#count;
    this.#count += count;
    if (!mayFail) this.#firstFailures ??= new FirstFailures(validator, this.id);
    this.#inTurn(async (session) => {
      const { inputs, files } = await collectFiles(
        program,
        searchedInputs(given, options),
        options.private || undefined,
      );
      const uploaded = await uploads.storeFiles(program, files(), signal);
      await holdFiles(client, storage, { jobId: this.id, until: keptUntil() }, [...uploaded.values()], signal);
      for await (const input of inputs) {
        const index = await this.#submit(session, number++, await readTask(toTask(input, program.name)), uploaded);
        while (index - session.accepted > MAX_UNACCEPTED && !signal.aborted) {
          await new Promise<void>((resolve) => {
            this.#onAccepted = resolve;
          });
        }
      }
    });
  }

  add(input: TaskInput): void {
    const number = this.countTask();
    this.#inTurn((session) => this.#submit(session, number, input));
  }

  /** Later tasks wait while its image is stored, so the caller does that first. @returns Its number. */
  addOwn(task: OwnTask): number {
    const number = this.countTask();
    this.#own.set(number, task);
    this.#inTurn((session) =>
      this.#submit(session, number, task.input, task.uploaded).catch((error: unknown) => this.#refuse(number, error)),
    );
    return number;
  }

  /** The scheduler's index of the task that was added last. Undefined if it was refused. */
  async indexOf(number: number): Promise<number | undefined> {
    await this.#sending;
    return this.#indexes.get(number);
  }

  /** Takes the next number without adding a task. */
  skip(): number {
    this.#unsent++;
    return this.countTask();
  }

  /** Takes the next number for a task that {@link addAll} reads beyond its count. */
  countTask(): number {
    return this.#count++;
  }

  withdraw(number: number): void {
    this.#inTurn((session) => {
      const index = this.#indexes.get(number);
      this.#own.delete(number);
      if (index === undefined) return;
      this.#forget(number, index);
      this.#withdrawn.add(index);
      session.withdraw(index);
    });
  }

  /** No further task comes. The server hears that only after the date check, which no later reader makes. */
  end(): void {
    this.#isEnding = true;
    this.#inTurn(() => this.#dateCheck);
    this.#inTurn((session) => session.end());
  }

  /** Stops the job's tasks. {@link done} then rejects with the reason. */
  cancel(reason: unknown): void {
    if (this.#cancelled.signal.aborted) return;
    this.#cancelled.abort(reason);
    this.#onAccepted();
    this.#session?.cancel();
    if (this.#session === undefined) this.#ended.resolve();
    else setTimeout(this.#ended.resolve, CANCELLING_MS).unref();
  }

  async #open(): Promise<void> {
    const { validator, options, isChecked = true, isMixed, isBundled } = this.#parts;
    const { signal } = this.#cancelled;
    const description = await this.#codec.describeJob(this.#parts);
    signal.throwIfAborted();
    this.#session = new JobSession({
      name: this.id,
      description,
      isMixed,
      isBundled,
      isProvisional: options.measured?.checkLongTask !== undefined,
      title: options.private ? "" : (options.name ?? "").slice(0, SCHEDULER_LIMITS.titleLength),
      isPrivate: options.private,
      budget: budgetOf(options),
      isUnchecked: !isChecked,
      confidence: options.confidence,
      comparison: storedComparison(options, options.private === true),
      onChecks: (notice) => this.#receiver.noteChecks(notice),
      onStarted: (start) => this.#receiver.noteStart(this.#numbers.get(start.index) ?? start.index, start),
      onAccepted: (isSealed) => this.#noteAccepted(isSealed),
      onResult: (result, output) => this.#receive(result, output),
      onBlocked: (obstacle, detail, index) => void this.#orCancel(this.#unblock(obstacle, detail, index)),
      onEnd: (outcome) => {
        const error = failureOf(outcome);
        // The checks may still withhold results.
        if (this.#isSealed) this.#failure = error;
        else if (error !== undefined) this.cancel(error);
        this.#ended.resolve();
      },
    });
    this.#link = new SchedulerLink(
      validator,
      this.#session,
      failOnLostLink((error) => this.#leave(error)),
    );
  }

  #noteAccepted(isSealed: boolean): void {
    this.#isSealed = isSealed;
    // The refusal of a job that cannot be paid arrives just before, and cancels it first.
    if (isSealed) setImmediate(() => this.#cancelled.signal.aborted || this.#sealed.resolve());
    this.#onAccepted();
  }

  async #run(): Promise<void> {
    const { signal } = this.#parts.options;
    const onAbort = (): void => this.#leave(signal?.reason);
    signal?.addEventListener("abort", onAbort);
    if (signal?.aborted) onAbort();
    await this.#ended.promise;
    await Promise.all([this.#link?.[Symbol.asyncDispose](), this.#orCancel(this.#receiver.finish())]);
    if (this.#failure !== undefined) this.cancel(this.#failure);
    await this.#receiver[Symbol.asyncDispose]();
    signal?.removeEventListener("abort", onAbort);
    this.#cancelled.signal.throwIfAborted();
  }

  /** This client cannot go on. */
  #leave(reason: unknown): void {
    if (this.#cancelled.signal.aborted) return;
    this.isDetached = this.#parts.isDetachable === true && this.#isSealed;
    if (this.isDetached) {
      this.#cancelled.abort(reason);
      this.#ended.resolve();
    } else this.cancel(reason);
  }

  #orCancel(work: Promise<unknown>): Promise<unknown> {
    return work.catch((error: unknown) => this.cancel(this.#failure ?? error));
  }

  #inTurn(send: (session: JobSession) => unknown): void {
    const next = (): unknown => this.#cancelled.signal.aborted || send(this.#session as JobSession);
    this.#sending = this.#orCancel(this.#sending.then(next));
  }

  async #submit(session: JobSession, number: number, input: TaskInput, uploaded?: UploadedFiles): Promise<number> {
    const seed = input.seed ?? deriveSeed(input, number, this.#seed);
    const region = inputRegion({ ...withUploadedFiles(input, uploaded), seed });
    const own = this.#own.get(number);
    const description = own && (await this.#codec.describe(own));
    const payload = await this.#codec.encodeInput(session.submitted, { description, enclosed: own?.enclosed, region });
    const index = session.submit(payload, this.#resourcesOf(number));
    this.#indexes.set(number, index);
    this.#numbers.set(index, number);
    return index;
  }

  #resourcesOf(number: number): Resources {
    const own = this.#own.get(number);
    return own === undefined ? this.#resources : paidResourcesOf(own);
  }

  #refuse(number: number, error: unknown): void {
    this.#own.get(number)?.onRefused(error);
    this.withdraw(number);
  }

  #receive(result: TaskResult, encoded: Uint8Array): Promise<void> {
    const { index } = result;
    // A job that is resumed has results of tasks that were not added again yet.
    const number = this.#numbers.get(index) ?? index;
    this.#micros += result.micros;
    this.#forget(number, index);
    const receiving = this.#receiver.receive(this.#withdrawn.delete(index) ? undefined : number, result, encoded);
    // The server confirms a cancellation only after the job's last result.
    return receiving.catch((error: unknown) => (this.isDetached ? Promise.reject(error) : undefined));
  }

  #forget(number: number, index: number): void {
    this.#numbers.delete(index);
    this.#indexes.delete(number);
    this.#own.delete(number);
  }

  /** Tasks start in order, so one with its own program fails instead of holding up the others. */
  async #unblock(obstacle: Obstacle | null, detail: string | undefined, index = -1): Promise<void> {
    const { client } = this.#parts;
    const number = this.#numbers.get(index) ?? -1;
    const own = this.#own.get(number);
    if (own === undefined || obstacle === "room") {
      if (this.#numbers.has(index) || obstacle === "room") await explainObstacle(client, this.#parts, obstacle, detail);
    } else if (obstacle === "machine" && detail !== undefined) {
      this.#refuse(number, failure("POOL_UNFIT", `No machine accepts the task (${shortLine(detail, MAX_DETAIL)}).`));
    } else await explainObstacle(client, own, obstacle, detail).catch((error: unknown) => this.#refuse(number, error));
  }
}
