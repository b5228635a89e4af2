import type { Executor } from "./process.ts";

interface Waiting {
  readonly process: Executor;
  timer?: NodeJS.Timeout;
}

/** Processes that wait for work. The one that worked last goes first, so those that are not needed get to end. */
export class IdleProcesses {
  readonly #waiting: Waiting[] = [];
  readonly #idleMs: number | undefined;
  readonly #patience: (program: string) => number;
  readonly #unref: boolean;

  /**
   * @param idleMs After which a process ends; never if undefined.
   * @param patience How many times as long a process waits that holds this program.
   * @param unref Whether Node may exit while processes wait.
   */
  constructor(idleMs: number | undefined, patience: (program: string) => number, unref = false) {
    this.#unref = unref;
    this.#idleMs = idleMs;
    this.#patience = patience;
  }

  add(process: Executor): void {
    const entry: Waiting = { process };
    this.#waiting.push(entry);
    if (this.#unref) process.keepAlive(false);
    if (this.#idleMs === undefined) return;
    let waited = 0;
    entry.timer = setInterval(() => {
      const held = Object.values(process.programs).flatMap((entries) => [...entries.keys()]);
      if (++waited < Math.max(...held.map(this.#patience))) return;
      clearInterval(entry.timer);
      this.#waiting.splice(this.#waiting.indexOf(entry), 1);
      if (this.#unref) process.keepAlive(true);
      process.kill();
    }, this.#idleMs).unref();
  }

  /** @param keys A process that holds one of them goes first; an earlier key counts more. */
  take(keys: readonly string[] = []): Executor | undefined {
    const places = keys.map((key) =>
      this.#waiting.findLastIndex(({ process }) => Object.values(process.programs).some((held) => held.has(key))),
    );
    // Without one the index is -1: the last.
    const [entry] = this.#waiting.splice(places.find((place) => place >= 0) ?? -1, 1);
    clearInterval(entry?.timer);
    if (this.#unref) entry?.process.keepAlive(true);
    return entry?.process;
  }

  endAll(): void {
    for (let process = this.take(); process !== undefined; process = this.take()) process.kill();
  }
}
