import { availableParallelism } from "node:os";
import { VmError } from "../errors.ts";
import { type ProgramId, toBytes } from "../formats/bytes.ts";
import type { PinnedProgram } from "../pin.ts";
import { HostFailure } from "../run/failure.ts";
import type { TaskLimits } from "../run/runner.ts";
import type { ProgramInfo } from "../validate.ts";
import {
  broken,
  failureOf,
  MAX_MODULE_BYTES,
  readCode,
  readPinned,
  readResult,
  readResults,
  stopped,
} from "./answers.ts";
import { CodeCache } from "./code-cache.ts";
import { EmptyFolder } from "./empty-folder.ts";
import {
  cpuSecondsOf,
  type ExecutedTask,
  encodeLoad,
  encodeRun,
  type Frame,
  framePieces,
  joinParts,
  KEPT_IMAGES,
  Kind,
  keep,
  type Loadable,
  RESULT_BYTES,
} from "./frames.ts";
import { evict, touch } from "./held.ts";
import { IdleProcesses } from "./idle-processes.ts";
import { type Command, executorCommand, type Isolation } from "./isolation.ts";
import { PausableTimer } from "./pausable-timer.ts";
import { growthOf, piecesWithoutData, pinningCost } from "./pinned-code.ts";
import { type Executor, ExecutorProcess, type Held, ProcessGone } from "./process.ts";
import { quickAttempt, startsQuickly, staysQuick } from "./quick-start.ts";

export interface PoolOptions {
  /** Tasks at a time; one for each core if left out. One more process may start for {@link RunOptions.spare}. */
  readonly size?: number;
  /** Memory of one program, in MiB; 1024 if left out. What a program needs beyond is a host failure, not a result. */
  readonly memoryMiB?: number;
  /** Wall-clock time of one task, in ms; ten minutes if left out. */
  readonly taskTimeoutMs?: number;
  /** Runs at the lowest priority; true if left out. */
  readonly lowPriority?: boolean;
  /** Folder of a {@link CodeCache}; without one all of each program is pinned each time. */
  readonly cache?: string | undefined;
  /**
   * Milliseconds without work after which a process ends; six times as many while it holds a program that is loaded,
   * and 24 times if that has cached code. All start again when a program is loaded. They stay if this is left out.
   */
  readonly idleMs?: number | undefined;
  /** Whether Node may exit while the processes are idle; they end with it. False if left out. */
  readonly unref?: boolean | undefined;
  /** Starts a process; for simulations, which replace processes and keep the pool's scheduling. */
  readonly spawn?: Spawn | undefined;
}

/** Starts one of a pool's processes. */
export type Spawn = (command: Command, directory: string, lowPriority: boolean) => Executor;

export interface RunOptions {
  /** Gets the CPU seconds that the program took in {@link Pool.run}. */
  readonly onTimed?: ((cpuSeconds: number) => void) | undefined;
  /** Ends the task; the promise rejects with the signal's reason. */
  readonly signal?: AbortSignal;
  /** Instead of the pool's `taskTimeoutMs`. Time in which the pool is paused does not count. */
  readonly timeoutMs?: number;
  /** Goes before what waits and is not, and runs while the pool is paused too. */
  readonly urgent?: boolean | undefined;
  /** Short work that must not wait for whole tasks: it goes first, and may use one process beyond the pool's size. */
  readonly spare?: boolean | undefined;
  /** Whether it runs much code a few times, as a preparation does: then it starts quickly whatever its limit is. */
  readonly brief?: boolean | undefined;
  /** The limit is not the task's own, so running out of steps is no result: see `Runner.run`. */
  readonly isProbe?: boolean | undefined;
  /**
   * In {@link Pool.run}, a large program first tries the task with a quick start and a lower step limit. Not for resumable
   * programs, whose results depend on the limit.
   */
  readonly triesQuickly?: boolean | undefined;
}

