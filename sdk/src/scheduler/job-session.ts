import { toHex } from "@conun/vm";
import { failure } from "../errors/failure.ts";
import type { JobId } from "../protocol/primitives.ts";
import {
  type CheckNotice,
  type ClientMessage,
  clientMessageSchema,
  type JobSettings,
  type Obstacle,
  type RefusalCode,
  type RepeatSettings,
  type Resources,
  SCHEDULER_LIMITS,
  type Send,
  type TaskResult,
  type TaskStart,
  type ToClient,
} from "./messages.ts";

/** A job that the session creates, unless it exists. */
interface OwnJob extends Partial<JobSettings> {
  /** What machines need to know to run its tasks. */
  readonly description: Uint8Array;
}

/** An existing job, of which the session only gets the results. */
interface WatchedJob {
  readonly user: string;
}

export type JobOutcome =
  | { readonly isCancelled: boolean; readonly isByAdministrator?: true; readonly isRevoked?: true }
  | { readonly refusal: string; readonly code: RefusalCode };

export type JobSessionOptions = (OwnJob | WatchedJob) & {
  readonly name: string;
  /** The counts of an earlier session's tasks and results, to go on where it stopped. */
  readonly accepted?: number;
  readonly fetched?: number;
  /** Gets each result once. It counts as fetched when this returns, or when the promise that it returns resolves. */
  onResult(result: TaskResult, output: Uint8Array): unknown;
  onBlocked(obstacle: Obstacle | null, detail: string | undefined, index: number | undefined): void;
  /** Is called when the server has stored further tasks, or knows that no more come. */
  onAccepted?(isSealed: boolean): void;
  onChecks?(notice: CheckNotice): void;
  onStarted?(start: TaskStart): void;
  /** Is called once, after the last result. */
  onEnd(outcome: JobOutcome): void;
};

export const newJobId = (): JobId => toHex(crypto.getRandomValues(new Uint8Array(32))) as JobId;

/** The server refuses an invalid message, and the session would send it again on each connection. */
function requireValid(message: ClientMessage, what: string, { length }: Uint8Array): void {
  const most = SCHEDULER_LIMITS.payloadBytes;
  if (length > most) throw failure("ARGUMENT_INVALID", `${what} has ${length} bytes, but the limit is ${most}.`);
  const [issue] = clientMessageSchema.safeParse(message).error?.issues ?? [];
  if (issue !== undefined) throw failure("ARGUMENT_INVALID", `${issue.path.join(".")}: ${issue.message}.`);
}

/** A client's side of one job. It keeps what the server has not stored yet, and sends that again on a new connection. */
export class JobSession {
  readonly #options: JobSessionOptions;
  readonly #unaccepted = new Map<number, [message: ClientMessage, input: Uint8Array]>();
  /** The withdrawn tasks whose results have not arrived. */
  readonly #withdrawn = new Set<number>();
  #submitted: number;
  /** It can exceed `#submitted`, if an earlier session ended before it had heard of all that the server stored. */
  #accepted: number;
  /** The position after that of the last result. */
  #fetched: number;
  /** The tasks whose results it has had: all below the number, and those in the set. */
  readonly #had = { below: 0, others: new Set<number>() };
  /** What `onResult` has last returned. */
  #taking: unknown;
  #ending: ClientMessage | undefined;
  #isOver = false;
  #isApproved = false;
  #send: Send<ClientMessage> | undefined;

  constructor(options: JobSessionOptions) {
    this.#options = options;
    this.#submitted = options.accepted ?? 0;
    this.#accepted = this.#submitted;
    this.#fetched = options.fetched ?? 0;
    const [message, description] = this.#opening();
    requireValid(message, "The job's description", description);
  }

  /** The number of tasks that the server has on its disk. */
  get accepted(): number {
    return this.#accepted;
  }

  /** The index that the next task gets. */
  get submitted(): number {
    return this.#submitted;
  }

