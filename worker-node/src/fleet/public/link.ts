import type { Address } from "@conun/sdk";
import { abortable, plainText } from "@conun/sdk/internal";
import type { RateLimit } from "@conun/sdk/internal/node";
import type { Task } from "../../runtime/execute.ts";
import { HandedBack, type Timed } from "../dispatcher.ts";
import { seatSaysSchema } from "../messages.ts";
import { RemoteTasks } from "../remote-tasks.ts";
import type { PublicNode } from "./node.ts";
import type { Peer } from "./peer.ts";
import { type CoordinatorMessage, type NodeHello, type Statement, WIRE_LIMITS } from "./protocol.ts";

/** While more than this is unsent, the next task waits, and can still be cancelled at no cost. */
const BACKLOG_BYTES = 2 ** 16;
/** A node forgets a program that it has not run for this long. */
const UNUSED_MS = 600_000;

interface SentProgram {
  readonly bytes: number;
  tasks: number;
  usedAt: number;
}

interface Parts {
  readonly address: Address;
  readonly hello: NodeHello;
  readonly peer: Peer;
  readonly downloads: RateLimit;
  readonly checksPassed: () => number;
  readonly onChange: () => void;
}

/** A public node as its coordinator sees it. */
export class NodeLink implements PublicNode {
  readonly address: Address;
  readonly client: string;
  readonly memoryBytes: number;
  readonly peer: Peer;
  readonly #parts: Parts;
  readonly #tasks: RemoteTasks;
  readonly #programs = new Map<string, SentProgram>();
  #isPaused = true;
  #unsentBytes = 0;
  /** Those of them that belong to finished tasks: only this connection keeps them in memory. */
  #abandonedBytes = 0;
  #flushed: Promise<void> = Promise.resolve();

  constructor(parts: Parts) {
    this.#parts = parts;
    this.address = parts.address;
    this.peer = parts.peer;
    this.client = parts.peer.client;
    this.memoryBytes = parts.hello.memoryBytes;
    this.#tasks = new RemoteTasks(parts.address, (said, input) => this.#send(said, input));
    this.peer.on("message", (said, payload) => this.#hear(said, payload));
    this.peer.once("end", () => this.#tasks.withdraw("the node left"));
  }

  get cores(): number {
    return this.#isPaused || this.peer.hasEnded ? 0 : this.#parts.hello.cores;
  }

  get checksPassed(): number {
    return this.#parts.checksPassed();
  }

  get bufferedBytes(): number {
    return this.peer.bufferedBytes + this.#abandonedBytes;
  }

  async run(task: Task, program: Uint8Array, signal: AbortSignal): Promise<Timed> {
    while (this.#unsentBytes > BACKLOG_BYTES) await abortable(this.#flushed, signal);
    signal.throwIfAborted();
    if (this.cores === 0) throw new HandedBack("the node is paused or has left");
    if (Math.max(program.length, task.input.length) > WIRE_LIMITS.payloadBytes) {
      throw new HandedBack("the task is too large for a public node");
    }
    const unsentBefore = this.#unsentBytes;
    const sent = this.#programs.get(task.programId) ?? this.#provide(task.programId, program);
    sent.tasks++;
    this.peer.expectAnswer(Number(task.limits.outputBytes));
    const answer = this.#tasks.run(task, signal);
    const bytes = this.#unsentBytes - unsentBefore;
    const flushed = this.#flushed;
    try {
      return this.#withinLimits(await answer, task);
    } finally {
      sent.tasks--;
      sent.usedAt = performance.now();
      void this.#abandon(bytes, flushed);
    }
  }

  /** Sends the node its statement, unless a transfer is under way, and has it forget old programs. */
  report(statement: Statement): void {
    if (this.#unsentBytes <= BACKLOG_BYTES) this.#send({ type: "statement", statement });
    for (const [id, { usedAt }] of this.#idlePrograms()) if (performance.now() - usedAt > UNUSED_MS) this.#unload(id);
  }

  #hear(raw: unknown, output: Uint8Array): void {
    const said = seatSaysSchema.parse(raw);
    if (said.type === "hello") throw new TypeError("a second hello");
    if (said.type === "state") {
      this.#isPaused = said.hold !== undefined;
      this.#parts.onChange();
    } else if (said.type === "failure") this.#tasks.hear({ ...said, message: plainText(said.message, 200) }, output);
    // A copy, or a short output would keep the whole chunk in memory in which it arrived.
    else this.#tasks.hear(said, output.length < BACKLOG_BYTES ? new Uint8Array(output) : output);
  }

  /** What no run can give must not reach a commitment, even unchecked. */
  #withinLimits(timed: Timed, { limits }: Task): Timed {
    const { code, output, steps } = timed.outcome;
    if (code < 2 ** 32 && steps <= limits.steps && output.length <= limits.outputBytes) return timed;
    this.peer.close("invalid", "The result exceeds the limits of its task.");
    throw new HandedBack("the node's result exceeds the limits of its task");
  }

  #provide(id: string, program: Uint8Array): SentProgram {
    const { downloads } = this.#parts;
    const download = `${this.client} ${id}`;
    if (downloads.wait(download) > 0) {
      this.peer.close("busy", "Your address has downloaded this program too often.");
      throw new HandedBack("the node has downloaded the program too often");
    }
    for (const [idle] of this.#idlePrograms()) if (!this.#hasRoom(program.length)) this.#unload(idle);
    if (!this.#hasRoom(program.length)) throw new HandedBack("the node has no room for another program");
    downloads.charge(download, program.length);
    const sent = { bytes: program.length, tasks: 0, usedAt: performance.now() };
    this.#programs.set(id, sent);
    this.#send({ type: "program", id }, program);
    return sent;
  }

  #hasRoom(more: number): boolean {
    const total = [...this.#programs.values()].reduce((sum, { bytes }) => sum + bytes, more);
    return this.#programs.size < WIRE_LIMITS.programs && total <= WIRE_LIMITS.programBytes;
  }

  /** Least recently used first. */
  #idlePrograms(): [string, SentProgram][] {
    return [...this.#programs].filter(([, { tasks }]) => tasks === 0).sort(([, a], [, b]) => a.usedAt - b.usedAt);
  }

  #unload(id: string): void {
    this.#programs.delete(id);
    this.#send({ type: "unload", id });
  }

  async #abandon(bytes: number, flushed: Promise<void>): Promise<void> {
    this.#abandonedBytes += bytes;
    await flushed;
    this.#abandonedBytes -= bytes;
  }

  #send(said: CoordinatorMessage, payload?: Uint8Array): void {
    const bytes = payload?.length ?? 0;
    this.#unsentBytes += bytes;
    // A closing socket fails new messages before earlier ones.
    this.#flushed = Promise.all([this.#flushed, this.peer.send(said, payload)]).then(() => {
      this.#unsentBytes -= bytes;
    });
  }
}
