import { PROTOCOL_VERSION } from "@conun/sdk/internal";
import { compileProgram, pin, programId, Runner } from "@conun/vm";
import { type BaseWallet, hexlify, randomBytes, Wallet } from "ethers";
import type { ClientOptions } from "ws";
import { freePorts } from "../../../subgraph/node/ports.ts";
import { type Order, type Orders, runNode, type Say } from "../../src/fleet/public/client.ts";
import type { Statement } from "../../src/fleet/public/protocol.ts";
import type { Outcome } from "../../src/runtime/execute.ts";
import { spoiled } from "./seats.ts";

export type TaskOrder = Extract<Order, { type: "task" }>;

export interface TestNodeOptions {
  readonly url: string;
  readonly key?: BaseWallet;
  readonly cores?: number;
  /** The address that a proxy on this machine would report. */
  readonly client?: string;
  /** Called as each task arrives. By default it is computed in this thread. */
  readonly run?: (task: TaskOrder, input: Uint8Array, program: Uint8Array, signal: AbortSignal) => Promise<Outcome>;
  readonly socket?: ClientOptions;
}

/** The `public` section that makes a worker a coordinator on a free port. */
export async function publicSection() {
  const [port = 0] = await freePorts(0);
  return { enabled: true, port, url: `http://127.0.0.1:${port}` };
}

export const NO_EARNINGS = { tasks: 0, pending: "0", earned: "0", heldBack: "0", due: "0", paid: "0" };

export const termsAt = (url: string) => ({
  protocol: PROTOCOL_VERSION,
  url,
  sharePercent: 15,
  holdBackPercent: 50,
  holdBackDays: 14,
  minPayout: "0",
  payoutSeconds: 86_400,
  network: { chainId: 31_337 },
});

export const newKey = () => new Wallet(hexlify(randomBytes(32)));

const compiled = new Map<string, ReturnType<typeof compileProgram>>();

export async function compute(task: TaskOrder, input: Uint8Array, program: Uint8Array): Promise<Outcome> {
  let ready = compiled.get(task.program);
  if (ready === undefined) {
    const { module } = pin(program);
    ready = compileProgram(module, programId(module));
    compiled.set(task.program, ready);
  }
  const { steps, pages, outputBytes } = task.limits;
  return new Runner().run(ready, input, {
    steps: BigInt(steps),
    pages: Number(pages),
    outputBytes: Number(outputBytes),
  });
}

/** A public node in this process: the real client, without a pool of processes. */
export class TestNode {
  readonly key: BaseWallet;
  answers = 0;
  isWrong = false;
  statement: Statement | undefined;
  /** Why its connections have ended. */
  readonly disconnects: string[] = [];
  readonly #stop = new AbortController();
  readonly #over: Promise<void>;

  constructor({ url, key = newKey(), cores = 1, client, run = compute, socket }: TestNodeOptions) {
    this.key = key;
    const options = {
      url,
      key,
      cores,
      memoryBytes: 2 ** 29,
      socket: { ...(client && { headers: { "x-forwarded-for": client } }), ...socket },
      open: (say: Say) => this.#open(say, run),
      onStatement: (statement: Statement) => {
        this.statement = statement;
      },
      onDisconnect: (why: string) => void this.disconnects.push(why),
    };
    this.#over = runNode(options, this.#stop.signal);
  }

  async leave(): Promise<void> {
    this.#stop.abort();
    await this.#over;
  }

  #open(say: Say, run: NonNullable<TestNodeOptions["run"]>): Orders {
    const programs = new Map<string, Uint8Array>();
    const running = new Map<number, AbortController>();
    const take = async (order: TaskOrder, input: Uint8Array) => {
      const { task } = order;
      const abort = new AbortController();
      const began = performance.now();
      running.set(task, abort);
      try {
        const right = await run(order, input, programs.get(order.program) as Uint8Array, abort.signal);
        abort.signal.throwIfAborted();
        const { kind, code, steps, output } = this.isWrong ? spoiled(right) : right;
        this.answers++;
        say(
          { type: "result", task, kind, code, steps: `${steps}`, seconds: (performance.now() - began) / 1000 },
          output,
        );
      } catch (error) {
        if (!abort.signal.aborted) say({ type: "failure", task, message: String(error).slice(0, 200) });
      }
      running.delete(task);
    };
    say({ type: "state" });
    return {
      hear: (order, payload) => {
        if (order.type === "program") programs.set(order.id, payload);
        else if (order.type === "unload") programs.delete(order.id);
        else if (order.type === "drop") running.get(order.task)?.abort();
        else void take(order, payload);
      },
      stop: async () => {
        for (const abort of running.values()) abort.abort();
      },
    };
  }
}
