import { partsOf, type ResultParts } from "../../files/attachments.ts";
import type { FileSource } from "../../files/stored-file.ts";
import { failureReason } from "../../runtimes/container-result.ts";
import type { ProgramTraits } from "../../runtimes/runtime.ts";
import type { TaskResult } from "../track/outputs.ts";
import { hasFailed } from "../verify/comparison.ts";
import { withStoredFiles } from "./stored-results.ts";

type Bare = Omit<TaskResult, "batch" | "root" | "final">;

/**
 * A result with its stored files, and if it failed, with its standard error and the reason. A deterministic program publishes
 * no log, because a replay gives it.
 */
export function withDetails<Result extends Bare>(
  result: Result,
  traits: Pick<ProgramTraits, "diskBytes" | "isDeterministic">,
  source: FileSource,
): Result {
  if (traits.isDeterministic || !hasFailed(result)) return result;
  const parts = partsOf(result);
  return withStoredFiles(withParts(result, parts), parts.attachments, traits, source);
}

function withParts<Result extends Bare>(result: Result, parts: ResultParts): Result {
  const { kind, code, output, log, attachments } = parts;
  const text = (): string => new TextDecoder().decode(output);
  const own = { ...result, kind, code, output, text, ...(attachments.resumed && { resumed: true }) };
  if (!hasFailed(parts)) return { ...own, trap: undefined };
  const reason = failureReason(parts, log);
  return { ...own, log, ...(reason !== undefined && { reason }) };
}
