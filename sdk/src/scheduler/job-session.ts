import { failure } from "../errors/failure.ts";
import {
  type ClientMessage,
  clientMessageSchema,
  type Obstacle,
  type Resources,
  SCHEDULER_LIMITS,
  type Send,
  type TaskResult,
  type ToClient,
} from "./messages.ts";

export interface JobSessionOptions {
  readonly name: string;
  /** What machines need to know to run the job's tasks. */
  readonly description: Uint8Array;
  /** The counts of an earlier session's tasks and results, to go on where it stopped. */
  readonly accepted?: number;
  readonly fetched?: number;
  /** Gets each result once. When it returns, the server may delete the output. */
  onResult(result: TaskResult, output: Uint8Array): void;
  onBlocked(obstacle: Obstacle | null, detail: string | undefined, index: number | undefined): void;
  /** Is called when the server has stored further tasks. */
  onAccepted?(): void;
  /** Is called once, after the last result. */
  onEnd(outcome: { readonly isCancelled: boolean } | { readonly refusal: string }): void;
}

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
  #fetched: number;
  #ending: ClientMessage | undefined;
  #isOver = false;
  #send: Send<ClientMessage> | undefined;

  constructor(options: JobSessionOptions) {
    this.#options = options;
    this.#submitted = options.accepted ?? 0;
    this.#accepted = this.#submitted;
    this.#fetched = options.fetched ?? 0;
    requireValid(this.#opening, "The job's description", options.description);
  }

  /** The number of tasks that the server has on its disk. */
  get accepted(): number {
    return this.#accepted;
  }

  get #opening(): ClientMessage {
    return { type: "open", job: this.#options.name, accepted: this.#accepted, fetched: this.#fetched };
  }

  connect(send: Send<ClientMessage>): void {
    if (this.#isOver) return;
    this.#send = send;
    send(this.#opening, this.#options.description);
    for (const [message, input] of this.#unaccepted.values()) send(message, input);
    for (const index of this.#withdrawn) this.withdraw(index);
    if (this.#ending !== undefined) send(this.#ending);
  }

  disconnect(): void {
    this.#send = undefined;
  }

  /** @returns The task's index. */
  submit(input: Uint8Array, resources: Resources): number {
    const index = this.#submitted;
    if (this.#ending !== undefined || (this.#isOver && index >= this.#accepted)) {
      throw failure("ARGUMENT_INVALID", "The job takes no more tasks.");
    }
    const message = { type: "submit", job: this.#options.name, index, ...resources } as const;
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
        this.#options.onAccepted?.();
        break;
      case "result":
        this.#withdrawn.delete(message.index);
        this.#options.onResult(message, payload);
        this.#fetched++;
        if (message.needsReply) this.#send?.({ type: "fetched", job: message.job, count: this.#fetched });
        break;
      case "blocked":
        this.#options.onBlocked(message.obstacle, message.detail, message.index);
        break;
      default:
        this.#isOver = true;
        this.#send = undefined;
        this.#options.onEnd(
          message.type === "ended" ? { isCancelled: message.isCancelled } : { refusal: message.message },
        );
    }
  }
}
