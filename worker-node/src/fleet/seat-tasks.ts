import { describeError } from "@conun/sdk";
import type { ProgramId } from "@conun/vm";
import type { Pool } from "@conun/vm/internal/pool";
import { createPool, type PoolOptions } from "@conun/vm/pool";
import PQueue from "p-queue";
import type { Logger } from "pino";
import { pinnedCodeIn } from "../config/paths.ts";
import { RunGate } from "../idle/gate.ts";
import type { Machine } from "../idle/reading.ts";
import type { Hold } from "../idle/rules.ts";
import { type Execute, poolExecute } from "../runtime/execute.ts";
import type { Power } from "../sleep/power.ts";
import type { HubSays, SeatPolicy, SeatSays } from "./messages.ts";
import type { SeatNote } from "./seat-note.ts";
import { SeatSleep } from "./seat-sleep.ts";
import { unseenTodo } from "./unseen.ts";

type Asked = Extract<HubSays, { type: "task" }>;

/** What a seat knows of its own machine. */
export interface Surroundings {
  /** Where a pause is noted. */
  readonly stateDir: string;
  readonly log: Logger;
  readonly machine: () => Machine;
  /** Keeps the machine awake, and tells of a suspend. */
  readonly power?: Power;
  /** Hears whether it accepts tasks, and what holds it back. */
  readonly onState?: (text: string, code: string) => void;
  /** Hears how many tasks run, and of each finished one. */
  readonly progress?: Pick<SeatNote, "finishedTask" | "uses">;
  /** Makes what runs programs; processes of their own if left out. */
  readonly openPool?: (options: PoolOptions) => SeatPool;
}

/** What runs a seat's programs. */
export type SeatPool = Pick<
  Pool,
  "load" | "pause" | "pids" | "resume" | "run" | "runMany" | "start" | "stop" | "unload"
>;

interface Parts extends Surroundings {
  /** Its group in the hub's `fleet.toml`. A public node has none. */
  readonly group?: string;
  readonly say: (said: SeatSays, payload?: Uint8Array) => void;
}

/** Milliseconds for which tasks stand still before others get them. */
export const PATIENCE_MS = 5000;
const RESTS: Hold = {
  ...{ reason: "paused", text: "The fleet is paused" },
  ...{ todo: "On the coordinator: conun-worker resume", until: undefined },
};

const OUT: Hold = {
  ...{ reason: "wrong", text: "It computed a wrong result, and its coordinator gives it no tasks" },
  ...{ todo: "On the coordinator: conun-worker fleet", until: undefined },
};

/** What a seat does for its hub: holds programs, runs tasks, and stops when its user comes back. */
export class SeatTasks {
  readonly #parts: Parts;
  readonly #programs = new Map<string, { readonly bytes: Uint8Array; loaded?: Promise<ProgramId> | undefined }>();
  readonly #running = new Map<number, AbortController>();
  /** What is in hand beyond the cores waits, so that it is known how long a task takes. */
  readonly #queue = new PQueue({ concurrency: 1 });
  readonly #sleep: SeatSleep;
  #pool: SeatPool | undefined;
  #execute: Execute | undefined;
  #gate: RunGate | undefined;
  #patience: NodeJS.Timeout | undefined;
  #rests = false;
  #isOut = false;
  #changing: Promise<void> = Promise.resolve();

