/** `conun job run` in a lab with a scheduler. */
import { withHint } from "@conun/cli-kit/internal";
import { weiOfThreadMicros } from "@conun/sdk/internal";
import type { ScheduledResult } from "@conun/sdk/internal/streams";
import type { Context } from "../../../globals.ts";
import { LAB_WORDS } from "../../../lab/words.ts";
import { quotedEnd } from "../../../output/words.ts";
import type { WaitingOptions } from "../options.ts";
import type { Seed } from "../record/seed.ts";
import { outcome, tasksFailed } from "../results/results.ts";
import { awaitEnd, failureHint, guaranteeFor, type ResultSource } from "./source.ts";

/** @param show Prints the task's output. */
export async function runOne(
  context: Context,
  job: ResultSource,
  { seed, timeout }: WaitingOptions & { readonly seed: Seed },
  show: (context: Context, result: ScheduledResult) => Promise<void>,
): Promise<void> {
  const results: ScheduledResult[] = [];
  const onResult = async (arrived: ScheduledResult): Promise<void> => {
    await show(context, arrived);
    results.push(arrived);
  };
  const cause = await awaitEnd(context, job, { timeout }, { onResult });
  const [result] = results;
  if (result === undefined) throw cause;
  const { text: _text, stored: _stored, checkpoint: _checkpoint, micros, ...shown } = result;
  const spent = weiOfThreadMicros(micros);
  const ok = outcome(result) === "ok";
  if (result.log?.length) context.out.note(`task 0 failed; ${quotedEnd(result.log)}`);
  if (context.out.format === "json") {
    const ending = { guarantee: guaranteeFor(job), spent, final: true, windowEnd: null };
    context.out.result({ ok, jobId: job.id, seed, ...shown, ...ending }, "");
  } else context.out.note(`${LAB_WORDS.ending(outcome(result))}, used ${LAB_WORDS.amount(spent)}`);
  if (!ok) throw withHint(tasksFailed(result, 1, 1, { jobId: job.id }, true, LAB_WORDS), failureHint(job.id));
}
