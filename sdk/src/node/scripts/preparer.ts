import { join } from "node:path";
import { HostFailure } from "@conun/vm";
import type { Preparer } from "@conun/vm/internal/pack";
import type { Following } from "../packages/progress.ts";
import { conunPaths } from "../paths.ts";

/** Engines and their snapshots: with numpy an engine has 90 MB, and a snapshot 20 to 100. */
const MOST_BYTES = 2 ** 30;
/** All that a preparation may have, and room to print it. */
const MEMORY_MIB = 4096;

/**
 * Makes snapshots in a process of their own, and keeps them on this machine. Where no such process starts, it makes
 * them in the calling thread.
 */
export function nodePreparer({ onNotice, signal }: Following = {}): Preparer {
  const { cache, pinnedCode } = conunPaths();
  return {
    async keep(key, make) {
      const { DiskCache } = await import("@conun/vm/internal/pool");
      return new DiskCache(join(cache, "snapshots"), "wasm", MOST_BYTES).keep(key, make);
    },
    async run(program, region, limits) {
      const { createPool } = await import("@conun/vm/pool");
      await using pool = createPool({ size: 1, lowPriority: false, memoryMiB: MEMORY_MIB, cache: pinnedCode });
      try {
        await pool.start();
      } catch (error) {
        if (!(error instanceof HostFailure)) throw error;
        return await (await import("@conun/vm/internal/pack")).runHere(program, region, limits);
      }
      const options = { ...(signal && { signal }), onLongPin: onNotice };
      const { programId } = await pool.load(program, options);
      return await pool.run(programId, region, limits, { ...options, brief: true });
    },
  };
}
