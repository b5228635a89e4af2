// The real sandbox processes that answer for all simulated ones. Programs are deterministic, so each request is computed once.
import { createHash } from "node:crypto";
import { tmpdir } from "node:os";
import { toHex } from "@conun/vm";
import {
  decodeJson,
  decodeLoad,
  decodeRun,
  encodeJson,
  encodeLoad,
  encodeRun,
  type Frame,
  frameOf,
  joinParts,
  Kind,
  splitParts,
} from "../../../vm/src/pool/frames.ts";
import type { Command } from "../../../vm/src/pool/isolation.ts";
import { ExecutorProcess } from "../../../vm/src/pool/process.ts";
import type { TraceRequest } from "../../../vm/src/pool/trace-frames.ts";
import { holdClock } from "./idle.ts";
import { outsideProcesses } from "./process.ts";

/** The pool that has asked checks the length of an answer itself. */
const MAX_ANSWER_BYTES = 2 ** 31;
const READY: Frame = { kind: Kind.ready, payload: new Uint8Array() };

export const SANDBOX_FOLDER: string = tmpdir();

const sandboxes = new Map<string, Sandbox>();

/** Commands differ in their limits and compilers, which can change an answer. */
export function sandboxFor(command: Command): Sandbox {
  const key = command.args.join("\0");
  const sandbox = sandboxes.get(key) ?? new Sandbox(command);
  sandboxes.set(key, sandbox);
  return sandbox;
}

export class Sandbox {
  readonly #command: Command;
  readonly #answers = new Map<string, Promise<Frame>>();
  /** The requests that lower programs, by program id. A process keeps only a few of them. */
  readonly #lowerings = new Map<string, Uint8Array>();
  readonly #traceNumbers = new Map<string, number>();
  #lowered: string | undefined;
  #process: ExecutorProcess | undefined;
  #last: Promise<unknown> = Promise.resolve();

  constructor(command: Command) {
    this.#command = command;
  }

  /** @param asker Tells apart the simulated sandbox processes, each of which numbers its own traces. */
  ask({ kind, payload }: Frame, asker: number): Promise<Frame> {
    if (kind === Kind.trace) return this.#inTurn(() => this.#trace(payload, asker));
    if (kind === Kind.lower) {
      this.#lowerings.set(toHex(payload.subarray(0, 32)), frameOf(kind, payload));
      return Promise.resolve(READY);
    }
    const request = kind === Kind.load ? encodeLoad({ ...decodeLoad(payload), evicted: [] }) : [frameOf(kind, payload)];
    const key = request.reduce((hash, piece) => hash.update(piece), createHash("sha256")).digest("hex");
    const compute = async (): Promise<Frame> => {
      if (kind === Kind.replay) await this.#lower(decodeRun(payload).programId);
      return this.#send(request);
    };
    const answer = this.#answers.get(key) ?? this.#inTurn(compute);
    this.#answers.set(key, answer);
    return answer;
  }

  async #trace(payload: Uint8Array, asker: number): Promise<Frame> {
    const run = decodeRun(payload);
    const [json, ...input] = splitParts(run.region) as [Uint8Array, ...Uint8Array[]];
    const request = decodeJson(json) as TraceRequest;
    const name = `${asker} ${request.trace}`;
    const trace = this.#traceNumbers.get(name) ?? this.#traceNumbers.size;
    this.#traceNumbers.set(name, trace);
    await this.#lower(run.programId);
    return this.#send([
      encodeRun(Kind.trace, { ...run, region: joinParts([encodeJson({ ...request, trace }), ...input]) }),
    ]);
  }

  async #lower(programId: Uint8Array): Promise<void> {
    const id = toHex(programId);
    if (id !== this.#lowered) await this.#send([this.#lowerings.get(id) as Uint8Array]);
    this.#lowered = id;
  }

  #inTurn(work: () => Promise<Frame>): Promise<Frame> {
    const answer = outsideProcesses(() => this.#last.then(work));
    this.#last = answer;
    return holdClock(answer);
  }

  async #send(request: readonly Uint8Array[]): Promise<Frame> {
    if (this.#process === undefined) {
      this.#process = new ExecutorProcess(this.#command, SANDBOX_FOLDER, false);
      await this.#process.start();
    }
    this.#process.keepAlive(true);
    const { kind, payload } = await this.#process.ask(request, MAX_ANSWER_BYTES);
    this.#process.keepAlive(false);
    return { kind, payload: payload.slice() };
  }
}
