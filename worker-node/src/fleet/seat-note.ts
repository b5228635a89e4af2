import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { replace } from "../services/status/status-file.ts";
import { isLocked, type Lock, lockOperator } from "../store/lock.ts";

/** What a running seat lets other commands of its machine know. */
export interface SeatState {
  readonly hub: string;
  /** What it does, as a sentence. */
  readonly state: string;
  /** The same for translations: `computes`, `no-hub`, `wrong-code`, or the reason for which it stands still. */
  readonly code?: string | undefined;
}

const FILE = "seat.json";

/** Says in the state directory that this machine is a seat, for as long as the process lives. */
export class SeatNote {
  readonly #stateDir: string;
  readonly #hub: string;
  readonly #lock: Lock | undefined;

  constructor(stateDir: string, hub: string) {
    this.#stateDir = stateDir;
    this.#hub = hub;
    this.#lock = attempt(() => lockOperator(stateDir, "seat"));
    this.tell("It is looking for its coordinator.");
  }

  tell(state: string, code?: string): void {
    if (this.#lock === undefined) return;
    const said: SeatState = { hub: this.#hub, state, code };
    attempt(() => replace(this.#stateDir, FILE, JSON.stringify(said), 0o600));
  }

  end(): void {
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
