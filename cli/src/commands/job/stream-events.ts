/** The lines of JSON that a command with `--stream` writes. */

import type { JobId, TaskResult } from "@conun/sdk";
import { threadHoursOf } from "@conun/sdk/internal";
import type { StreamResult } from "@conun/sdk/node";
import { printableName } from "@conun/vm/internal";
import { splitOutput } from "@conun/vm/pack";
import type { Context } from "../../globals.ts";
import { wordsFor } from "../../lab/words.ts";
import { COMMAND } from "../../name.ts";
import { toJson } from "../../output/output.ts";
import type { ProgressBar } from "../../output/progress.ts";
import { getCommandText } from "./job-id.ts";
import { outcome } from "./results/results.ts";
import { outputFields } from "./stream-output.ts";

/** Warns once of a result with files: events carry only what a task printed. */
export function fileWarning({ out }: Context): (result: Pick<TaskResult, "output" | "stored">, jobId?: JobId) => void {
  let hasWarned = false;
  return ({ output, stored }, jobId) => {
    const [name] = hasWarned ? [] : (stored ?? splitOutput(output)).files.keys();
    if (name === undefined) return;
    hasWarned = true;
    // A local trial comes before the job has an id.
    const get = jobId === undefined ? `\`${COMMAND} job get\` and the job's id` : getCommandText(jobId, undefined);
    const advice = `return or print the data instead, or download the files with ${get}`;
    out.note(
      `warning: a task wrote the file "${printableName(name)}", but files are not delivered with the results; ${advice}`,
    );
  };
}

export function resultFields(
  index: number,
  result: Pick<TaskResult, "kind" | "code" | "trap" | "steps" | "log" | "reason">,
) {
  const log = result.log?.length ? new TextDecoder().decode(result.log) : result.reason;
  return { index, outcome: outcome(result), steps: result.steps, log };
}

/** That nobody reads any more is heard by `watchReader`. */
export const tell = ({ out }: Context, event: Readonly<Record<string, unknown>>): Promise<void> =>
  out.raw(Buffer.from(`${toJson(event)}\n`)).catch(() => undefined);

/** The field of a `done` event by which its reader knows to speak of a lab. @param spent Wei. */
export const usageFields = (context: Context, spent: bigint): { readonly threadHours?: number } =>
  wordsFor(context).isLab ? { threadHours: threadHoursOf(spent) } : {};

export async function tellResult(context: Context, result: StreamResult): Promise<void> {
  const output = await outputFields(result, (event) => tell(context, event), context.signal);
  await tell(context, { event: "result", ...resultFields(result.index, result), ...output });
}

export const progressEvents = (context: Context): ProgressBar => ({
  tell: (_, text) => void tell(context, { event: "progress", text }),
  end: () => undefined,
});
