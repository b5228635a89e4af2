import type { ProgramId } from "@conun/vm";
import type { WebSocket } from "ws";
import { workerError } from "../errors.ts";
import type { Task } from "../runtime/execute.ts";
import { HandedBack, type Place, type Timed } from "./dispatcher.ts";
import { FragmentSender } from "./fragment-sender.ts";
import { encodeMessage } from "./framing.ts";
import type { HubPlace } from "./join-code.ts";
import type { Hello, HubNews, HubSays, SeatHold, SeatPolicy, SeatSays } from "./messages.ts";

interface Waiting {
  readonly resolve: (timed: Timed) => void;
  readonly reject: (error: Error) => void;
}

/** Programs as their authors wrote them, by id. */
export interface Programs {
  bytes(id: ProgramId): Uint8Array | undefined;
}

/** A seat as its hub sees it: a machine that runs tasks for as long as it is there. */
export class SeatLink implements Place {
  readonly hello: Hello;
  readonly #socket: WebSocket;
  readonly #programs: Programs;
  readonly #outgoing: FragmentSender;
  readonly #sent = new Set<ProgramId>();
  readonly #waiting = new Map<number, Waiting>();
  #next = 0;
  #cores = 0;
  #isOut = false;
  /** Why it does not compute; undefined while it does. */
  hold: SeatHold | undefined = { reason: "starting", text: "It has just joined" };
  /** When that began, in Unix milliseconds. */
  since = Date.now();

  constructor(hello: Hello, socket: WebSocket, programs: Programs, onProgress: () => void) {
    this.hello = hello;
    this.#socket = socket;
    this.#outgoing = new FragmentSender(socket, onProgress);
    this.#programs = programs;
  }

  get who(): Place["who"] {
    return { seat: this.hello.seat, name: this.hello.name };
  }

  get isOut(): boolean {
    return this.#isOut;
  }

  get cores(): number {
    return this.hold === undefined && !this.#isOut ? this.#cores : 0;
  }

  /** Cores that it may use when it is free. */
  get allowed(): number {
    return this.#cores;
  }

  /** Tasks that it has in hand. */
  get running(): number {
    return this.#waiting.size;
  }

  apply(policy: SeatPolicy): void {
    this.#sent.clear(); // A seat under other rules begins anew.
    this.#cores = Math.min(this.hello.cores, policy.cores ?? Math.max(1, Math.floor(this.hello.cores / 2)));
    this.#say({ type: "policy", policy: { ...policy, cores: this.#cores } });
  }

  async run(task: Task, signal: AbortSignal): Promise<Timed> {
    const { programId, limits, input, timeoutSeconds } = task;
    this.#provide(programId);
    const number = this.#next++;
    const { promise, resolve, reject } = Promise.withResolvers<Timed>();
    const onAbort = () => {
      this.#say({ type: "drop", task: number });
      reject(signal.reason);
    };
    this.#waiting.set(number, { resolve, reject });
    signal.addEventListener("abort", onAbort, { once: true });
    const { steps, pages, outputBytes } = limits;
    const asked = { steps: `${steps}`, pages: `${pages}`, outputBytes: `${outputBytes}` };
    this.#say({ type: "task", task: number, program: programId, limits: asked, seconds: timeoutSeconds }, input);
    try {
      return await promise;
    } finally {
      signal.removeEventListener("abort", onAbort);
      this.#waiting.delete(number);
    }
  }

  /** Takes in what the seat said of its tasks. */
  hear(said: Exclude<SeatSays, { type: "hello" | "state" }>, output: Uint8Array): void {
    const waiting = this.#waiting.get(said.task);
    if (waiting === undefined) return;
    if (said.type === "back") waiting.reject(new HandedBack("the fleet node is in use"));
    else if (said.type === "failure")
      waiting.reject(workerError("HOST_FAILURE", `${this.hello.name}: ${said.message}`));
    else {
      const { kind, code, steps, seconds } = said;
      waiting.resolve({ outcome: { kind, code, steps: BigInt(steps), output }, seconds });
    }
  }

  rest(rests: boolean): void {
    this.#say({ type: "rest", rests });
  }

  /** Keeps a seat that computed wrongly from all tasks, or lets it have some again. Others take over what it had. */
  keepOut(isOut: boolean): void {
    if (isOut === this.#isOut) return;
    this.#isOut = isOut;
    this.#say({ type: "out", isOut });
    for (const [task, { reject }] of this.#waiting) {
      this.#say({ type: "drop", task });
      reject(new HandedBack("the fleet node is excluded"));
    }
  }

  unload(id: ProgramId): void {
    if (this.#sent.delete(id)) this.#say({ type: "unload", id });
  }

  /** Says where it finds hubs that may take over. */
  tell(hubs: readonly HubPlace[]): void {
    this.#say({ type: "hubs", hubs });
  }

  /** The seat is gone: others take over what it had. */
  close(): void {
    this.hold = { reason: "gone", text: "It is not connected" };
    for (const { reject } of this.#waiting.values()) reject(new HandedBack("the fleet node left"));
    this.#socket.terminate();
  }

  #provide(id: ProgramId): void {
    if (this.#sent.has(id)) return;
    const program = this.#programs.bytes(id);
    if (program === undefined) throw workerError("HOST_FAILURE", `Program ${id} is not needed any more.`);
    this.#sent.add(id);
    this.#say({ type: "program", id }, program);
  }

  #say(said: HubSays | HubNews, payload?: Uint8Array): void {
    this.#outgoing.send(encodeMessage(said), payload);
  }
}
