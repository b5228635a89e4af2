import type { FileSource } from "../../files/stored-file.ts";
import { hasStoredOutput } from "../../files/stored-output.ts";
import { exceededLimit, splitLog } from "../../runtimes/container-result.ts";
import { missingNetwork } from "../../runtimes/missing-network.ts";
import type { ProgramTraits } from "../../runtimes/runtime.ts";
import type { TaskResult } from "../track/outputs.ts";
import { hasFailed } from "../verify/comparison.ts";
import { withStoredOutput } from "./stored-results.ts";

/**
 * A result with its stored files, or with its standard error and the limit that it exceeded. A deterministic program publishes
 * no log, because a replay gives it.
 */
export function withDetails(result: TaskResult, traits: ProgramTraits, source: FileSource): TaskResult {
  const isStored = !traits.isDeterministic && hasStoredOutput(result);
  return isStored ? withStoredOutput(result, traits, source) : withFailure(result, traits);
}

/** The same for a result that has no stored files. */
export function withFailure<Result extends Omit<TaskResult, "batch" | "root" | "final">>(
  result: Result,
  traits: ProgramTraits,
): Result {
  if (traits.isDeterministic || !hasFailed(result)) return result;
  const { output, log } = splitLog(result);
  const reason = exceededLimit(result) ?? missingNetwork(log);
  return {
    ...result,
    output,
    log,
    ...(reason !== undefined && { reason }),
    text: () => new TextDecoder().decode(output),
  };
}
