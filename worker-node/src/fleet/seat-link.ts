import { encodeMessage } from "@conun/sdk/internal";
import type { ProgramId } from "@conun/vm";
import type { WebSocket } from "ws";
import { workerError } from "../errors.ts";
import type { Task } from "../runtime/execute.ts";
import type { Place, Timed } from "./dispatcher.ts";
import { FragmentSender } from "./fragment-sender.ts";
import type { HubPlace } from "./join-code.ts";
import type { Hello, HubNews, HubSays, SeatHold, SeatPolicy } from "./messages.ts";
import { type Answer, RemoteTasks } from "./remote-tasks.ts";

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
  readonly #tasks: RemoteTasks;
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
    this.#tasks = new RemoteTasks(hello.name, (said, input) => this.#say(said, input));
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
    return this.#tasks.size;
  }

  apply(policy: SeatPolicy): void {
    this.#sent.clear(); // A seat under other rules begins anew.
    this.#cores = Math.min(this.hello.cores, policy.cores ?? Math.max(1, Math.floor(this.hello.cores / 2)));
    this.#say({ type: "policy", policy: { ...policy, cores: this.#cores } });
  }

  async run(task: Task, signal: AbortSignal): Promise<Timed> {
    this.#provide(task.programId);
    return await this.#tasks.run(task, signal);
  }

  /** Takes in what the seat said of its tasks. */
  hear(said: Answer, output: Uint8Array): void {
    this.#tasks.hear(said, output);
  }

  rest(rests: boolean): void {
    this.#say({ type: "rest", rests });
  }

  /** Keeps a seat that computed wrongly from all tasks, or lets it have some again. Others take over what it had. */
  keepOut(isOut: boolean): void {
    if (isOut === this.#isOut) return;
    this.#isOut = isOut;
    this.#say({ type: "out", isOut });
    this.#tasks.withdraw("the fleet node is excluded");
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
    this.#socket.terminate();
    this.#tasks.withdraw("the fleet node left");
  }

  #provide(id: ProgramId): void {
    if (this.#sent.has(id)) return;
    const program = this.#programs.bytes(id);
    if (program === undefined) throw workerError("HOST_FAILURE", `Program ${id} is not needed any more.`);
    this.#sent.add(id);
    this.#say({ type: "program", id }, program);
  }

  #say(said: HubSays | HubNews, payload?: Uint8Array): void {
    void this.#outgoing.send(encodeMessage(said), payload);
  }
}
