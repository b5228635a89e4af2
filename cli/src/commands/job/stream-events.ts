/** The lines of JSON that a command with `--stream` writes. */

import type { TaskResult } from "@conun/sdk";
import { threadHoursOf } from "@conun/sdk/internal";
import type { StreamResult } from "@conun/sdk/internal/node";
import { isLost } from "@conun/sdk/internal/node";
import type { Context } from "../../globals.ts";
import { wordsFor } from "../../lab/words.ts";
import { toJson } from "../../output/output.ts";
import type { ProgressBar } from "../../output/progress.ts";
import { outcome } from "./results/results.ts";
import { writtenFiles } from "./stream-files.ts";
import { base64Of, LOST_OUTPUT, outputFields } from "./stream-output.ts";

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

/**
 * @param saveIn The folder below which its files are saved.
 * @param stdout Takes the place of the result's standard output.
 */
export async function tellResult(
  context: Context,
  result: StreamResult,
  saveIn: string | undefined,
  stdout?: Uint8Array,
): Promise<void> {
  const output =
    stdout === undefined
      ? await outputFields(result, (event) => tell(context, event), context.signal)
      : { stdoutBase64: base64Of(stdout) };
  const written = await writtenFiles(context, result, saveIn).then(
    (files) => ({ files }),
    (error: unknown) => (isLost(error) ? LOST_OUTPUT : Promise.reject(error)),
  );
  await tell(context, { event: "result", ...resultFields(result.index, result), ...output, ...written });
}

export const progressEvents = (context: Context): ProgressBar => ({
  tell: (_, text) => void tell(context, { event: "progress", text }),
  end: () => undefined,
});
