import { WASM_PAGE_BYTES } from "@conun/vm/internal";
import type { SeatSays } from "../../../../../worker-node/src/fleet/messages.ts";
import { type CoordinatorMessage, WIRE_LIMITS } from "../../../../../worker-node/src/fleet/public/protocol.ts";
import type { Computed, Computer } from "../../../compute/computer.ts";

type Order = Exclude<CoordinatorMessage, { type: "challenge" | "statement" }>;
type Task = Extract<Order, { type: "task" }>;

export interface TasksOptions {
  readonly computer: Pick<Computer, "has" | "load" | "run" | "close">;
  /** The most that one task may have, and again all programs and inputs together. */
  readonly memoryBytes: number;
  readonly send: (message: SeatSays, payload?: Uint8Array) => void;
  readonly onBusy: (isBusy: boolean) => void;
  readonly onResult: (program: string, seconds: number) => void;
}

const MAX_QUEUED = 16;
const MAX_FAILURE_LENGTH = 200;

/** The programs and tasks of one connection. Tasks run one after another, and only while the owner allows it. */
export class Tasks {
  readonly #options: TasksOptions;
  readonly #programs = new Map<string, Uint8Array>();
  readonly #open = new Map<number, AbortController>();
  #queue = Promise.resolve();
  /** The inputs of waiting and running tasks. */
  readonly #inputs = new Set<Uint8Array>();
  #isPaused = true;

  constructor(options: TasksOptions) {
    this.#options = options;
  }

  /** Throws if the coordinator breaks the protocol. */
  receive(order: Order, payload: Uint8Array): void {
    if (order.type === "program") this.#keep(order.id, payload);
    else if (order.type === "unload") this.#programs.delete(order.id);
    else if (order.type === "task") this.#enqueue(order, payload);
    else this.#end(order.task);
  }

  /** A pause hands all tasks back. Its reason is not the coordinator's business. */
  setPaused(isPaused: boolean): void {
    const { send } = this.#options;
    this.#isPaused = isPaused;
    send({ type: "state", hold: isPaused ? { reason: "paused", text: "" } : undefined });
    if (!isPaused) return;
    for (const task of this.#open.keys()) {
      send({ type: "back", task });
      this.#end(task);
    }
  }

  close(): void {
    for (const task of this.#open.keys()) this.#end(task);
    this.#options.computer.close();
  }

  #keep(id: string, program: Uint8Array): void {
    if (this.#programs.size >= WIRE_LIMITS.programs) throw new RangeError("The coordinator sent too many programs.");
    if (this.#hasRoom(program)) this.#programs.set(id, program);
  }

  #hasRoom(more: Uint8Array): boolean {
    const held = [...this.#programs.values(), ...this.#inputs, more];
    return held.reduce((sum, { length }) => sum + length, 0) <= this.#options.memoryBytes;
  }

  #enqueue(order: Task, input: Uint8Array): void {
    const { send, onBusy, onResult } = this.#options;
    const { task } = order;
    if (this.#open.has(task)) throw new RangeError("The coordinator sent a task twice.");
    if (this.#isPaused || this.#inputs.size >= MAX_QUEUED || !this.#hasRoom(input)) {
      send({ type: "back", task });
      return;
    }
    const running = new AbortController();
    this.#open.set(task, running);
    this.#inputs.add(input);
    onBusy(true);
    this.#queue = this.#queue.then(async () => {
      const result = await this.#run(order, input, running.signal).catch(String);
      this.#inputs.delete(input);
      if (running.signal.aborted) return;
      this.#end(task);
      if (typeof result === "string")
        return send({ type: "failure", task, message: result.slice(0, MAX_FAILURE_LENGTH) });
      const { kind, code, steps, seconds, output } = result;
      send({ type: "result", task, kind, code, steps: `${steps}`, seconds }, output);
      onResult(order.program, seconds);
    });
  }

  async #run({ program: id, limits }: Task, input: Uint8Array, signal: AbortSignal): Promise<Computed> {
    const { computer, memoryBytes } = this.#options;
    const pages = Number(limits.pages);
    const outputBytes = Number(limits.outputBytes);
    if (pages * WASM_PAGE_BYTES > memoryBytes || outputBytes > WIRE_LIMITS.payloadBytes) {
      throw new Error("The task needs more memory than this device offers.");
    }
    const program = this.#programs.get(id);
    if (program === undefined) throw new Error("The program was not sent, or this device had no room for it.");
    if (!computer.has(id) && (await computer.load(program, signal)) !== id) {
      throw new Error("The program has another id in this version of the app.");
    }
    return computer.run(id, input, { steps: BigInt(limits.steps), pages, outputBytes }, signal);
  }

  #end(task: number): void {
    this.#open.get(task)?.abort();
    this.#open.delete(task);
    this.#options.onBusy(this.#open.size > 0);
  }
}
