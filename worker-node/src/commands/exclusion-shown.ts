import { isDeepStrictEqual } from "node:util";
import { pairs } from "@conun/cli-kit/internal";
import type { NodeRecord } from "../fleet/public/node-record.ts";
import type { ResultSummary } from "../fleet/public/protocol.ts";
import { typed } from "../installation/commands.ts";

const resultText = ({ code, kind, outputSha256, steps }: ResultSummary): string =>
  `${kind === "halted" ? "exit code" : "trap"} ${code}, ${steps} steps, output SHA-256 ${outputSha256}`;

/** How the owner of an excluded node can verify the exclusion. Undefined if the coordinator gave no evidence. */
export function evidenceText({ answered, statement: { evidence }, terms }: NodeRecord): string | undefined {
  if (evidence === undefined) return undefined;
  const { job, right, task } = evidence;
  const network = terms.network.url ?? "NAME";
  const replay = typed(["conun", "job", "explain", job, `${task}`, "--replay", "--network", network]);
  const results = pairs([
    ["the coordinator's result", resultText(right)],
    ["this machine's answer", answered === undefined ? "it has no record of that task" : resultText(answered)],
  ]);
  const advice = isDeepStrictEqual(answered, right)
    ? "The two are the same, so this machine sent no wrong answer. Show both to the coordinator's operator."
    : `To see which is right, replay the task, if possible on another machine:\n  ${replay}`;
  return `${results}\n${advice}`;
}
