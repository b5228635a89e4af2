import { type ChildProcess, fork } from "node:child_process";
import { signalGroup } from "../../scripts/suites/process-group.ts";

/** A process keeps the sandbox's answers and some garbage of each seed, so it is replaced after this many. */
const SEEDS_A_PROCESS = 40;
/** Real time after which a seed is taken to hang. Its own limit is on the virtual clock, which a busy loop stops. */
const HANG_MINUTES = 10;

export interface Verdict {
  readonly isPassed: boolean;
  readonly text: string;
  /** Where a failed seed has left its trace. */
  readonly folder?: string | undefined;
}

/** Plays one seed after another in a child process, because a simulation takes over its process. */
export class SeedPlayer implements Disposable {
  readonly #env: NodeJS.ProcessEnv;
  #child: ChildProcess | undefined;
  #played = 0;
  readonly #end = (): void => {
    signalGroup(this.#child?.pid, "SIGKILL");
    this.#child = undefined;
  };

  /** @param variables Further environment variables of its processes. */
  constructor(variables: NodeJS.ProcessEnv = {}) {
    this.#env = { ...process.env, ...variables, UV_THREADPOOL_SIZE: "1" };
    process.once("exit", this.#end);
  }

  async play(seed: number): Promise<Verdict> {
    const options = { env: this.#env, detached: process.platform !== "win32" };
    const child = this.#child ?? fork(new URL("./seed-process.ts", import.meta.url), options);
    this.#child = child;
    const { promise, resolve } = Promise.withResolvers<Verdict>();
    const fail = (text: string): void => resolve({ isPassed: false, text });
    const timer = setTimeout(fail, HANG_MINUTES * 60_000, `it has not ended within ${HANG_MINUTES} minutes`);
    child.once("message", resolve).once("exit", (code, signal) => fail(`its process has ended with ${signal ?? code}`));
    child.send(seed);
    const verdict = await promise;
    clearTimeout(timer);
    child.removeAllListeners("exit");
    if (!verdict.isPassed || ++this.#played % SEEDS_A_PROCESS === 0) this.#end();
    return verdict;
  }

  [Symbol.dispose](): void {
    process.off("exit", this.#end);
    this.#end();
  }
}