  constructor(parts: Parts) {
    this.#parts = parts;
    this.#sleep = new SeatSleep({
      power: parts.power ?? {},
      log: parts.log,
      isNeeded: () => this.#running.size > 0 && this.#gate?.hold === undefined,
      tell: () => this.#tell(),
      handBack: () => this.#handBack(),
    });
  }

  hear(said: HubSays, payload: Uint8Array): void {
    if (said.type === "policy") {
      this.#programs.clear();
      this.#changing = this.#changing.then(() => this.#apply(said.policy));
    } else if (said.type === "program") this.#programs.set(said.id, { bytes: payload });
    else if (said.type === "unload") this.#unload(said.id);
    else if (said.type === "task") void this.take(said, payload);
    else if (said.type === "rest") this.#rests = said.rests;
    else if (said.type === "out") this.#isOut = said.isOut;
    else this.#running.get(said.task)?.abort(new Error("not needed any more"));
  }

  async stop(): Promise<void> {
    await this.#changing;
    await Promise.all([this.#close(), this.#sleep.stop()]);
  }

  async #close(): Promise<void> {
    clearTimeout(this.#patience);
    this.#gate?.stop();
    for (const running of this.#running.values()) running.abort(new Error("the fleet node is stopping"));
    await this.#pool?.stop();
  }

  /** Starts anew under other rules; tasks in hand go back. */
  async #apply({ rules, cores, memoryMiB }: SeatPolicy): Promise<void> {
    const { log, machine, openPool = createPool, stateDir } = this.#parts;
    this.#handBack();
    await this.#close();
    const pool = openPool({ size: cores ?? 1, memoryMiB: memoryMiB + 64, cache: pinnedCodeIn(stateDir) });
    const ordered = () => (this.#isOut ? OUT : this.#rests ? RESTS : undefined);
    const gate = new RunGate({ rules, stateDir, runner: pool, log, machine, ordered, onChange: () => this.#tell() });
    [this.#pool, this.#gate, this.#execute] = [pool, gate, poolExecute(pool)];
    this.#queue.concurrency = cores ?? 1;
    await Promise.all([pool.start(), gate.start()]);
    this.#sleep.start();
    this.#tell();
    this.#tellCores();
  }

  #tellCores(): void {
    const limit = this.#queue.concurrency;
    this.#parts.progress?.uses({ running: Math.min(this.#running.size, limit), limit });
  }

  #tell(): void {
    const { group, onState, say } = this.#parts;
    const hold = this.#sleep.hold ?? this.#gate?.hold;
    const { reason = "", text = "", until } = hold ?? {};
    say({ type: "state", ...(hold && { hold: { reason, text, ...(until !== undefined && { until }) } }) });
    const todo = reason === "unknown" && group !== undefined ? ` ${unseenTodo(group)}` : "";
    onState?.(
      hold === undefined ? "It is accepting tasks." : `It is paused: ${text}.${todo}`,
      hold?.reason ?? "computes",
    );
    clearTimeout(this.#patience);
    if (hold !== undefined) this.#patience = setTimeout(() => this.#handBack(), PATIENCE_MS);
  }

  #handBack(): void {
    for (const [task, running] of this.#running) {
      this.#parts.say({ type: "back", task });
      running.abort(new Error("handed back"));
    }
  }

  /** A program's first task loads it, so that no more programs load at a time than there are cores. */
  async #load(id: string, program: Uint8Array): Promise<ProgramId> {
    await this.#changing;
    const pool = this.#pool as SeatPool;
    const { programId } = await pool.load(program);
    if (programId === id && this.#programs.has(id)) return programId;
    pool.unload(programId);
    throw new Error("the program was withdrawn, or has another id here: check that both sides run the same version");
  }

  #unload(id: string): void {
    this.#programs.delete(id);
    this.#pool?.unload(id as ProgramId);
  }

  /** Resolves when the task is no longer held. */
  take(asked: Asked, input: Uint8Array): Promise<void> {
    const running = new AbortController();
    this.#running.set(asked.task, running);
    this.#tellCores();
    return this.#queue.add(() => this.#run(asked, input, running));
  }

  async #run({ task, program, limits, seconds }: Asked, input: Uint8Array, running: AbortController): Promise<void> {
    const { say } = this.#parts;
    try {
      running.signal.throwIfAborted();
      const held = this.#programs.get(program);
      if (held !== undefined) held.loaded ??= this.#load(program, held.bytes);
      const programId = await held?.loaded?.catch((error: unknown) => {
        held.loaded = undefined; // The next task tries again.
        throw error;
      });
      if (programId === undefined || this.#execute === undefined) throw new Error("the program is not here");
      const began = this.#gate?.workingMs() ?? 0;
      const { steps, pages, outputBytes } = limits;
      const caps = { steps: BigInt(steps), pages: BigInt(pages), outputBytes: BigInt(outputBytes) };
      const asked = { jobId: "", programId, index: 0n, input, limits: caps, timeoutSeconds: seconds };
      const { kind, code, output, steps: taken } = await this.#execute(asked, running.signal);
      const spent = ((this.#gate?.workingMs() ?? 0) - began) / 1000;
      say({ type: "result", task, kind, code, steps: `${taken}`, seconds: Math.max(0, spent) }, output);
      this.#parts.progress?.finishedTask();
    } catch (error) {
      if (!running.signal.aborted) say({ type: "failure", task, message: describeError(error).message });
    } finally {
      this.#running.delete(task);
      this.#tellCores();
    }
  }
}
