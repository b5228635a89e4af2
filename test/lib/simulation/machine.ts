// The computer under a worker or a requester. A task takes as much time on the clock as its steps say.
import { setTimeout as sleep } from "node:timers/promises";
import { outputRoot, type TaskResult } from "@conun/vm";
import {
  decodeResult,
  decodeRun,
  encodeResult,
  type Frame,
  HEADER_BYTES,
  joinParts,
  Kind,
  type RunRequest,
  splitParts,
} from "../../../vm/src/pool/frames.ts";
import type { Command } from "../../../vm/src/pool/isolation.ts";
import { type Executor, ProcessGone } from "../../../vm/src/pool/process.ts";
import { sandboxFor } from "./sandbox.ts";
import { msOf, type SimulatedProgram, waitingTask } from "./waiting-program.ts";

/** What a real process takes to start, and for a request that is no task. */
const START_MS = 100;
const REQUEST_MS = 25;
const REPLAY_SLOWNESS = 10;
const TASK_KINDS: readonly number[] = [Kind.run, Kind.probe, Kind.runMany, Kind.replay];

let spawned = 0;

/** A task's answer, and the milliseconds that it takes on an ordinary machine. */
interface Computed {
  readonly answer: Frame;
  readonly ms: number;
}

/** The sandbox answers all but the tasks of the simulated program. */
export class Machine {
  /** When each running task began, in Unix milliseconds. */
  readonly running = new Set<{ readonly since: number }>();
  /** Milliseconds that tasks have run, finished or not, as a machine of ordinary speed counts them. */
  workedMs = 0;
  readonly #slowness: number;
  readonly #program: SimulatedProgram;

  constructor(slowness = 1, program: SimulatedProgram = waitingTask) {
    this.#program = program;
    this.#slowness = slowness;
  }

  /** Stands in for a process of a pool. */
  readonly spawn = (command: Command): Executor => {
    const life = new AbortController();
    const { signal } = life;
    const { promise: ended, resolve } = Promise.withResolvers<void>();
    const number = spawned++;
    const sandbox = (request: Frame) => sandboxFor(command).ask(request, number);
    return {
      ...{ command, ended, pid: 0, suspended: false },
      programs: { [Kind.load]: new Map(), [Kind.lower]: new Map() },
      get gone() {
        return signal.aborted;
      },
      keepAlive: () => undefined,
      suspend: () => false,
      resume: () => undefined,
      start: () => sleep(START_MS),
      kill: (reason = new ProcessGone("was killed")) => {
        life.abort(reason);
        resolve();
      },
      ask: (pieces) => {
        const bytes = new Uint8Array(Buffer.concat([pieces].flat()));
        const request = { kind: bytes[HEADER_BYTES - 1] as number, payload: bytes.subarray(HEADER_BYTES) };
        return this.#answer(request, sandbox, signal).catch((error: unknown) => {
          throw signal.aborted ? signal.reason : error;
        });
      },
    };
  };

  async #answer(request: Frame, sandbox: (request: Frame) => Promise<Frame>, signal: AbortSignal): Promise<Frame> {
    if (!TASK_KINDS.includes(request.kind)) return sleep(REQUEST_MS, await sandbox(request), { signal });
    const run = decodeRun(request.payload);
    const slowness = this.#slowness * (request.kind === Kind.replay ? REPLAY_SLOWNESS : 1);
    const { answer, ms } =
      this.#simulate(request.kind, run, slowness) ?? retimed(await sandbox(request), run, slowness);
    const running = { since: Date.now() };
    this.running.add(running);
    return sleep(ms * slowness, answer, { signal }).finally(() => {
      this.running.delete(running);
      this.workedMs += (Date.now() - running.since) / this.#slowness;
    });
  }

  #simulate(kind: number, { region, limits }: RunRequest, slowness: number): Computed | undefined {
    // A real process answers the first of several tasks alone, if that takes a quarter of a second.
    const first = kind === Kind.runMany ? splitParts(region)?.[0] : region;
    const task = first && this.#program(first, limits);
    return task && answerOf([task], kind === Kind.runMany, slowness);
  }
}

function answerOf(tasks: readonly TaskResult[], isMany: boolean, slowness: number): Computed {
  const payloads = tasks.map((task) =>
    encodeResult(task, outputRoot(task.output), (slowness * msOf(task)) / 1000).subarray(HEADER_BYTES),
  );
  const answer = isMany
    ? { kind: Kind.results, payload: joinParts(payloads) }
    : { kind: Kind.result, payload: payloads[0] as Uint8Array };
  return { answer, ms: tasks.reduce((sum, task) => sum + msOf(task), 0) };
}

/** The sandbox's answer, with this machine's CPU time instead of the real one. */
function retimed(answer: Frame, { limits }: RunRequest, slowness: number): Computed {
  if (answer.kind === Kind.failure) return { answer, ms: 0 };
  const isMany = answer.kind === Kind.results;
  const payloads = isMany ? (splitParts(answer.payload) as Uint8Array[]) : [answer.payload];
  const tasks = payloads.map((payload) => decodeResult(payload, limits) as TaskResult);
  return answerOf(tasks, isMany, slowness);
}