export interface LoadOptions extends RunOptions {
  /** Called before so much code is pinned that it takes long, with what that costs. The cache keeps it for the next time. */
  readonly onLongPin?: ((words: string) => void) | undefined;
}

/** A program that the pool can run. */
export interface LoadedProgram {
  readonly programId: ProgramId;
  /** The pinned module. */
  readonly module: Uint8Array;
  readonly info: ProgramInfo;
}

/** Forms in which processes hold programs: compiled, or lowered for the interpreter. */
type Form = typeof Kind.load | typeof Kind.lower;

/** A program that is ready to run. */
type Ready = Pick<PinnedProgram, "module" | "shared">;

/** A program that a process needs for a task, and in which form. */
interface Needed {
  readonly id: ProgramId;
  readonly ready: Ready;
  readonly form: Form;
  /** The task's limit. */
  readonly steps: bigint;
}

/** One thing to ask of any process. */
interface Job<T> {
  readonly program: Needed | undefined;
  readonly request: () => Uint8Array | readonly Uint8Array[];
  /** Set if the task may be tried with a lower step limit: gives that request, and tells whether its answer counts. */
  readonly attempt?: { request(steps: bigint): Uint8Array; counts(frame: Frame): boolean } | undefined;
  readonly maxPayload: number;
  readonly read: (frame: Frame) => T;
  readonly timeoutMs: number;
  readonly signal: AbortSignal | undefined;
  readonly urgent: boolean;
  readonly spare: boolean;
  readonly resolve: (value: T) => void;
  readonly reject: (error: unknown) => void;
  /** The process that works on it. */
  process: Executor | undefined;
  /** Ends it when it takes too long. */
  timer: PausableTimer | undefined;
  deaths: number;
}

/** A task whose process died this often without our doing is given up. */
const MAX_DEATHS = 2;
/** From this size on a program counts beside the memory that every process has; so many copies of it there are at most. */
const LARGE_BYTES = 32 * 2 ** 20;
const COPIES = 6;
/** Room grows in these steps, so that a slightly larger script does not end the processes that hold its engine. */
const ROOM_STEP_MIB = 512;
/** How many times `idleMs` a process waits that would have to compile a loaded program again. */
const PATIENCE = { module: 6, shared: 24 } as const;
/** Input and output limit from which a process needs more memory, and what holds the copies of 256 MiB of each. */
const LARGE_DATA = { bytes: 128 * 2 ** 20, roomMiB: 1536 } as const;
/** Regions that are handed over together, where one is not that long. */
const MAX_TOGETHER_BYTES = 1 << 20;
const LONG_PIN_SECONDS = 15;
/** How many times as long a busy machine may take to pin. */
const SLOW_MACHINE = 10;
const DEFAULT_TIMEOUT_MS = 600_000;
const DEFAULT_MEMORY_MIB = 1024;

/**
 * Runs programs in processes of their own, as many at a time as it has processes; see docs/design/vm.md, "Isolation".
 * Processes start when they are needed; `start` has them all ready.
 */
export class Pool {
  readonly #size: number;
  readonly #timeoutMs: number;
  readonly #lowPriority: boolean;
  readonly #memoryMiB: number;
  readonly #newProcess: Spawn;
  #command: Command;
  /** MiB that processes have for programs that bring files. */
  #programMiB = 0;
  /** MiB that they have for large inputs and outputs. */
  #dataMiB = 0;
  readonly #pinned = new Map<ProgramId, Ready>();
  readonly #cache: CodeCache | undefined;
  /** Pools of one process each, which pin code for the cache. */
  readonly #pinning = new Set<Pool>();
  readonly #queue: Job<unknown>[] = [];
  /** What processes work on. */
  readonly #running = new Set<Job<unknown>>();
  readonly #idle: IdleProcesses;
  readonly #endsIdle: boolean;
  readonly #processes = new Set<Executor>();
  readonly #folder = new EmptyFolder();
  /** Processes that are there or about to be. */
  #live = 0;
  /** Those of them that cannot work yet. */
  #starting = 0;
  /** Those of them that stand still; others may work in their place. */
  #suspended = 0;
  /** One once the spare process was needed. It stays until it has been idle, like any other. */
  #spare = 0;
  #paused = false;
  #stopped = false;

