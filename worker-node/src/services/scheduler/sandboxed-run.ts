// What differs for a scheduled task whose program is WebAssembly.
import type { Executable, Executed } from "@conun/sdk/internal";
import { ownWords } from "@conun/sdk/internal/scheduler";
import { HostFailure, TrapReason } from "@conun/vm";

/** The step limit of a task that has only a time limit. */
export const UNLIMITED_STEPS: number = Number.MAX_SAFE_INTEGER;

const NOTHING = new Uint8Array(0);

export const isTimeout = (error: unknown): boolean => error instanceof HostFailure && error.code === "host-timeout";

/**
 * The same program, with a result for a task that meets its time limit, and with its log written as a container's is.
 *
 * @param onFailure Gets the log of a task that has failed.
 */
export function sandboxed(
  executable: Executable,
  program: Uint8Array,
  onFailure: (log: Uint8Array) => void,
): Executable {
  const run: Executable["run"] = async (execution) => {
    const began = performance.now();
    const hasStepLimit = execution.limits.steps !== BigInt(UNLIMITED_STEPS);
    const result = await executable.run(execution).catch((error: unknown): Executed => {
      if (!isTimeout(error)) throw error;
      const remedy = hasStepLimit ? "Raise it with --seconds." : "Retry it with a --budget that buys more time.";
      const log = Buffer.from(`The task exceeded its time limit. ${remedy}\n`);
      return { kind: "trapped", code: TrapReason.outOfSteps, output: NOTHING, steps: 0n, log };
    });
    const seconds = (performance.now() - began) / 1000;
    const hasFailed = result.kind !== "halted" || result.code !== 0;
    const log = hasFailed ? await ownWords(result.log, program) : result.log;
    if (log.length > 0) execution.onLog?.(log);
    if (hasFailed) onFailure(log);
    // A trap counts as the whole step limit.
    return { ...result, seconds, steps: result.kind === "trapped" && !hasStepLimit ? 0n : result.steps };
  };
  return { ...executable, run };
}
