import { exceededLimit, splitLog } from "../../runtimes/container-result.ts";
import type { ProgramTraits } from "../../runtimes/runtime.ts";
import type { TaskResult } from "../track/outputs.ts";
import { hasFailed } from "../verify/compare.ts";

/**
 * A result with its standard error apart from its output, and with the limit that it exceeded. A deterministic program publishes
 * no log, because a replay gives it.
 */
export function withFailureDetails(result: TaskResult, { isDeterministic }: ProgramTraits): TaskResult {
  if (isDeterministic || !hasFailed(result)) return result;
  const { output, log } = splitLog(result);
  const reason = exceededLimit(result);
  return {
    ...result,
    output,
    log,
    ...(reason !== undefined && { reason }),
    text: () => new TextDecoder().decode(output),
  };
}
