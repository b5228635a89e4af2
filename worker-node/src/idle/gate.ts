import { useSuspender } from "@conun/vm/internal";
import type { Logger } from "pino";
import { WINDOWS_SUSPENDER } from "../windows/processes.ts";
import { anywayUntil } from "./anyway.ts";
import { type Pause, readPause } from "./pause.ts";
import type { Machine } from "./reading.ts";
import { type Hold, type HoldReason, hasSchedule, judgeMachine, judgeTimes, type RunRules } from "./rules.ts";

/** What runs tasks, and can stand still. */
export interface Runner {
  readonly pids: readonly number[];
  /** CPU time so far of its tasks that are not in `pids`. */
  readonly cpuSeconds?: number;
  pause(): void;
  resume(): void;
}

export interface GateOptions {
  readonly rules: RunRules;
  readonly stateDir: string;
  readonly runner: Runner;
  readonly log: Logger;
  /** Called when it opens or closes, or stays closed for another reason. */
  readonly onChange: () => void;
  /** What somebody else orders. */
  readonly ordered?: () => Hold | undefined;
  /** Opened when it is needed. */
  readonly machine: () => Machine;
}

/**
 * Milliseconds between two looks: somebody who comes back while tasks run waits no longer than this. Nobody waits for a
 * machine that is held.
 */
const LOOK_MS = { open: 200, held: 1000 } as const;
const UNSEEN =
  "This is normal after a logout. The worker keeps checking, and runs tasks as soon as it detects that the machine is idle.";

/** Whether tasks stand still, and for how long. */
export interface Standstill {
  /** Why; undefined while they run. */
  readonly hold: Hold | undefined;
  /** Milliseconds for which they have stood still now. */
  readonly standsMs: number;
  /** Milliseconds for which they stood still since the start, by reason. */
  readonly heldMs: ReadonlyMap<HoldReason, number>;
}

/** Decides all the time whether this machine may compute, and has tasks stand still while it may not. */
export class RunGate implements Standstill {
  readonly #options: GateOptions;
  #machine: Machine | undefined;
  #unseen: readonly string[] = [];
  #hold: Hold | undefined;
  /** When it closed, and when for the reason that holds now; by {@link performance.now}, which no set clock moves. */
  #closedAt = 0;
  #reasonAt = 0;
  readonly #heldMs = new Map<HoldReason, number>();
  #timer: NodeJS.Timeout | undefined;
  #stopped = false;

  constructor(options: GateOptions) {
    this.#options = options;
  }

  get hold(): Hold | undefined {
    return this.#hold;
  }

  get standsMs(): number {
    return this.#hold === undefined ? 0 : performance.now() - this.#closedAt;
  }

  get heldMs(): ReadonlyMap<HoldReason, number> {
    const hold = this.#hold;
    if (hold === undefined) return this.#heldMs;
    const now = (this.#heldMs.get(hold.reason) ?? 0) + performance.now() - this.#reasonAt;
    return new Map([...this.#heldMs, [hold.reason, now]]);
  }

  /** A clock in ms that stands still with the tasks: for whatever measures how long they take. */
  readonly workingMs = (): number => performance.now() - [...this.heldMs.values()].reduce((sum, ms) => sum + ms, 0);

  /** Looks for the first time, then again and again until `stop`. */
  async start(): Promise<void> {
    if (process.platform === "win32") useSuspender(WINDOWS_SUSPENDER);
    await this.#look();
    this.#again();
  }

  stop(): void {
    this.#stopped = true;
    clearTimeout(this.#timer);
    this.#machine?.close();
  }

  #again(): void {
    if (this.#stopped) return;
    const isWatched = this.#hold === undefined && this.#options.rules.mode === "auto";
    const ms = isWatched ? LOOK_MS.open : LOOK_MS.held;
    this.#timer = setTimeout(() => void this.#look().then(() => this.#again()), ms);
  }

  async #look(): Promise<void> {
    const next = await this.#judge();
    if (this.#stopped) return;
    const before = this.#hold;
    const changes = before?.reason !== next?.reason;
    if (changes) this.#change(before, next);
    this.#hold = next;
    if (changes) this.#options.onChange();
  }

  #change(before: Hold | undefined, next: Hold | undefined): void {
    const { log, runner } = this.#options;
    const now = performance.now();
    if (before === undefined) this.#closedAt = now;
    else this.#heldMs.set(before.reason, (this.#heldMs.get(before.reason) ?? 0) + now - this.#reasonAt);
    this.#reasonAt = now;
    if (next === undefined) {
      runner.resume();
      log.info("tasks resumed");
    } else {
      runner.pause();
      log.info({ reason: next.reason }, `tasks paused: ${next.text}`);
    }
  }

  async #judge(): Promise<Hold | undefined> {
    const { rules, machine, runner, stateDir } = this.#options;
    const now = Date.now();
    const pause = readPause(stateDir, now);
    if (pause !== undefined) return pausedHold(pause);
    const order = this.#options.ordered?.();
    if (order !== undefined) return order;
    if (hasSchedule(rules) && anywayUntil(stateDir, now) !== undefined) return undefined;
    const byTime = judgeTimes(rules, now);
    if (byTime !== undefined || rules.mode !== "auto") return byTime;
    this.#machine ??= machine();
    const reading = await this.#machine.read(runner.pids, runner.cpuSeconds);
    // A reading that was under way at the end may have connected anew.
    if (this.#stopped) this.#machine.close();
    else this.#tell(this.#machine.unseen ?? []);
    return judgeMachine(rules, reading, now) ?? this.#settling(now);
  }

  #tell(unseen: readonly string[]): void {
    const { log } = this.#options;
    for (const one of unseen) if (!this.#unseen.includes(one)) log.warn({ hint: UNSEEN }, `cannot detect ${one}`);
    for (const one of this.#unseen) if (!unseen.includes(one)) log.info(`can detect ${one} again`);
    this.#unseen = unseen;
  }

  /** A load or a heat that went down has to stay down for a while. */
  #settling(now: number): Hold | undefined {
    const hold = this.#hold;
    const settles = hold?.reason === "other-load" || hold?.reason === "hot";
    return settles && (hold.until ?? 0) > now ? hold : undefined;
  }
}

function pausedHold({ until }: Pause): Hold {
  return { reason: "paused", text: "Somebody paused it", todo: "conun-worker resume", until };
}
