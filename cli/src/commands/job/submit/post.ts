import type { Job, JobOptions, LoadedProgram, PreparedJob, TaskInputs } from "@conun/sdk";
import type { Conun } from "@conun/sdk/node";
import type { Context } from "../../../globals.ts";
import type { Agreed } from "../plan/budget.ts";
import { showPreparing } from "../plan/preparing.ts";

/**
 * Stores and posts a job that was agreed on, and says what it waits for.
 *
 * @param submit Posts it, unless it has a key.
 */
export async function postAgreed(
  { out, signal }: Context,
  conun: Conun,
  { program, inputs }: { readonly program: LoadedProgram; readonly inputs: TaskInputs },
  { onPlanned, ...options }: JobOptions & Pick<Agreed, "onPlanned">,
  submit: (prepared: PreparedJob) => Promise<Job>,
): Promise<Job> {
  using shown = showPreparing(out, program);
  if (options.measured === undefined) shown.measuring();
  const onMeasured: JobOptions["onMeasured"] = (measured) => {
    options.onMeasured?.(measured);
    shown.storing();
  };
  const posting = { ...options, onMeasured, signal };
  if (options.key !== undefined) return await conun.map(program, inputs, posting);
  const prepared = await conun.prepare(program, inputs, { ...posting, checkpoints: options.checkpoints ?? {} });
  await onPlanned?.(prepared);
  shown.posting();
  return await submit(prepared);
}
