import type { Executor } from "./process.ts";

/** A process that would have to compile a program anew waits so many times as long. */
const PATIENCE = 6;

interface Waiting {
  readonly process: Executor;
  timer?: NodeJS.Timeout;
}

/** Processes that wait for work. The one that worked last goes first, so those that are not needed get to end. */
export class IdleProcesses {
  readonly #waiting: Waiting[] = [];
  readonly #idleMs: number | undefined;
  readonly #isNeeded: (program: string) => boolean;
  readonly #unref: boolean;

  /**
   * @param idleMs After which a process ends; never if undefined.
   * @param isNeeded Whether tasks of a program may still come.
   * @param unref Whether Node may exit while processes wait.
   */
  constructor(idleMs: number | undefined, isNeeded: (program: string) => boolean, unref = false) {
    this.#unref = unref;
    this.#idleMs = idleMs;
    this.#isNeeded = isNeeded;
  }

  add(process: Executor): void {
    const entry: Waiting = { process };
    this.#waiting.push(entry);
    if (this.#unref) process.keepAlive(false);
    if (this.#idleMs === undefined) return;
    let waited = 0;
    entry.timer = setInterval(() => {
      const holds = Object.values(process.programs).some((held) => [...held.keys()].some(this.#isNeeded));
      if (holds && ++waited < PATIENCE) return;
      clearInterval(entry.timer);
      this.#waiting.splice(this.#waiting.indexOf(entry), 1);
      if (this.#unref) process.keepAlive(true);
      process.kill();
    }, this.#idleMs).unref();
  }

  /** @param program A process that holds it goes first. */
  take(program?: string): Executor | undefined {
    const holds = ({ process }: Waiting): boolean =>
      program !== undefined && Object.values(process.programs).some((held) => held.has(program));
    // Without one the index is -1: the last.
    const [entry] = this.#waiting.splice(this.#waiting.findLastIndex(holds), 1);
    clearInterval(entry?.timer);
    if (this.#unref) entry?.process.keepAlive(true);
    return entry?.process;
  }

  endAll(): void {
    for (let process = this.take(); process !== undefined; process = this.take()) process.kill();
  }
}
