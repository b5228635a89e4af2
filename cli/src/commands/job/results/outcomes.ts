import type { TaskResult } from "@conun/sdk";
import { trapName } from "@conun/vm";

/** Tasks whose outcomes are kept together. */
const PAGE = 65_536;
const HALTED = 1;
const TRAPPED = 2;

interface Page {
  /** 0: no result. */
  readonly kinds: Uint8Array;
  readonly codes: Uint32Array;
  readonly steps: BigUint64Array;
  readonly bytes: Uint32Array;
}

export interface Outcome extends Pick<TaskResult, "index" | "kind" | "code" | "trap" | "steps"> {
  /** Bytes of its output. */
  readonly bytes: number;
}

/** What is written of a result, whoever has computed it. */
export type Computed = Pick<TaskResult, "index" | "kind" | "code" | "steps" | "output">;

/** How the tasks of a job ended, in 17 bytes for each, whatever their number. */
export class Outcomes {
  readonly #pages = new Map<number, Page>();
  #count = 0;
  #failed = 0;

  /** Tasks that have a result. */
  get count(): number {
    return this.#count;
  }

  /** Tasks that ended with a trap or with another exit code than 0. */
  get failed(): number {
    return this.#failed;
  }

  set({ index, kind, code, steps, output }: Computed): void {
    const before = this.get(index);
    if (before === undefined) this.#count++;
    else if (isFailure(before)) this.#failed--;
    if (isFailure({ kind, code })) this.#failed++;
    const [page, at] = this.#placeOf(index);
    page.kinds[at] = kind === "halted" ? HALTED : TRAPPED;
    page.codes[at] = code;
    page.steps[at] = steps;
    page.bytes[at] = output.length;
  }

  get(index: number): Outcome | undefined {
    const page = this.#pages.get(Math.floor(index / PAGE));
    const at = index % PAGE;
    if (page === undefined || page.kinds[at] === 0) return undefined;
    const kind = page.kinds[at] === HALTED ? "halted" : "trapped";
    const [code = 0, steps = 0n, bytes = 0] = [page.codes[at], page.steps[at], page.bytes[at]];
    return { index, kind, code, trap: trapOf({ kind, code }), steps, bytes };
  }

  *failures(): Generator<Outcome> {
    for (const number of [...this.#pages.keys()].sort((a, b) => a - b)) {
      for (let at = 0; at < PAGE; at++) {
        const outcome = this.get(number * PAGE + at);
        if (outcome !== undefined && isFailure(outcome)) yield outcome;
      }
    }
  }

  #placeOf(index: number): [Page, number] {
    const number = Math.floor(index / PAGE);
    let page = this.#pages.get(number);
    if (page === undefined) {
      const [kinds, codes] = [new Uint8Array(PAGE), new Uint32Array(PAGE)];
      page = { kinds, codes, steps: new BigUint64Array(PAGE), bytes: new Uint32Array(PAGE) };
      this.#pages.set(number, page);
    }
    return [page, index % PAGE];
  }
}

function isFailure({ kind, code }: Pick<TaskResult, "kind" | "code">): boolean {
  return kind === "trapped" || code !== 0;
}

/** The name of the trap with which a task has ended, if any. */
export const trapOf = ({ kind, code }: Pick<TaskResult, "kind" | "code">): string | undefined =>
  kind === "trapped" ? trapName(code) : undefined;
