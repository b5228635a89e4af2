import { WASM_PAGE_BYTES } from "@conun/vm/internal";
import type { Config } from "../../config/schema.ts";
import { rulesOf } from "../../idle/rules.ts";
import type { SeatSays } from "../messages.ts";
import { SeatTasks, type Surroundings } from "../seat-tasks.ts";
import type { Order, Orders, Say } from "./client.ts";
import { type AnswerLog, summaryOf, taskDigest } from "./evidence.ts";
import { NodeState } from "./node-state.ts";
import { WIRE_LIMITS } from "./protocol.ts";

type TaskOrder = Extract<Order, { type: "task" }>;

/** Tasks that a node holds, running or waiting. */
const HELD = { tasksPerCore: 16, inputBytes: 2 ** 30 } as const;
/** Why a machine is paused is its owner's business, and so are the paths in its errors. */
const PAUSED = { reason: "paused", text: "" } as const;
const FAILED = "the task failed on this node";

interface Parts extends Surroundings {
  readonly config: Pick<Config, "run" | "work">;
  readonly say: Say;
  readonly answers: Pick<AnswerLog, "add">;
}

/** Runs a stranger's orders within the rules and limits of this machine's owner. */
export class GuardedTasks implements Orders {
  readonly #parts: Parts;
  readonly #tasks: SeatTasks;
  readonly #state: NodeState;
  readonly #programBytes = new Map<string, number>();
  readonly #held = { tasks: 0, inputBytes: 0 };
  /** Of the tasks that it holds, by number. */
  readonly #digests = new Map<number, string>();
  #lastTask = -1;
  #isPaused = true;

  constructor(parts: Parts) {
    const { run, work } = parts.config;
    this.#parts = parts;
    this.#state = new NodeState(parts);
    this.#tasks = new SeatTasks({
      ...parts,
      onState: (state, code) => this.#state.tell(state, code),
      say: (said, payload) => this.#say(said, payload),
    });
    const policy = { rules: rulesOf(run), cores: work.cores, memoryMiB: work.max_memory_mib };
    this.#tasks.hear({ type: "policy", policy }, new Uint8Array(0));
  }

  hear(order: Order, payload: Uint8Array): void {
    if (order.type === "task") return void this.#take(order, payload);
    if (order.type === "program") this.#countProgram(order.id, payload.length);
    if (order.type === "unload") this.#programBytes.delete(order.id);
    this.#tasks.hear(order, payload);
  }

  stop(): Promise<void> {
    return this.#tasks.stop().finally(() => this.#state.stop());
  }

  #countProgram(id: string, bytes: number): void {
    const held = this.#programBytes;
    const total = [...held.values()].reduce((sum, one) => sum + one, bytes);
    if (held.has(id) || held.size >= WIRE_LIMITS.programs || total > WIRE_LIMITS.programBytes) {
      throw new RangeError("too many programs");
    }
    held.set(id, bytes);
  }

  #take(order: TaskOrder, input: Uint8Array): void {
    const { config, say } = this.#parts;
    const { work } = config;
    const { task } = order;
    const held = this.#held;
    if (task <= this.#lastTask) throw new RangeError("a task number is repeated");
    this.#lastTask = task;
    if (!isAllowed(order, work))
      return void say({ type: "failure", task, message: "the task exceeds this node's limits" });
    const isFull = held.tasks >= HELD.tasksPerCore * work.cores || held.inputBytes + input.length > HELD.inputBytes;
    if (this.#isPaused || isFull) return void say({ type: "back", task });
    held.tasks++;
    this.#state.hasTasks = true;
    held.inputBytes += input.length;
    const seconds = Math.min(order.seconds, Math.max(work.max_task_seconds, work.max_segment_seconds));
    this.#digests.set(task, taskDigest(input, order.limits.steps));
    void this.#tasks.take({ ...order, seconds }, input).then(() => {
      this.#digests.delete(task);
      held.tasks--;
      this.#state.hasTasks = held.tasks > 0;
      held.inputBytes -= input.length;
    });
  }

  #say(said: SeatSays, payload?: Uint8Array): void {
    const { answers, log, say } = this.#parts;
    if (said.type === "result") {
      const outcome = { ...said, steps: BigInt(said.steps), output: payload ?? new Uint8Array(0) };
      answers.add(this.#digests.get(said.task) ?? "", summaryOf(outcome));
    }
    if (said.type === "state") {
      this.#isPaused = said.hold !== undefined;
      say({ type: "state", ...(this.#isPaused && { hold: PAUSED }) });
    } else if (said.type === "failure") {
      log.debug({ why: said.message }, FAILED);
      say({ ...said, message: FAILED });
    } else say(said, payload);
  }
}

function isAllowed({ limits }: TaskOrder, work: Config["work"]): boolean {
  const maxOutputBytes = Math.max(work.maxOutputBytes, work.maxCheckpointBytes);
  return Number(limits.pages) * WASM_PAGE_BYTES <= work.maxMemoryBytes && Number(limits.outputBytes) <= maxOutputBytes;
}
