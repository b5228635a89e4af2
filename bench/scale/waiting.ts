// Tasks that wait instead of computing, for the workers' pools and for the requester.
import { createHash } from "node:crypto";
import { tmpdir } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import { isSuspended, outputRoot, parseInputRegion, type TaskLimits, type TaskResult, TrapReason } from "@conun/vm";
import { ORDINARY_STEPS } from "../../sdk/src/protocol/speeds.ts";
import type { TaskRuntime } from "../../sdk/src/requester/local/runtime.ts";
import {
  decodeRun,
  encodeResult,
  type Frame,
  HEADER_BYTES,
  joinParts,
  Kind,
  splitParts,
} from "../../vm/src/pool/frames.ts";
import type { Command } from "../../vm/src/pool/isolation.ts";
import { type Executor, ExecutorProcess, ProcessGone } from "../../vm/src/pool/process.ts";
import { holdClock } from "./virtual-clock.ts";

const STEPS_PER_MS = ORDINARY_STEPS / 1000n;
const OUTPUT_BYTES = 1_000;
/** What a real process takes to start, and for a request that is no task. */
const START_MS = 100;
const REQUEST_MS = 25;
const REPLAY_SLOWNESS = 10;

export const inputOf = (name: string, ms: number): string => `wait ${ms} ${name}`;
export const outputOf = (name: string): string => name.padEnd(OUTPUT_BYTES, ".");

/** A task's result, whose steps say how long it takes; undefined for an input that is not the benchmark's. */
export type SimulatedProgram = (region: Uint8Array, limits: TaskLimits) => TaskResult | undefined;

function outOfSteps({ steps }: TaskLimits): TaskResult {
  return { kind: "trapped", code: TrapReason.outOfSteps, output: new Uint8Array(), steps, log: new Uint8Array() };
}

export const waitingTask: SimulatedProgram = (region, limits) => {
  const [, ms, name] = /^wait (\d+) (\S+)/.exec(new TextDecoder().decode(parseInputRegion(region).stdin)) ?? [];
  if (ms === undefined || name === undefined) return undefined;
  const [steps, log] = [BigInt(ms) * STEPS_PER_MS, new Uint8Array()];
  return steps > limits.steps
    ? outOfSteps(limits)
    : { kind: "halted", code: 0, output: new TextEncoder().encode(outputOf(name)), steps, log };
};

export const msOf = ({ steps }: TaskResult): number => Number(steps / STEPS_PER_MS);

/** The requester's threads. */
export function waitingRuntime(
  threads: number,
  program: SimulatedProgram = waitingTask,
  isInstant: () => boolean = () => false,
): TaskRuntime {
  const queue: (() => void)[] = [];
  let free = threads;
  return {
    threads,
    async run({ region, limits, isResumable, signal }) {
      const result = program(region, limits);
      if (result === undefined) throw new Error("the requester runs a task that is not the benchmark's");
      const task = isSuspended(result) && isResumable !== true ? outOfSteps(limits) : result;
      if (free-- <= 0) await new Promise<void>((resolve) => queue.push(resolve));
      try {
        return await sleep(isInstant() ? 0 : msOf(task), { ...task, seconds: msOf(task) / 1000 }, { signal });
      } finally {
        free++;
        queue.shift()?.();
      }
    },
  };
}

const answers = new Map<string, Promise<Frame>>();
let realProcess: Promise<ExecutorProcess> | undefined;

/** Has one real process answer what is no waiting task: pinning, loading and self-tests, each once for all workers. */
function askRealProcess(command: Command, request: Buffer, maxPayload: number): Promise<Frame> {
  const key = createHash("sha256").update(request).digest("hex");
  const known = answers.get(key);
  if (known !== undefined) return known;
  const start = async (): Promise<ExecutorProcess> => {
    const process = new ExecutorProcess(command, tmpdir(), false);
    await process.start();
    return process;
  };
  const free = realProcess ?? start();
  const answer = holdClock(
    free.then(async (process) => {
      const { kind, payload } = await process.ask(request, maxPayload);
      return { kind, payload: payload.slice() };
    }),
  );
  realProcess = answer.then(() => free);
  answers.set(key, answer);
  return answer;
}

/** One worker's machine. */
export class Machine {
  /** When each running task began, in Unix milliseconds. */
  readonly running = new Set<{ readonly since: number }>();
  /** Milliseconds that tasks have run, finished or not, as a machine of ordinary speed counts them. */
  workedMs = 0;
  readonly #slowness: number;
  readonly #program: SimulatedProgram;

  constructor(slowness: number, program: SimulatedProgram = waitingTask) {
    this.#program = program;
    this.#slowness = slowness;
  }

  /** Stands in for a process of the worker's pool. */
  readonly spawn = (command: Command): Executor => {
    const life = new AbortController();
    const { signal } = life;
    const { promise: ended, resolve } = Promise.withResolvers<void>();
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
      ask: (request, maxPayload) =>
        this.#answer(command, Buffer.concat([request].flat()), maxPayload, signal).catch((error: unknown) => {
          throw signal.aborted ? signal.reason : error;
        }),
    };
  };

  async #answer(command: Command, request: Buffer, maxPayload: number, signal: AbortSignal): Promise<Frame> {
    const kind = request[HEADER_BYTES - 1];
    const run =
      kind === Kind.run || kind === Kind.probe || kind === Kind.runMany || kind === Kind.replay
        ? decodeRun(request.subarray(HEADER_BYTES))
        : undefined;
    // A real process answers the first of several tasks alone, if that takes a quarter of a second.
    const region = kind === Kind.runMany && run !== undefined ? splitParts(run.region)?.[0] : run?.region;
    const task = run && region && this.#program(region, run.limits);
    if (task === undefined) return sleep(REQUEST_MS, await askRealProcess(command, request, maxPayload), { signal });
    const running = { since: Date.now() };
    this.running.add(running);
    await sleep(msOf(task) * this.#slowness * (kind === Kind.replay ? REPLAY_SLOWNESS : 1), undefined, {
      signal,
    }).finally(() => {
      this.running.delete(running);
      this.workedMs += (Date.now() - running.since) / this.#slowness;
    });
    const payload = encodeResult(task, outputRoot(task.output)).subarray(HEADER_BYTES);
    return kind !== Kind.runMany
      ? { kind: Kind.result, payload }
      : { kind: Kind.results, payload: joinParts([payload]) };
  }
}
