import type { TaskResult } from "@conun/sdk";
import { hasStoredOutput, UNDELIVERED } from "@conun/sdk/internal/node";
import { trapName } from "@conun/vm/internal";

const [MISSING, HALTED, TRAPPED] = [0, 1, 2];

export interface Outcome extends Pick<TaskResult, "index" | "kind" | "code" | "trap" | "steps"> {
  /** Bytes of its output. */
  readonly bytes: number;
}

/** What is written of a result, whoever has computed it. */
export type Computed = Pick<
  TaskResult,
  "index" | "kind" | "code" | "steps" | "output" | "stored" | "log" | "reason" | "doubt"
> &
  Partial<Pick<TaskResult, "trap">>;

/** How the tasks of a job ended, in 21 bytes for each. */
export class Outcomes {
  readonly #kinds: Uint8Array;
  readonly #codes: Uint32Array;
  readonly #steps: BigUint64Array;
  readonly #bytes: Float64Array;
  /** Tasks that have a result. */
  count = 0;
  /** Tasks that ended with a trap or with another exit code than 0. */
  failed = 0;

  constructor(tasks: number) {
    this.#kinds = new Uint8Array(tasks);
    this.#codes = new Uint32Array(tasks);
    this.#steps = new BigUint64Array(tasks);
    this.#bytes = new Float64Array(tasks);
  }

  set({ index, kind, code, steps, output, stored }: Computed): void {
    this.delete(index);
    this.#kinds[index] = kind === "halted" ? HALTED : TRAPPED;
    this.#codes[index] = code;
    this.#steps[index] = steps;
    this.#bytes[index] = stored?.size ?? output.length;
    this.count++;
    if (this.#hasFailed(index)) this.failed++;
  }

  delete(index: number): void {
    if (this.#kinds[index] !== MISSING) this.count--;
    if (this.#hasFailed(index)) this.failed--;
    this.#kinds[index] = MISSING;
  }

  get(index: number): Outcome | undefined {
    if ((this.#kinds[index] ?? MISSING) === MISSING) return undefined;
    const kind = this.#kinds[index] === HALTED ? "halted" : "trapped";
    const [code = 0, steps = 0n, bytes = 0] = [this.#codes[index], this.#steps[index], this.#bytes[index]];
    return { index, kind, code, trap: trapOf({ kind, code }), steps, bytes };
  }

  *failures(): Generator<Outcome> {
    for (const index of this.#kinds.keys()) if (this.#hasFailed(index)) yield this.get(index) as Outcome;
  }

  #hasFailed(index: number): boolean {
    return this.#kinds[index] === TRAPPED || (this.#kinds[index] === HALTED && this.#codes[index] !== 0);
  }
}

/** The name of the trap with which a task has ended, if any. */
export const trapOf = ({ kind, code }: Pick<TaskResult, "kind" | "code">): string | undefined =>
  hasStoredOutput({ kind, code }) ? UNDELIVERED : kind === "trapped" ? trapName(code) : undefined;
