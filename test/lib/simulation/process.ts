// One of our programs, run inside this process. Whatever it sets off carries it as its asynchronous context.
import { AsyncLocalStorage } from "node:async_hooks";
import { EventEmitter } from "node:events";
import { appendFileSync } from "node:fs";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import type { Command } from "../../../vm/src/pool/isolation.ts";
import type { Executor } from "../../../vm/src/pool/process.ts";
import type { Program } from "../process.ts";

/** Higher than any process id of Linux. */
const FIRST_PID = 2 ** 23;

const context = new AsyncLocalStorage<SimulatedProcess | undefined>();
const living = new Map<number, SimulatedProcess>();
let started = 0;

export interface ProcessOptions {
  /** The beginning of the names of its log files, and the folder in which they are. */
  readonly name: string;
  readonly folder: string;
  readonly cwd?: string | undefined;
  readonly env: NodeJS.ProcessEnv;
  readonly input?: string | undefined;
  /** Starts a sandbox process on its machine. */
  readonly spawn: (command: Command) => Executor;
}

/** The process whose code is running; undefined for the code of a test or benchmark. */
export const currentProcess = (): SimulatedProcess | undefined => context.getStore();
export const livingProcesses = (): ReadonlyMap<number, SimulatedProcess> => living;
export const isSimulatedPid = (pid: number): boolean => pid >= FIRST_PID;
/** Runs code that several processes share, so that it does not end with the first of them. */
export const outsideProcesses = <T>(work: () => T): T => context.run(undefined, work);

/** Binds a callback to the current process. A call waits while that is suspended, and is dropped once it has ended. */
export function inCurrentProcess<Given extends unknown[]>(
  callback: (...given: Given) => unknown,
): (...given: Given) => void {
  const owner = currentProcess();
  return (...given) => (owner === undefined ? callback(...given) : owner.schedule(() => callback(...given)));
}

/** Resolves when the current process may run, which is never if it has ended. */
export const whenScheduled = (): Promise<void> => new Promise((resolve) => inCurrentProcess(resolve)());

/**
 * It takes signals as a real process does. After SIGKILL it runs until it next waits for a timer, the network or a sandbox,
 * and never wakes: so none of its clean-up code runs.
 */
export class SimulatedProcess implements Program {
  readonly pid: number = FIRST_PID + started++;
  readonly options: ProcessOptions;
  /** Its listeners for signals, and for `exit`. */
  readonly events: EventEmitter = new EventEmitter();
  /** What the system closes when it ends: connections first, and files once nothing uses them any more. */
  readonly resources = { connections: new Set<() => void>(), files: new Set<() => void>() } as const;
  out = "";
  log = "";
  stdin: PassThrough | undefined;
  readonly #exit = Promise.withResolvers<number | string>();
  readonly ended: Promise<number | string> = this.#exit.promise;
  /** What has become due while it is suspended; undefined while it runs. */
  #postponed: (() => unknown)[] | undefined;

  /** @param main Resolves with the exit code. */
  constructor(main: () => Promise<number>, options: ProcessOptions) {
    this.options = options;
    living.set(this.pid, this);
    this.schedule(() =>
      main().then(
        (code) => this.exit(code),
        (error: unknown) => this.crash(error),
      ),
    );
  }

  get isAlive(): boolean {
    return living.has(this.pid);
  }

  schedule(callback: () => unknown): void {
    if (!this.isAlive) return;
    if (this.#postponed !== undefined) return void this.#postponed.push(callback);
    try {
      context.run(this, callback);
    } catch (error) {
      this.crash(error);
    }
  }

  /** Gives it a standard input that stays open. Call this right after its start. */
  openInput(): PassThrough {
    this.stdin = new PassThrough();
    return this.stdin;
  }

  print(stream: "out" | "log", text: string): void {
    if (!this.isAlive) return;
    this[stream] += text;
    appendFileSync(join(this.options.folder, `${this.options.name}.${stream}`), text);
  }

  async line(): Promise<string> {
    while (!this.out.includes("\n")) {
      if (!this.isAlive) throw new Error(`${this.options.name} has ended before it printed a line:\n${this.log}`);
      await sleep(0);
    }
    return this.out.slice(0, this.out.indexOf("\n"));
  }

  signal(name: NodeJS.Signals): void {
    if (name === "SIGSTOP") this.#postponed ??= [];
    else if (name === "SIGCONT") this.#resume();
    else if (this.events.listenerCount(name) > 0) this.schedule(() => this.events.emit(name, name));
    else this.#end(name);
  }

  end(name: NodeJS.Signals = "SIGTERM"): Promise<number | string> {
    this.signal(name);
    this.#resume();
    return this.ended;
  }

  exit(code: number): void {
    this.schedule(() => this.events.emit("exit", code));
    this.#end(code);
  }

  /** Ends it as an uncaught exception does. */
  crash(error: unknown): void {
    this.print("log", `Uncaught ${error instanceof Error ? error.stack : String(error)}\n`);
    this.#end(1);
  }

  #resume(): void {
    const due = this.#postponed ?? [];
    this.#postponed = undefined;
    for (const callback of due) this.schedule(callback);
  }

  #end(how: number | string): void {
    if (!living.delete(this.pid)) return;
    for (const close of this.resources.connections) close();
    outsideProcesses(() =>
      setTimeout(() => {
        for (const close of this.resources.files) close();
        this.#exit.resolve(how);
      }),
    );
  }
}
