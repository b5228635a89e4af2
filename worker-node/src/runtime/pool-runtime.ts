import type { Executable, LoadOptions } from "@conun/sdk/internal";
import { type Runtime, WASM_TRAITS } from "@conun/sdk/runtimes";
import type { ProgramId } from "@conun/vm";
import { isResumable } from "@conun/vm/internal";
import type { Pool } from "@conun/vm/internal/pool";
import { poolRun } from "./execute.ts";

/** What {@link PoolRuntime} needs of a pool of sandboxed processes. */
export type ProgramPool = Pick<Pool, "has" | "load" | "run" | "runMany" | "unload">;

/** Options of a load that only WebAssembly programs use. */
export interface WorkerLoadOptions extends LoadOptions {
  readonly onLongPin?: (words: string) => void;
}

/** Runs WebAssembly programs in the worker's sandboxed processes. */
export class PoolRuntime implements Runtime {
  readonly #pool: ProgramPool;
  readonly #run: ReturnType<typeof poolRun>;
  readonly #timeoutMs: number;
  /** The holds on each program. Jobs, checks and disputes share the pool's one copy. */
  readonly #holds = new Map<string, Set<Disposable>>();
  /** The ids that this worker has computed, by the programs that are still in memory. */
  readonly #ids = new WeakMap<Uint8Array, ProgramId>();

  /** @param timeoutMs For loading one program. */
  constructor(pool: ProgramPool, timeoutMs: number) {
    this.#pool = pool;
    this.#run = poolRun(pool);
    this.#timeoutMs = timeoutMs;
  }

  /** It comes last among the runtimes, and its validator explains what is wrong with any other bytes. */
  accepts(): boolean {
    return true;
  }

  async load(program: Uint8Array, { signal, onLongPin }: WorkerLoadOptions): Promise<Executable> {
    const known = this.#ids.get(program);
    const options = { ...(signal && { signal }), timeoutMs: this.#timeoutMs, onLongPin };
    const id =
      known !== undefined && this.#pool.has(known) ? known : (await this.#pool.load(program, options)).programId;
    this.#ids.set(program, id);
    const triesQuickly = !isResumable(program);
    const run: Executable["run"] = (execution) => this.#run(id, { ...execution, triesQuickly });
    return { id, traits: WASM_TRAITS, run, ...this.hold(id) };
  }

  /** Keeps a program from being unloaded. Take the hold before loading it; disposing of the last hold unloads it. */
  hold(program: string): Disposable {
    const holds = this.#holds.get(program) ?? new Set();
    const hold: Disposable = {
      [Symbol.dispose]: () => {
        if (!holds.delete(hold) || holds.size > 0) return;
        this.#holds.delete(program);
        this.#pool.unload(program as ProgramId);
      },
    };
    this.#holds.set(program, holds.add(hold));
    return hold;
  }
}
