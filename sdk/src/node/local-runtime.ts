import { availableParallelism } from "node:os";
import { HostFailure, type PinnedProgram, type ProgramId } from "@conun/vm";
import type { Pool } from "@conun/vm/internal/pool";
import pLimit, { type LimitFunction } from "p-limit";
import { abortable, LONGEST_TIMER_MS } from "../abort.ts";
import { min } from "../protocol/amounts.ts";
import { type TaskRun, type TaskRuntime, THREAD_RUNTIME } from "../requester/local/runtime.ts";
import { isOutOfSteps, SHORT_STEPS, THREAD_STEPS, unlessUnable } from "../requester/local/short-run.ts";
import { usableMemory } from "./memory.ts";

type Result = Awaited<ReturnType<TaskRuntime["run"]>>;

const MIB = 2 ** 20;
const PAGES_PER_MIB = 16;
/** Memory limit of a task by default, and what a process needs beside its task's memory. */
const TASK_MIB = 512;
const PROCESS_MIB = 128;
/** Seconds that a program may run in the calling thread. After that, starting processes for it pays off. */
const THREAD_SECONDS = 0.5;
/** A process would compile the program again, so it gets that time once more for each 20 MiB of cached code. */
const CODE_BYTES = 20 * MIB;
/** A run with at most this limit is over too soon to wait for a busy process. */
const BRIEF_STEPS = 100_000_000n;
const IDLE_MS = 30_000;

/** Processes for tasks of up to a certain memory limit. */
interface Processes {
  readonly pool: Promise<Pool>;
  readonly limit: LimitFunction;
  /** Running tasks by program. The pool keeps a program only while it has some. */
  readonly users: Map<ProgramId, number>;
}

/** One for each core, as far as three quarters of the memory hold them. */
function processCount(taskMiB: number): number {
  const memory = usableMemory();
  return Math.max(1, Math.min(availableParallelism(), Math.floor((0.75 * memory) / MIB / (taskMiB + PROCESS_MIB))));
}

/**
 * The default runtime in Node: sandboxed processes on all cores. They start on demand, and idle ones do not keep Node alive.
 * A program's first short tasks run in the calling thread, so a small job starts no process.
 */
export class LocalRuntime implements TaskRuntime {
  readonly threads: number = processCount(TASK_MIB);
  /** By MiB of a task, a power of two. Jobs with the default limit share one entry. */
  readonly #processes = new Map<number, Processes>();
  readonly #threadSeconds: number;
  /** Seconds that each program has run in the calling thread. */
  readonly #spent = new WeakMap<PinnedProgram, number>();
  readonly #thread = pLimit(1);
  readonly #stopped = new AbortController();

  /** @param threadSeconds How long a program may run in the calling thread. With 0, no task does. */
  constructor(threadSeconds: number = THREAD_SECONDS) {
    this.#threadSeconds = threadSeconds;
  }

  async run(given: TaskRun): Promise<Result> {
    const signal = AbortSignal.any([this.#stopped.signal, ...(given.signal === undefined ? [] : [given.signal])]);
    const task = { ...given, signal };
    const short = await this.#thread(() => (this.#mayRunInThread(task) ? this.#runShort(task) : undefined));
    if (short !== undefined) return short;
    try {
      return await this.#runInProcess(task, signal);
    } catch (error) {
      const startsNone = error instanceof HostFailure && error.code === "host-broken";
      if (startsNone && this.#threadSeconds > 0) return THREAD_RUNTIME.run(task);
      throw error;
    }
  }

  /** Ends all processes. Tasks that still run are rejected. */
  async stop(): Promise<void> {
    this.#stopped.abort();
    await Promise.all([...this.#processes.values()].map(async ({ pool }) => (await pool).stop()));
  }

  #mayRunInThread({ program, limits, isRepeat, isResumable }: TaskRun): boolean {
    if (this.#threadSeconds === 0 || (isResumable && limits.steps > SHORT_STEPS)) return false;
    const allowed = this.#threadSeconds * (1 + (program.shared?.code.first.length ?? 0) / CODE_BYTES);
    if (isRepeat || (this.#spent.get(program) ?? 0) < allowed) return true;
    const isBusy = [...this.#processes.values()].some(({ limit }) => limit.activeCount >= limit.concurrency);
    return isBusy && limits.steps <= BRIEF_STEPS;
  }

  /** Undefined if the task needs a process. */
  async #runShort(task: TaskRun): Promise<Result | undefined> {
    const { program, limits } = task;
    const steps = min(limits.steps, SHORT_STEPS);
    const isProbe = task.isProbe || steps < limits.steps;
    const result = await unlessUnable(() => THREAD_RUNTIME.run({ ...task, limits: { ...limits, steps }, isProbe }));
    const isLong = result === undefined || (steps >= THREAD_STEPS && isOutOfSteps(result));
    const seconds = isLong ? Number.POSITIVE_INFINITY : (result.seconds ?? 0);
    this.#spent.set(program, (this.#spent.get(program) ?? 0) + seconds);
    if (steps === limits.steps || result?.kind === "halted") return result;
    // A fault is billed at the step limit, so a trap counts only under the real one.
    return isLong ? undefined : THREAD_RUNTIME.run(task);
  }

  #runInProcess({ program, region, limits, isProbe, isResumable }: TaskRun, signal: AbortSignal): Promise<Result> {
    signal.throwIfAborted();
    const { pool: opening, limit, users } = this.#processesFor(limits.pages / PAGES_PER_MIB, region.length / MIB);
    const running = limit(async () => {
      const pool = await opening;
      users.set(program.id, (users.get(program.id) ?? 0) + 1);
      pool.add(program);
      try {
        const started = performance.now();
        let cpuSeconds = 0;
        const onTimed = (seconds: number): void => {
          cpuSeconds = seconds;
        };
        const triesQuickly = isResumable === false;
        const result = await pool.run(program.id, region, limits, { signal, onTimed, isProbe, triesQuickly });
        return { ...result, cpuSeconds, seconds: (performance.now() - started) / 1000 };
      } finally {
        const others = (users.get(program.id) ?? 1) - 1;
        if (others > 0) users.set(program.id, others);
        else {
          users.delete(program.id);
          pool.unload(program.id);
        }
      }
    });
    return abortable(running, signal);
  }

  #processesFor(memoryMiB: number, inputMiB: number): Processes {
    const taskMiB = 2 ** Math.ceil(Math.log2(Math.max(TASK_MIB, memoryMiB, inputMiB)));
    const known = this.#processes.get(taskMiB);
    if (known !== undefined) return known;
    const size = processCount(taskMiB);
    // Room for the input, and for memory that is copied when it grows. Only the step limit ends a task.
    const options = { size, memoryMiB: 3 * taskMiB, lowPriority: false, taskTimeoutMs: LONGEST_TIMER_MS };
    const pool = import("@conun/vm/pool").then((vm) => vm.createPool({ ...options, idleMs: IDLE_MS, unref: true }));
    const processes = { pool, limit: pLimit(size), users: new Map<ProgramId, number>() };
    this.#processes.set(taskMiB, processes);
    return processes;
  }
}
