import { type ProgramId, toBytes } from "../formats/bytes.ts";
import { HostFailure } from "../run/failure.ts";
import type { TaskLimits } from "../run/runner.ts";
import { headOf } from "../wasm/sections.ts";
import { broken, failureOf, MAX_MODULE_BYTES, readPinned } from "./answers.ts";
import type { CodeCache } from "./code-cache.ts";
import { decodeJson, encodeJson, encodeRun, framePieces, joinParts, KEPT_IMAGES, Kind, keep } from "./frames.ts";
import { growthOf } from "./pinned-code.ts";
import { type ExecutorProcess, ProcessGone } from "./process.ts";
import type { TraceAnswer, TraceRequest } from "./trace-frames.ts";

/** A task whose steps are gone through. */
export interface TracedTask {
  /** WebAssembly as its author built it. */
  readonly program: Uint8Array;
  readonly programId: ProgramId;
  /** Input region (`inputRegion`). */
  readonly region: Uint8Array;
  readonly limits: TaskLimits;
}

/** A turn that takes longer hangs: not even the largest program is lowered and compiled that slowly. */
const TURN_TIMEOUT_MS = 600_000;

/** Seconds for each MB of a program's code, which is lowered, hashed and decoded, and of its data, which is hashed. */
const FOR_A_MEGABYTE = { code: 0.25, data: 0.04 } as const;

/** Seconds that a process takes before it can tell anything of a valid program's traces, roughly. */
export function loweringSeconds(program: Uint8Array): number {
  const code = headOf(program).length;
  return (FOR_A_MEGABYTE.code * growthOf(program) * code + FOR_A_MEGABYTE.data * (program.length - code)) / 1e6;
}

/** One process that holds traces, and works on their questions in turn. Where it is lost, another begins them anew. */
export class Tracer {
  /** Questions that have no answer yet. */
  asked = 0;
  readonly #spawn: () => Promise<ExecutorProcess>;
  #process: ExecutorProcess | undefined;
  /** Numbers of the traces that the process holds. */
  readonly #held = new Set<number>();
  #last: Promise<unknown> = Promise.resolve();
  readonly #idleMs: number | undefined;
  readonly #cache: CodeCache | undefined;
  /** The programs of the turns that wait or run. */
  readonly #coming: ProgramId[] = [];
  #ending: NodeJS.Timeout | undefined;

  /**
   * @param spawn Gives a process that is ready.
   * @param idleMs After which it ends once it holds no trace; never if undefined.
   */
  constructor(spawn: () => Promise<ExecutorProcess>, idleMs: number | undefined, cache: CodeCache | undefined) {
    this.#cache = cache;
    this.#idleMs = idleMs;
    this.#spawn = spawn;
  }

  /** Whether it has lowered this program, or is about to. */
  knows(id: ProgramId): boolean {
    return this.#coming.includes(id) || (this.#process?.gone === false && this.#process.programs[Kind.lower].has(id));
  }

  /** Has a question worked on for one turn, after those that wait. @throws HostFailure, ProgramRefused. */
  turn(task: TracedTask, request: TraceRequest): Promise<TraceAnswer> {
    this.#coming.push(task.programId);
    const answer = this.#last.then(() => this.#work(task, request)).finally(() => this.#coming.shift());
    this.#last = answer.catch(() => undefined);
    return answer;
  }

  async #work(task: TracedTask, request: TraceRequest): Promise<TraceAnswer> {
    if (this.#process?.gone) {
      this.#process = undefined;
      this.#held.clear();
    }
    const needsNothing = request.ask === "rest" || request.ask === "close";
    if (needsNothing && !this.#held.has(request.trace)) return { given: [], replayed: 0, snapshotBytes: 0 };
    clearTimeout(this.#ending);
    const process = this.#process ?? (await this.#spawn());
    this.#process = process;
    const late = () => process.kill(new HostFailure("host-timeout", "The process that replayed the task hung."));
    const timer = setTimeout(late, TURN_TIMEOUT_MS);
    try {
      return await this.#ask(process, task, request);
    } catch (error) {
      if (!(error instanceof ProcessGone)) throw error;
      throw new HostFailure("host-killed", `The process that replayed the task ${error.message}`, { cause: error });
    } finally {
      clearTimeout(timer);
      if (this.#held.size === 0 && this.#idleMs !== undefined) {
        this.#ending = setTimeout(() => process.kill(), this.#idleMs).unref();
      }
    }
  }

  async #ask(process: ExecutorProcess, task: TracedTask, request: TraceRequest): Promise<TraceAnswer> {
    const isNew = !this.#held.has(request.trace);
    if (isNew) await provide(process, task, this.#cache);
    const region = joinParts([encodeJson(request), ...(isNew ? [task.region] : [])]);
    const frame = encodeRun(Kind.trace, { programId: toBytes(task.programId), limits: task.limits, region });
    const { kind, payload } = await process.ask(frame, 0);
    if (kind === Kind.failure) throw failureOf(payload);
    const answer = kind === Kind.traced ? decodeJson<TraceAnswer>(payload) : undefined;
    if (answer === undefined) throw broken("said nothing about a trace");
    if (request.ask === "close") this.#held.delete(request.trace);
    else this.#held.add(request.trace);
    return answer;
  }
}

/** Has the process pin and lower a program, unless it holds it. */
async function provide(
  process: ExecutorProcess,
  { program, programId }: TracedTask,
  cache: CodeCache | undefined,
): Promise<void> {
  const held = process.programs[Kind.lower];
  if (held.has(programId)) return;
  const { id, module } =
    (await cache?.pinWith(program)) ??
    readPinned(await process.ask(framePieces(Kind.pin, [program]), MAX_MODULE_BYTES));
  if (id !== programId) throw new TypeError(`The program is ${id}, not ${programId}.`);
  const { kind, payload } = await process.ask(framePieces(Kind.lower, [toBytes(id), module]), 0);
  if (kind === Kind.failure) throw failureOf(payload);
  keep(held, programId, {}, KEPT_IMAGES);
}
