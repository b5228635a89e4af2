import { setBounded } from "@conun/sdk/internal";
import type { TaskLimits, TaskResult } from "@conun/vm";
import { computerWords as t } from "../text/computer.ts";
import type { Answer, Failure, Question } from "./messages.ts";

/** This browser could not finish a task: no result, neither right nor wrong. */
export class ComputerError extends Error {
  override readonly name = "ComputerError";
  readonly code: Failure;
  readonly hint: string;

  constructor(code: Failure, { hint, cause }: { readonly hint?: string; readonly cause?: unknown } = {}) {
    super(t[code], { cause });
    this.code = code;
    this.hint = hint ?? (code === "PROGRAM_REFUSED" ? "" : t[`${code}_HINT`]);
  }
}

export interface Computed extends TaskResult {
  /** How long it ran. */
  readonly seconds: number;
}

/** So many programs stay loaded, the last ones; their bytes are kept for when there is a new worker. */
const KEPT = 4;

/**
 * The machine in this browser: tasks give the same output, steps and hash as on every other computer. They run beside the
 * page, one after another, in a worker that is started when it is needed and ended when a task is given up.
 *
 * @example
 * const computer = new Computer();
 * const id = await computer.load(program);
 * const { kind, code, output, steps } = await computer.run(id, inputRegion({ stdin }), limits, signal);
 * computer.close();
 */
export class Computer {
  readonly #programs = new Map<string, Uint8Array>();
  #worker: Worker | undefined;
  /** What the worker has compiled. */
  readonly #loaded = new Set<string>();
  #last: Promise<unknown> = Promise.resolve();
  readonly #closed = new AbortController();

  /**
   * Pins and compiles a program, given as its author wrote it; returns its id.
   *
   * @throws ComputerError `PROGRAM_REFUSED` if the machine does not run such programs.
   */
  load(program: Uint8Array, signal?: AbortSignal): Promise<string> {
    return this.#next(signal, async (over) => {
      const id = await this.#load(program, over);
      setBounded(this.#programs, id, program, KEPT);
      return id;
    });
  }

  /** Whether a program can be run without being loaded again. */
  has(programId: string): boolean {
    return this.#programs.has(programId);
  }

  /**
   * Runs one task from its start to its end.
   *
   * @param region Its input (`inputRegion` of the machine).
   * @param signal Ends the task, however long it would run.
   * @throws ComputerError if this browser cannot finish it, and the signal's reason.
   */
  run(programId: string, region: Uint8Array, limits: TaskLimits, signal?: AbortSignal): Promise<Computed> {
    return this.#next(signal, async (over) => {
      const program = this.#programs.get(programId);
      if (program === undefined) throw new Error(`The program ${programId} is not loaded.`);
      if (!this.#loaded.has(programId)) await this.#load(program, over);
      const answer = await this.#ask({ ask: "run", programId, region, limits }, over);
      if (answer.told !== "result") throw new ComputerError("COMPUTER_BROKEN");
      return { ...answer.result, seconds: answer.seconds };
    });
  }

  /** Ends whatever runs. */
  close(): void {
    this.#closed.abort();
    this.#programs.clear();
    this.#end();
  }

  async #load(program: Uint8Array, over: AbortSignal): Promise<string> {
    if (this.#loaded.size === KEPT) this.#end();
    const answer = await this.#ask({ ask: "load", program }, over);
    if (answer.told === "failed") throw errorOf(answer);
    if (answer.told !== "loaded") throw new ComputerError("COMPUTER_BROKEN");
    this.#loaded.add(answer.programId);
    return answer.programId;
  }

  /** Waits for what was asked before. */
  #next<T>(signal: AbortSignal | undefined, work: (over: AbortSignal) => Promise<T>): Promise<T> {
    const over = signal === undefined ? this.#closed.signal : AbortSignal.any([signal, this.#closed.signal]);
    const turn = this.#last.then(() => {
      over.throwIfAborted();
      return work(over);
    });
    this.#last = turn.catch(() => undefined);
    return turn;
  }

  #end(): void {
    this.#worker?.terminate();
    this.#worker = undefined;
    this.#loaded.clear();
  }

  /** One question and its answer. Without one the worker ends as well: it may be busy for hours, or be out of memory. */
  async #ask(question: Question, over: AbortSignal): Promise<Answer> {
    this.#worker ??= new Worker(new URL("./worker.ts", import.meta.url), { type: "module", name: "CONUN" });
    const worker = this.#worker;
    const { promise, resolve, reject } = Promise.withResolvers<Answer>();
    const heard = new AbortController();
    const { signal } = heard;
    const broke = (event: Event): void => reject(new ComputerError("COMPUTER_BROKEN", { cause: event }));
    worker.addEventListener("message", ({ data }: MessageEvent<Answer>) => resolve(data), { signal });
    worker.addEventListener("messageerror", broke, { signal });
    worker.addEventListener("error", broke, { signal });
    over.addEventListener("abort", () => reject(over.reason), { signal });
    try {
      worker.postMessage(question);
      const answer = await promise;
      if (answer.told === "failed" && answer.code !== "PROGRAM_REFUSED") throw errorOf(answer);
      return answer;
    } catch (error) {
      this.#end();
      throw error;
    } finally {
      heard.abort();
    }
  }
}

function errorOf({ code, message, hint }: Extract<Answer, { told: "failed" }>): ComputerError {
  const cause = new Error(message);
  return new ComputerError(code, code === "PROGRAM_REFUSED" ? { hint: `${message} ${hint}`, cause } : { cause });
}