  constructor(options: PoolOptions = {}) {
    this.#size = Math.max(1, options.size ?? availableParallelism());
    this.#timeoutMs = options.taskTimeoutMs ?? DEFAULT_TIMEOUT_MS;
    this.#lowPriority = options.lowPriority ?? true;
    this.#memoryMiB = options.memoryMiB ?? DEFAULT_MEMORY_MIB;
    this.#newProcess = options.spawn ?? ((...given) => new ExecutorProcess(...given));
    this.#command = executorCommand(this.#memoryMiB);
    this.#cache = options.cache === undefined ? undefined : new CodeCache(options.cache);
    this.#idle = new IdleProcesses(options.idleMs, (id) => this.#patienceFor(id as ProgramId), options.unref);
    this.#endsIdle = options.idleMs !== undefined;
  }

  /** What is enforced on this system. */
  get isolation(): Isolation {
    return this.#command.isolation;
  }

  /** Ids of the processes that run now. */
  get pids(): number[] {
    return [...this.#processes].map(({ pid }) => pid);
  }

  /** Starts all processes and waits for them. Throws HostFailure `host-broken` if one does not start. */
  async start(): Promise<void> {
    const missing = this.#size - this.#live;
    await Promise.all(Array.from({ length: missing }, () => this.#startProcess()));
  }

  /**
   * Has tasks stand still, at once and in the middle, but for urgent ones: they keep their memory and go on at `resume`.
   * Where a process cannot be stopped (on Windows, outside a worker), its task begins anew then.
   */
  pause(): void {
    if (this.#paused) return;
    this.#paused = true;
    for (const job of this.#running) if (!job.urgent) this.#suspend(job);
    this.#schedule();
  }

  resume(): void {
    if (!this.#paused) return;
    this.#paused = false;
    for (const { process, timer } of this.#running) {
      process?.resume();
      timer?.resume();
    }
    this.#suspended = 0;
    this.#schedule();
  }

  #suspend(job: Job<unknown>): void {
    job.timer?.pause();
    if (job.process?.suspend()) this.#suspended++;
    else {
      job.deaths--; // This one is ours.
      job.process?.kill();
    }
  }

  /**
   * Validates and pins a program in one of the processes, unless its code is cached, and keeps it ready to run.
   *
   * @param program WebAssembly as its author built it.
   * @throws ProgramRefused if it will not run, HostFailure if this machine cannot say.
   */
  async load(program: Uint8Array, options: LoadOptions = {}): Promise<LoadedProgram> {
    this.#makeRoom(program.length);
    // Its tasks are to find them ready.
    if (this.#endsIdle && !this.#paused) this.#grow(this.#size - this.#live);
    const pinned =
      (await this.#cache?.pinWith(program, () => this.#pinCode(program, options), options.signal)) ??
      (await this.#pin(program, () => framePieces(Kind.pin, [program]), readPinned, options));
    if (this.#stopped) throw stopped();
    this.#pinned.set(pinned.id, pinned);
    return {
      programId: pinned.id,
      info: pinned.info,
      get module(): Uint8Array {
        return pinned.module;
      },
    };
  }

  /** What is kept outlasts a process that a stranger's program has broken: so it comes from one that never runs any. */
  async #pinCode(program: Uint8Array, { onLongPin, ...options }: LoadOptions): Promise<Uint8Array | undefined> {
    if (this.#stopped) throw stopped();
    const cost = pinningCost(program);
    if (cost.seconds >= LONG_PIN_SECONDS) onLongPin?.(cost.words);
    // A limit that was chosen for usual programs.
    const timeoutMs = (options.timeoutMs ?? this.#timeoutMs) + SLOW_MACHINE * 1000 * Math.floor(cost.seconds);
    const alike = { memoryMiB: this.#memoryMiB, taskTimeoutMs: this.#timeoutMs, lowPriority: this.#lowPriority };
    const apart = new Pool({ ...alike, size: 1, spawn: this.#newProcess });
    this.#pinning.add(apart);
    try {
      return await apart.#pin(program, () => framePieces(Kind.pinCode, piecesWithoutData(program)), readCode, {
        ...options,
        timeoutMs,
      });
    } finally {
      await apart.stop();
      this.#pinning.delete(apart);
    }
  }

  #pin<T>(
    program: Uint8Array,
    request: Job<T>["request"],
    read: Job<T>["read"],
    { signal, timeoutMs = this.#timeoutMs }: RunOptions,
  ): Promise<T> {
    this.#makeRoom(growthOf(program) * program.length);
    const maxPayload = MAX_MODULE_BYTES;
    const first = { urgent: true, spare: true };
    return this.#submit({ program: undefined, request, maxPayload, read, timeoutMs, signal, ...first });
  }

  /** Keeps a program ready to run that the caller has pinned itself. */
  add(program: Pick<PinnedProgram, "id" | "module" | "shared">): void {
    const { id, shared } = program;
    this.#makeRoom(shared ? shared.code.first.length + shared.data.length : program.module.length);
    this.#pinned.set(id, program);
  }

  /** Processes that were started with too little memory for a program end when they are idle; others take their place. */
  #makeRoom(bytes: number): void {
    const needed = ROOM_STEP_MIB * Math.ceil((COPIES * bytes) / 2 ** 20 / ROOM_STEP_MIB);
    if (bytes < LARGE_BYTES || needed <= this.#programMiB) return;
    this.#programMiB = needed;
    this.#renewProcesses();
  }

  /** Likewise for a task with a large input or output limit, such as a segment of a long task. */
  #makeRoomForData(bytes: number): void {
    if (bytes <= LARGE_DATA.bytes || this.#dataMiB > 0) return;
    this.#dataMiB = LARGE_DATA.roomMiB;
    this.#renewProcesses();
  }

  #renewProcesses(): void {
    this.#command = executorCommand(this.#memoryMiB, this.#programMiB + this.#dataMiB);
    this.#idle.endAll();
  }

  /** Forgets a program. */
  unload(id: ProgramId): void {
    this.#pinned.delete(id);
  }

  /** Whether a program was loaded and not unloaded. */
  has(id: ProgramId): boolean {
    return this.#pinned.has(id);
  }

  #patienceFor(id: ProgramId): number {
    const ready = this.#pinned.get(id);
    return ready === undefined ? 1 : PATIENCE[ready.shared ? "shared" : "module"];
  }

  /** The pinned module of a program that was loaded and not unloaded. */
  module(id: ProgramId): Uint8Array | undefined {
    return this.#pinned.get(id)?.module;
  }

  /**
   * Runs one task in a fresh instance.
   *
   * @param region Input region (`inputRegion`).
   * @returns All of the task's result leaf but its index, and the output itself.
   * @throws HostFailure if this machine cannot finish it, VmError `not-loaded` if the program is unknown.
   */
  async run(id: ProgramId, region: Uint8Array, limits: TaskLimits, options: RunOptions = {}): Promise<ExecutedTask> {
    return await this.#execute(Kind.run, id, region, limits, options, (frame) => {
      const result = readResult(frame, limits);
      options.onTimed?.(cpuSecondsOf(frame.payload));
      return result;
    });
  }

  /**
   * Runs one task on the machine, step by step, which takes about ten times as long as {@link run}. The result is the
   * same, or one of the two is broken; there is no log.
   */
  async replay(id: ProgramId, region: Uint8Array, limits: TaskLimits, options: RunOptions = {}): Promise<ExecutedTask> {
    return await this.#execute(Kind.replay, id, region, limits, options, (frame) => readResult(frame, limits));
  }

  /**
   * Runs tasks one after another in one process, each in a fresh instance, and hands over several at once: worth it for
   * tasks of a few milliseconds.
   *
   * @param options `timeoutMs` is for what is answered together: tasks of a quarter of a second, and one more.
   * @returns As {@link run} for each of them.
   * @throws as {@link run}; nothing says then which task it was.
   */
  async runMany(
    id: ProgramId,
    regions: readonly Uint8Array[],
    limits: TaskLimits,
    options: RunOptions = {},
  ): Promise<ExecutedTask[]> {
    const results: ExecutedTask[] = [];
    while (results.length < regions.length) {
      const next = fitting(regions.slice(results.length));
      const read = (frame: Frame) => readResults(frame, limits, next.length);
      results.push(...(await this.#execute(Kind.runMany, id, joinParts(next), limits, options, read)));
    }
    return results;
  }

  async #execute<T>(
    kind: typeof Kind.run | typeof Kind.runMany | typeof Kind.replay,
    id: ProgramId,
    region: Uint8Array,
    limits: TaskLimits,
    { timeoutMs = this.#timeoutMs, signal, urgent = false, spare = false, brief, isProbe, triesQuickly }: RunOptions,
    read: (frame: Frame) => T,
  ): Promise<T> {
    const ready = this.#pinned.get(id);
    if (!ready) throw new VmError("not-loaded", `Program ${id} is not loaded.`, "Call load() first.");
    this.#makeRoomForData(region.length + limits.outputBytes);
    const task = { programId: toBytes(id), limits, region };
    const attempt = {
      request: (steps: bigint) => encodeRun(Kind.probe, { ...task, limits: { ...limits, steps } }),
      // A fault is billed at the step limit, so a trap counts only under the real one.
      counts: (frame: Frame) => readResult(frame, limits).kind === "halted",
    };
    return await this.#submit({
      program: { id, ready, form: kind === Kind.replay ? Kind.lower : Kind.load, steps: brief ? 0n : limits.steps },
      request: () => encodeRun(isProbe && kind === Kind.run ? Kind.probe : kind, task),
      attempt: triesQuickly && kind === Kind.run ? attempt : undefined,
      maxPayload: limits.outputBytes,
      read,
      timeoutMs,
      signal,
      urgent,
      spare,
    });
  }

  /** Ends all processes; what still runs or waits is rejected with VmError `pool-stopped`. */
  async stop(): Promise<void> {
    this.#stopped = true;
    for (const job of this.#queue.splice(0)) job.reject(stopped());
    const processes = [...this.#processes];
    for (const process of processes) process.kill(stopped());
    this.#idle.endAll();
    await Promise.all([...processes.map(({ ended }) => ended), ...[...this.#pinning].map((apart) => apart.stop())]);
    await this.#folder.remove();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop();
  }

  async #submit<T>(asked: Omit<Job<T>, "resolve" | "reject" | "process" | "timer" | "deaths">): Promise<T> {
    if (this.#stopped) throw stopped();
    const { signal } = asked;
    signal?.throwIfAborted();
    const { promise, resolve, reject } = Promise.withResolvers<T>();
    const job: Job<T> = { ...asked, resolve, reject, process: undefined, timer: undefined, deaths: 0 };
    const abort = () => this.#abort(job as Job<unknown>);
    signal?.addEventListener("abort", abort);
    const behind = this.#queue.findLastIndex((other) => priorityOf(other) >= priorityOf(job)) + 1;
    this.#queue.splice(behind, 0, job as Job<unknown>);
    this.#schedule();
    try {
      return await promise;
    } finally {
      signal?.removeEventListener("abort", abort);
    }
  }

  /** Takes an aborted job out of the queue, or ends the process that works on it. */
  #abort(job: Job<unknown>): void {
    const at = this.#queue.indexOf(job);
    if (at >= 0) this.#queue.splice(at, 1);
    job.process?.kill();
    job.reject(job.signal?.reason);
  }

  /** What may run now, in order. */
  get #waiting(): readonly Job<unknown>[] {
    return this.#paused ? this.#queue.filter(({ urgent }) => urgent) : this.#queue;
  }

  /** How many more jobs may start now, given which one is next. */
  get #vacancies(): number {
    return this.#size + this.#suspended + (this.#waiting[0]?.spare ? 1 : 0) - this.#running.size;
  }

  #schedule(): void {
    while (this.#waiting.length > 0 && this.#vacancies > 0) {
      const [job] = this.#waiting as [Job<unknown>];
      const process = this.#idle.take(job.program && keysOf(job.program));
      if (!process) break;
      if (process.gone) continue;
      this.#queue.splice(this.#queue.indexOf(job), 1);
      void this.#work(process, job);
    }
    if (this.#waiting[0]?.spare && this.#vacancies === 1) this.#spare = 1;
    const room = this.#size + this.#suspended + this.#spare - this.#live;
    this.#grow(Math.min(Math.min(this.#waiting.length, this.#vacancies) - this.#starting, room));
  }

  #grow(wanted: number): void {
    for (let i = 0; i < wanted && !this.#stopped; i++) {
      this.#startProcess().catch((error: unknown) => {
        for (const job of this.#queue.splice(0)) job.reject(error);
      });
    }
  }

  async #startProcess(): Promise<void> {
    this.#starting++;
    this.#live++;
    try {
      const process = await this.#spawn();
      await process.start();
      this.#idle.add(process);
    } finally {
      this.#starting--;
    }
    this.#schedule();
  }

  async #spawn(): Promise<Executor> {
    try {
      const directory = await this.#folder.enter();
      if (this.#stopped) throw stopped();
      const process = this.#newProcess(this.#command, directory, this.#lowPriority);
      this.#processes.add(process);
      void process.ended.then(() => {
        this.#live--;
        this.#processes.delete(process);
        this.#schedule();
        this.#folder.leave();
      });
      return process;
    } catch (error) {
      this.#folder.leave();
      this.#live--;
      throw error;
    }
  }

  async #work(process: Executor, job: Job<unknown>): Promise<void> {
    job.process = process;
    const late = () => process.kill(new HostFailure("host-timeout", `The task ran longer than ${job.timeoutMs} ms.`));
    job.timer = new PausableTimer(late, job.timeoutMs);
    this.#running.add(job);
    try {
      const quick = job.attempt && (await this.#tryQuickly(process, job));
      job.resolve(job.read(quick ?? (await this.#ask(process, job))));
    } catch (error) {
      this.#failed(process, job, error);
    } finally {
      if (process.suspended) this.#suspended--;
      this.#running.delete(job);
      job.process = undefined;
      job.timer.pause();
    }
    if (process.command !== this.#command || this.#live > this.#size + this.#suspended + this.#spare) process.kill();
    if (!process.gone) this.#idle.add(process);
    this.#schedule();
  }

  async #ask(process: Executor, { program, request, maxPayload }: Job<unknown>): Promise<Frame> {
    const held = program && (await this.#provide(process, program));
    const began = performance.now();
    const answer = await process.ask(request(), maxPayload);
    if (held?.quickMs !== undefined) held.quickMs += computingMs(answer) ?? performance.now() - began;
    return answer;
  }

  /** The answer of a task that has a high limit, if it halts before optimising all code would have paid off. */
  async #tryQuickly(process: Executor, job: Job<unknown>): Promise<Frame | undefined> {
    const { attempt, program } = job;
    if (attempt === undefined || program === undefined) return undefined;
    const { shared } = program.ready;
    const held = process.programs[Kind.load].get(shared?.code.key ?? program.id);
    const steps = quickAttempt(shared?.code.first ?? program.ready.module, program.steps, held);
    if (steps === undefined) return undefined;
    const quick = { ...job, program: { ...program, steps: 0n } };
    if (steps === program.steps) return this.#ask(process, quick);
    const answer = await this.#ask(process, { ...quick, request: () => attempt.request(steps) });
    return attempt.counts(answer) ? answer : undefined;
  }

  /** Gives the process what it lacks of a program, or holds too slow a form of. Returns how it holds the code. */
  async #provide(process: Executor, { id, ready, form, steps }: Needed): Promise<Held> {
    const held = process.programs[form];
    if (form === Kind.lower) {
      if (held.has(id)) return {};
      await give(process, framePieces(form, [toBytes(id), ready.module]));
      keep(held, id, {}, KEPT_IMAGES);
      return {};
    }
    const { shared } = ready;
    const key = shared?.code.key ?? id;
    let code = held.get(key);
    if (code === undefined || (code.quickMs !== undefined && !staysQuick(steps, code.quickMs))) {
      const first = shared?.code.first ?? ready.module;
      const isQuick = code === undefined && startsQuickly(first, steps);
      const parts = shared?.code.exact ? [first, shared.code.exact] : [first];
      code = await compileIn(process, { type: shared ? "code" : "module", key, parts, isQuick });
    }
    if (shared) {
      const { data, pages } = shared;
      touch(
        held,
        id,
        held.get(id) ?? (await compileIn(process, { type: "data", key: id, codeKey: key, parts: [data], pages })),
      );
    }
    touch(held, key, code);
    return code;
  }

  #failed(process: Executor, job: Job<unknown>, error: unknown): void {
    if (error instanceof HostFailure && error.code === "host-broken") process.kill();
    if (error instanceof ProcessGone && !job.signal?.aborted && !this.#stopped) {
      job.deaths++;
      if (job.deaths < MAX_DEATHS) this.#queue.unshift(job);
      else
        job.reject(new HostFailure("host-killed", `The process that ran the task ${error.message}`, { cause: error }));
    } else job.reject(error);
  }
}

/** The keys under which processes hold a program, and its shared code. */
const keysOf = ({ id, ready: { shared } }: Needed): string[] => (shared ? [id, shared.code.key] : [id]);

/** CPU time, where an answer tells it: waiting for a core is no reason to compile again. */
const computingMs = ({ kind, payload }: Frame): number | undefined =>
  kind === Kind.result && payload.length >= RESULT_BYTES ? 1000 * cpuSecondsOf(payload) : undefined;

async function give(process: Executor, request: readonly Uint8Array[]): Promise<void> {
  const { kind, payload } = await process.ask(request, 0);
  if (kind === Kind.failure) throw failureOf(payload);
  if (kind !== Kind.ready) throw broken(`answered ${kind} to a program`);
}

async function compileIn(process: Executor, loadable: Loadable): Promise<Held> {
  const entries = process.programs[Kind.load];
  const bytes = loadable.parts.reduce((sum, { length }) => sum + length, 0);
  const evicted = evict(entries, loadable.key, bytes, loadable.type === "data" ? loadable.codeKey : undefined);
  await give(process, encodeLoad({ ...loadable, evicted }));
  const held = loadable.type !== "data" && loadable.isQuick ? { bytes, quickMs: 0 } : { bytes };
  entries.set(loadable.key, held);
  return held;
}

const priorityOf = ({ spare, urgent }: Pick<Job<unknown>, "spare" | "urgent">): number => (spare ? 2 : urgent ? 1 : 0);

/** The first of some regions that are not too large to hand over together; one at least. */
function fitting(regions: readonly Uint8Array[]): readonly Uint8Array[] {
  let bytes = 0;
  const beyond = regions.findIndex(({ length }, i) => {
    bytes += length;
    return i > 0 && bytes > MAX_TOGETHER_BYTES;
  });
  return beyond < 0 ? regions : regions.slice(0, beyond);
}

/** A pool of processes that run programs; see {@link Pool}. */
export function createPool(options: PoolOptions = {}): Pool {
  return new Pool(options);
}
