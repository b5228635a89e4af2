import { exceededLimit, splitLog } from "../../runtimes/container-result.ts";
import type { TaskResult } from "../track/outputs.ts";
import { hasFailed } from "./compare.ts";

/** A container task's result with its standard error apart from its output, and with the limit that it exceeded. */
export function withFailureDetails(result: TaskResult): TaskResult {
  if (!hasFailed(result)) return result;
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
