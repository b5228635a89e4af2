import { readFileSync } from "node:fs";
import { join } from "node:path";
import { z } from "zod";
import { replace } from "./status-file.ts";

const FILE = "tasks.json";
const savedSchema = z.object({ day: z.string(), today: z.int(), total: z.int() });

/** Tasks that a machine has finished, over all its runs. `today` is by its own clock. */
export interface TaskCounts {
  readonly today: number;
  readonly total: number;
}

const currentDay = (): string => new Date().toDateString();

export function readTaskCounts(stateDir: string): TaskCounts {
  try {
    const { day, today, total } = savedSchema.parse(JSON.parse(readFileSync(join(stateDir, FILE), "utf8")));
    return { today: day === currentDay() ? today : 0, total };
  } catch {
    return { today: 0, total: 0 };
  }
}

/** Counts finished tasks for the machine's page. */
export class TaskTally {
  readonly #stateDir: string;
  #unsaved = 0;

  constructor(stateDir: string) {
    this.#stateDir = stateDir;
  }

  add(): void {
    this.#unsaved++;
  }

  /** Adds the tasks since the last call to the file. */
  save(): void {
    if (this.#unsaved === 0) return;
    const { today, total } = readTaskCounts(this.#stateDir);
    const saved = { day: currentDay(), today: today + this.#unsaved, total: total + this.#unsaved };
    replace(this.#stateDir, FILE, JSON.stringify(saved), 0o600);
    this.#unsaved = 0;
  }
}