  #opening(): [message: ClientMessage, description: Uint8Array] {
    const options = this.#options;
    const common = { job: options.name, fetched: this.#fetched };
    if ("user" in options) return [{ type: "watch", user: options.user, ...common }, new Uint8Array(0)];
    const { title = "", budget, isPrivate, isMixed, isBundled, checks, isUnchecked, confidence, comparison } = options;
    const settings = { title, budget, isPrivate, isMixed, isBundled, checks, isUnchecked, confidence, comparison };
    const isProvisional = this.#isApproved ? undefined : options.isProvisional;
    return [{ type: "open", ...settings, isProvisional, accepted: this.#accepted, ...common }, options.description];
  }

  connect(send: Send<ClientMessage>): void {
    if (this.#isOver) return;
    this.#send = send;
    send(...this.#opening());
    for (const [message, input] of this.#unaccepted.values()) send(message, input);
    for (const index of this.#withdrawn) this.withdraw(index);
    if (this.#ending !== undefined) send(this.#ending);
  }

  disconnect(): void {
    this.#send = undefined;
  }

  /** @returns The task's index. */
  submit(input: Uint8Array, resources: Resources): number {
    return this.#add({ type: "submit", ...resources }, input);
  }

  /** In a job of checks. @returns The task's index. */
  repeat(settings: RepeatSettings): number {
    return this.#add({ type: "repeat", ...settings }, new Uint8Array(0));
  }

  #add(task: ({ type: "submit" } & Resources) | ({ type: "repeat" } & RepeatSettings), input: Uint8Array): number {
    const index = this.#submitted;
    if (this.#ending !== undefined || (this.#isOver && index >= this.#accepted)) {
      throw failure("ARGUMENT_INVALID", "The job takes no more tasks.");
    }
    const message = { ...task, job: this.#options.name, index };
    requireValid(message, "A task's input", input);
    this.#submitted++;
    if (index >= this.#accepted) {
      this.#unaccepted.set(index, [message, input]);
      this.#send?.(message, input);
    }
    return index;
  }

  /** Stops a submitted task whose result has not arrived. */
  withdraw(index: number): void {
    this.#withdrawn.add(index);
    this.#send?.({ type: "withdraw", job: this.#options.name, index });
  }

  /** Lets the server hand out the results of a provisional job. */
  approve(): void {
    this.#isApproved = true;
    this.#send?.(...this.#opening());
  }

  end(): void {
    this.#ending ??= { type: "end", job: this.#options.name, tasks: this.#submitted };
    this.#send?.(this.#ending);
  }

  /** Stops the job's tasks. The results that the server has already stored still arrive. */
  cancel(): void {
    this.#ending = { type: "cancel", job: this.#options.name };
    this.#send?.(this.#ending);
  }

  receive(message: ToClient, payload: Uint8Array): void {
    if (this.#isOver) return;
    switch (message.type) {
      case "accepted":
        for (; this.#accepted < message.count; this.#accepted++) this.#unaccepted.delete(this.#accepted);
        this.#options.onAccepted?.(message.isSealed);
        break;
      case "result":
        this.#take(message, payload);
        break;
      case "checks":
        this.#options.onChecks?.(message);
        break;
      case "started":
        this.#options.onStarted?.(message);
        break;
      case "blocked":
        this.#options.onBlocked(message.obstacle, message.detail, message.index);
        break;
      default:
        this.#isOver = true;
        this.#send = undefined;
        this.#options.onEnd(this.#outcomeOf(message));
    }
  }

  #outcomeOf(message: Extract<ToClient, { type: "ended" | "refused" }>): JobOutcome {
    if (message.type === "refused") return { refusal: message.message, code: message.code };
    const missed = message.results - (this.#options.fetched ?? 0) - this.#had.below - this.#had.others.size;
    if (message.isPaused)
      return { refusal: "The job has used up its budget, and is paused.", code: "RUN_OUT_OF_BUDGET" };
    if (message.isOverBudget) return { refusal: "The job has used up its budget.", code: "BUDGET_TOO_SMALL" };
    const { isCancelled, isByAdministrator, isRevoked } = message;
    if (missed <= 0)
      return { isCancelled, ...(isByAdministrator && { isByAdministrator }), ...(isRevoked && { isRevoked }) };
    const refusal = `The server no longer keeps ${missed} of the job's results, which were fetched or freed earlier.`;
    return { refusal, code: "JOB_UNKNOWN" };
  }

  #take(result: Extract<ToClient, { type: "result" }>, output: Uint8Array): void {
    this.#withdrawn.delete(result.index);
    if (this.#isFirst(result)) this.#taking = this.#options.onResult(result, output);
    const count = result.position + 1;
    this.#fetched = count;
    const send = this.#send;
    const confirm = (): void => {
      // A later connection gets the result again, and is answered then.
      if (result.needsReply && send === this.#send) send?.({ type: "fetched", job: result.job, count });
    };
    if (this.#taking instanceof Promise) this.#taking.then(confirm, () => undefined);
    else confirm();
  }

  /** A new connection repeats the results that were not confirmed. A restored server may give them other positions. */
  #isFirst({ index, position }: TaskResult): boolean {
    const had = this.#had;
    if (position < (this.#options.fetched ?? 0) || index < had.below || had.others.has(index)) return false;
    had.others.add(index);
    while (had.others.delete(had.below)) had.below++;
    return true;
  }
}
