import { workerError } from "../errors.ts";
import type { Task } from "../runtime/execute.ts";
import { HandedBack, type Timed } from "./dispatcher.ts";
import type { HubSays, SeatSays } from "./messages.ts";

export type Answer = Exclude<SeatSays, { type: "hello" | "state" }>;
type Send = (said: Extract<HubSays, { type: "task" | "drop" }>, input?: Uint8Array) => void;

/** The tasks that a coordinator has sent over one connection, until they are answered. */
export class RemoteTasks {
  readonly #name: string;
  readonly #send: Send;
  readonly #waiting = new Map<number, PromiseWithResolvers<Timed>>();
  #next = 0;

  /** @param name Of the node, for errors. */
  constructor(name: string, send: Send) {
    this.#name = name;
    this.#send = send;
  }

  get size(): number {
    return this.#waiting.size;
  }

  /** The node must have the program. */
  async run({ programId, limits, input, timeoutSeconds }: Task, signal: AbortSignal): Promise<Timed> {
    const task = this.#next++;
    const answer = Promise.withResolvers<Timed>();
    const onAbort = (): void => {
      this.#send({ type: "drop", task });
      answer.reject(signal.reason);
    };
    this.#waiting.set(task, answer);
    signal.addEventListener("abort", onAbort, { once: true });
    const asked = { steps: `${limits.steps}`, pages: `${limits.pages}`, outputBytes: `${limits.outputBytes}` };
    this.#send({ type: "task", task, program: programId, limits: asked, seconds: timeoutSeconds }, input);
    try {
      return await answer.promise;
    } finally {
      signal.removeEventListener("abort", onAbort);
      this.#waiting.delete(task);
    }
  }

  hear(said: Answer, output: Uint8Array): void {
    const waiting = this.#waiting.get(said.task);
    if (waiting === undefined) return;
    if (said.type === "back") waiting.reject(new HandedBack("the fleet node is in use"));
    else if (said.type === "failure") waiting.reject(workerError("HOST_FAILURE", `${this.#name}: ${said.message}`));
    else {
      const { kind, code, steps, seconds } = said;
      waiting.resolve({ outcome: { kind, code, steps: BigInt(steps), output }, seconds });
    }
  }

  /** Takes all tasks back, so that they run elsewhere. */
  withdraw(reason: string): void {
    for (const [task, { reject }] of this.#waiting) {
      this.#send({ type: "drop", task });
      reject(new HandedBack(reason));
    }
  }
}
