import { availableParallelism } from "node:os";
import type { CodeChunk } from "../machine/proof/openings.ts";
import type { TaskTrace, TraceOptions } from "../machine/trace/task-trace.ts";
import { stopped } from "./answers.ts";
import { CodeCache } from "./code-cache.ts";
import { EmptyFolder } from "./empty-folder.ts";
import { tracerCommand } from "./isolation.ts";
import { ExecutorProcess } from "./process.ts";
import { decodeBytes, decodeChunk, decodeEnd, type TraceQuestion } from "./trace-frames.ts";
import { type TracedTask, Tracer } from "./tracer.ts";

export interface TracePoolOptions {
  /** Processes at most; one for each core if left out. */
  readonly size?: number;
  /** Bytes of snapshots that whoever asks lets all traces keep together; 1 GiB if left out. */
  readonly memoryBytes?: number;
  /** Milliseconds after which a process that holds no trace ends; it stays if this is left out. */
  readonly idleMs?: number | undefined;
  /** Folder of the {@link CodeCache} that a `Pool` fills: what is there is not pinned again. */
  readonly cache?: string | undefined;
}

/** A `TaskTrace` that another process holds. Its questions throw HostFailure where this machine cannot answer them. */
export interface PooledTrace extends Pick<TaskTrace, "end" | "statesAt" | "stepProofAt" | "replayed"> {
  /** Bytes that it takes while nothing is asked: snapshots, program and input. */
  readonly snapshotBytes: number;
  /** Shows its first state, as `initialOpening` does. */
  start(): Promise<Uint8Array>;
  /** A chunk of its program's code, as `codeChunk` gives it. */
  code(index: number): Promise<CodeChunk>;
  /** Nobody asks it any more. */
  close(): void;
}

/**
 * Goes through the steps of tasks on several cores, in processes that are kept apart like those of a `Pool`, and start when
 * they are needed. They have the usual priority, so the system prefers them to those. A trace stays in the process that had
 * least to do at its first question, and has a machine's memory only while it is asked something.
 */
export class TracePool {
  readonly #tracers: readonly Tracer[];
  readonly #memoryBytes: number;
  readonly #processes = new Set<ExecutorProcess>();
  readonly #folder = new EmptyFolder();
  #traces = 0;
  #stopped = false;

  constructor({ size = availableParallelism(), memoryBytes = 2 ** 30, idleMs, cache }: TracePoolOptions = {}) {
    const code = cache === undefined ? undefined : new CodeCache(cache);
    this.#tracers = Array.from({ length: Math.max(1, size) }, () => new Tracer(() => this.#spawn(), idleMs, code));
    this.#memoryBytes = memoryBytes;
  }

  /** Processes at most. */
  get size(): number {
    return this.#tracers.length;
  }

  /** Processes that have something to find out now. */
  get busy(): number {
    return this.#tracers.filter(({ asked }) => asked > 0).length;
  }

  /** Ids of the processes that run now. */
  get pids(): number[] {
    return [...this.#processes].map(({ pid }) => pid);
  }

  /** The trace of a task; nothing is done before it is asked something. */
  trace(task: TracedTask, { memoryBytes = this.#memoryBytes }: Pick<TraceOptions, "memoryBytes"> = {}): PooledTrace {
    const own = { trace: ++this.#traces, memoryBytes };
    const fixedBytes = task.program.length + task.region.length;
    const seen = { replayed: 0, snapshotBytes: fixedBytes };
    let home: Tracer | undefined;
    const tell = (ask: "rest" | "close"): void => void home?.turn(task, { ...own, ask }).catch(() => undefined);
    const find = async (question: TraceQuestion, signal?: AbortSignal): Promise<readonly string[]> => {
      home ??= this.#homeOf(task, question);
      home.asked++;
      try {
        for (;;) {
          signal?.throwIfAborted();
          const { given, replayed, snapshotBytes } = await home.turn(task, { ...own, ...question });
          seen.replayed += replayed;
          seen.snapshotBytes = fixedBytes + snapshotBytes;
          if (given !== undefined) return given;
        }
      } catch (error) {
        tell("rest");
        throw error;
      } finally {
        home.asked--;
      }
    };
    return Object.assign(seen, {
      start: async () => decodeBytes(await find({ ask: "start" }))[0] as Uint8Array,
      code: async (index) => decodeChunk(await find({ ask: "code", index })),
      end: async ({ signal } = {}) => decodeEnd(await find({ ask: "end" }, signal)),
      statesAt: async (steps, { signal } = {}) => decodeBytes(await find({ ask: "states", steps }, signal)),
      stepProofAt: async (step, { signal } = {}) =>
        decodeBytes(await find({ ask: "proof", step }, signal))[0] as Uint8Array,
      close: () => tell("close"),
    } satisfies Omit<PooledTrace, keyof typeof seen>);
  }

  /** A process that has the program already, unless another has less to do; a chunk of code is no work to be shared. */
  #homeOf({ programId }: TracedTask, { ask }: TraceQuestion): Tracer {
    const knowing = this.#tracers.filter((one) => one.knows(programId));
    const choice = ask === "code" && knowing.length > 0 ? knowing : [...knowing, ...this.#tracers];
    return choice.reduce((best, one) => (one.asked < best.asked ? one : best));
  }

  /** Ends all processes; what is still asked is rejected with VmError `pool-stopped`. */
  async stop(): Promise<void> {
    this.#stopped = true;
    const processes = [...this.#processes];
    for (const process of processes) process.kill(stopped());
    await Promise.all(processes.map(({ ended }) => ended));
    await this.#folder.remove();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop();
  }

  async #spawn(): Promise<ExecutorProcess> {
    if (this.#stopped) throw stopped();
    const directory = await this.#folder.enter().catch((error: unknown) => {
      this.#folder.leave();
      throw error;
    });
    if (this.#stopped) throw stopped();
    const process = new ExecutorProcess(tracerCommand(Math.ceil(this.#memoryBytes / 2 ** 20)), directory, false);
    this.#processes.add(process);
    void process.ended.then(() => {
      this.#processes.delete(process);
      this.#folder.leave();
    });
    await process.start();
    return process;
  }
}
