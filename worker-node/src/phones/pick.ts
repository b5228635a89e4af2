import { WASM_PAGE_BYTES } from "@conun/vm/internal";
import type { Lent } from "./messages.ts";

/** What a phone can take. */
export interface Room {
  /** Seconds of a core that are enough for now; the first task may take longer. */
  readonly seconds: number;
  /** Seconds of a core after which the worker's own cores would have been faster. */
  readonly most: number;
  readonly memoryBytes: number;
  /** Jobs that did not fit this phone. */
  readonly unfit: ReadonlySet<string>;
}

/** Copies of a program's bytes that a browser holds while it runs: as it came, metered, compiled. */
const COPIES = 4;
/** Most tasks that are handed out at once, and most bytes of their inputs; one is, however large its input. */
const AT_ONCE = { tasks: 1000, inputBytes: 16 * 2 ** 20 } as const;
/** Tasks that may write more are not for phones. */
const MOST_OUTPUT = 32n * 2n ** 20n;

/** Seconds of a core that tasks are expected to take. */
export const secondsOf = (tasks: readonly Lent[]): number =>
  tasks.reduce((sum, { run }) => sum + (run.taskSeconds ?? 0), 0);

/** Tasks for a phone, from the end of the queue. */
export function pick(free: readonly Lent[], room: Room): readonly Lent[] {
  const picked: Lent[] = [];
  let [seconds, inputBytes] = [0, 0];
  for (const one of free.toReversed()) {
    if (!fits(one, room)) continue;
    seconds += one.run.taskSeconds ?? 0;
    inputBytes += one.task.input.length;
    const enough = seconds > room.seconds || inputBytes > AT_ONCE.inputBytes || picked.length === AT_ONCE.tasks;
    if (seconds > room.most || (enough && picked.length > 0)) break;
    picked.push(one);
  }
  return picked;
}

function fits({ run: { work }, task: { limits } }: Lent, { memoryBytes, unfit }: Room): boolean {
  const needed = Number(limits.pages) * WASM_PAGE_BYTES + COPIES * work.program.length;
  return needed <= memoryBytes && limits.outputBytes <= MOST_OUTPUT && !unfit.has(work.job.id);
}
