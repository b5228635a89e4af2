import type { RunApart } from "../requester/verify/long-run.ts";

const PAGES_A_MIB = 16;
/** The step limit ends a task, however slow this machine is. */
const NEVER_MS = 2 ** 31 - 1;

/** Runs a task in a process of its own, as workers do. */
export const runInProcess: RunApart = async ({ program, region, limits, signal }) => {
  const { createPool } = await import("@conun/vm/pool");
  const memoryMiB = 2 * Math.ceil(limits.pages / PAGES_A_MIB) + Math.ceil(region.length / 2 ** 20);
  const pool = createPool({ size: 1, lowPriority: false, memoryMiB, taskTimeoutMs: NEVER_MS });
  try {
    pool.add(program);
    return await pool.run(program.id, region, limits, signal && { signal });
  } finally {
    await pool.stop();
  }
};
