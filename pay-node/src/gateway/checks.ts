import type { Address, CheckOptions, LoadedProgram } from "@conun/sdk";
import { createPool } from "@conun/vm/pool";
import { payNodeError } from "../errors.ts";

/** Has a gateway's results checked as those of any job, but in a process of its own: strangers wrote the programs. */
export class Checks {
  readonly #pool = createPool({ size: 1, lowPriority: false, idleMs: 60_000 });
  /** How many jobs have each program of the pool. */
  readonly #users = new Map<string, number>();
  /** Who has lied in one job is believed in no other. */
  readonly #liars = new Set<Address>();
  readonly #share: number | undefined;
  readonly #onError: (error: unknown) => void;

  constructor(share: number | undefined, onError: (error: unknown) => void) {
    this.#share = share;
    this.#onError = onError;
  }

  /** The checks of one job; dispose of them when it is over. */
  of(program: LoadedProgram): CheckOptions & Disposable {
    const { id } = program;
    this.#users.set(id, (this.#users.get(id) ?? 0) + 1);
    if (this.#users.get(id) === 1) this.#pool.add(program.pinned);
    return {
      share: this.#share,
      liars: [...this.#liars],
      run: ({ spec: { limits } }, { region }, { signal } = {}) => {
        const space = { pages: Number(limits.pages), outputBytes: Number(limits.outputBytes) };
        return this.#pool.run(id, region, { steps: limits.steps, ...space }, signal && { signal });
      },
      onWrong: (results) => {
        for (const { owner, jobId, batch } of results) {
          this.#liars.add(owner);
          this.#onError(
            payNodeError("GATEWAY_RESULT_WRONG", `${owner} returned a wrong result in batch ${batch} of job ${jobId}.`),
          );
        }
      },
      [Symbol.dispose]: () => {
        const users = (this.#users.get(id) ?? 1) - 1;
        if (users > 0) return void this.#users.set(id, users);
        this.#users.delete(id);
        this.#pool.unload(id);
      },
    };
  }

  stop(): Promise<void> {
    return this.#pool.stop();
  }
}
