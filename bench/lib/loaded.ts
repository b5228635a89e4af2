// A program in sandbox processes on this machine.
import { conunPaths } from "@conun/sdk/node";
import type { ExecutedTask } from "@conun/vm/internal/pool";
import { createPool } from "@conun/vm/pool";

const LIMITS = { steps: 10n ** 12n, pages: 8192, outputBytes: 10 * 2 ** 20 };

export interface Loaded extends AsyncDisposable {
  /** Runs tasks one after another in one process. Throws if one of them fails. */
  run(regions: readonly Uint8Array[]): Promise<readonly ExecutedTask[]>;
}

/** Starts the processes and pins the program. As after `conun validate`, this machine keeps a script's pinned engine. */
export async function loadProgram(program: Uint8Array, processes: number, signal: AbortSignal): Promise<Loaded> {
  await using stack = new AsyncDisposableStack();
  const pool = stack.use(createPool({ size: processes, cache: conunPaths().pinnedCode }));
  await pool.start();
  const { programId } = await pool.load(program, { signal });
  const owned = stack.move();
  return {
    async run(regions) {
      const results = await pool.runMany(programId, regions, LIMITS, { signal });
      const failed = results.find(({ kind, code }) => kind !== "halted" || code !== 0);
      if (failed !== undefined) throw new Error(`a task ${failed.kind} with code ${failed.code}`);
      return results;
    },
    [Symbol.asyncDispose]: () => owned.disposeAsync(),
  };
}
