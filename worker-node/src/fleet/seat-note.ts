import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { replace } from "../services/status/status-file.ts";
import { TaskTally } from "../services/status/task-tally.ts";
import { isLocked, type Lock, lockOperator } from "../store/lock.ts";

/** What a running seat lets other commands of its machine know. */
export interface SeatState {
  readonly hub: string;
  /** What it does, as a sentence. */
  readonly state: string;
  /** The same for translations: `computes`, `no-hub`, `wrong-code`, or the reason for which it stands still. */
  readonly code?: string | undefined;
  /** The most tasks that it ran at once in the last seconds, and how many it can run at a time. */
  readonly cores?: { readonly running: number; readonly limit: number } | undefined;
}

const FILE = "seat.json";
/** Tasks can be too short for a write after each. The worker's page reads the note more often than this, and so misses none. */
const SAVE_MS = 2_500;

/** Says in the state directory that this machine is a seat, for as long as the process lives. */
export class SeatNote {
  readonly #stateDir: string;
  readonly #lock: Lock | undefined;
  readonly #tally: TaskTally;
  #said: SeatState;
  #saving: NodeJS.Timeout | undefined;
  #mostRunning = 0;

  constructor(stateDir: string, hub: string) {
    this.#stateDir = stateDir;
    this.#tally = new TaskTally(stateDir);
    this.#said = { hub, state: "It is looking for its coordinator." };
    this.#lock = attempt(() => lockOperator(stateDir, "seat"));
    this.#save();
  }

  tell(state: string, code?: string): void {
    this.#said = { ...this.#said, state, code };
    this.#save();
  }

  uses(cores: NonNullable<SeatState["cores"]>): void {
    this.#said = { ...this.#said, cores };
    this.#mostRunning = Math.max(this.#mostRunning, cores.running);
    this.#saving ??= setTimeout(() => this.#save(), SAVE_MS).unref();
  }

  finishedTask(): void {
    this.#tally.add();
  }

  #save(): void {
    clearTimeout(this.#saving);
    this.#saving = undefined;
    if (this.#lock === undefined) return;
    const { cores } = this.#said;
    const shown = cores && { ...cores, running: this.#mostRunning };
    attempt(() => replace(this.#stateDir, FILE, JSON.stringify({ ...this.#said, cores: shown }), 0o600));
    attempt(() => this.#tally.save());
    this.#mostRunning = cores?.running ?? 0;
    if (cores !== undefined && shown?.running !== cores.running) this.uses(cores);
  }

  end(): void {
    this.#save();
    clearTimeout(this.#saving);
    if (this.#lock === undefined) return;
    attempt(() => rmSync(join(this.#stateDir, FILE), { force: true }));
    this.#lock.release();
  }
}

/** What the seat of a state directory does; undefined if none runs. */
export function readSeatNote(stateDir: string): SeatState | undefined {
  if (!isLocked(stateDir, "seat")) return undefined;
  return attempt(() => JSON.parse(readFileSync(join(stateDir, FILE), "utf8")) as SeatState);
}

/** A seat computes all the same where it cannot write, or where another one has noted itself. */
export function attempt<T>(act: () => T): T | undefined {
  try {
    return act();
  } catch {
    return undefined;
  }
}
