/** Decides whether a lab's scheduler runs a command's job. */
import type { MapOptions } from "@conun/sdk";
import { directoryIfInvited } from "@conun/sdk/internal/pools";
import { DEFAULT_CONFIDENCE } from "@conun/sdk/internal/scheduler";
import { Names } from "@conun/sdk/internal/status";
import { honours, isSchedulable, runTrial, schedulerFor } from "@conun/sdk/internal/streams";
import type { Conun } from "@conun/sdk/node";
import type { Context } from "../../../globals.ts";
import type { AppendOptions } from "../append.ts";
import type { Lab } from "../last-lab.ts";
import { estimateOptions } from "../options.ts";
import { mayFail } from "../plan/may-fail.ts";
import { showPreparing } from "../plan/preparing.ts";
import { describeEmptiness, describeFailures, describeSameness, requireAble } from "../plan/warnings.ts";
import { withInputNumbers } from "../record/task-numbers.ts";
import type { JobOrder } from "../submit/post.ts";

export type Order = Pick<JobOrder, "indexes" | "inputs" | "program" | "reused"> & { readonly options: AppendOptions };

/** A command's options as the scheduler's job takes them. */
export function scheduledOptions({ options, reused }: Pick<Order, "options" | "reused">): MapOptions {
  const { tolerance, compareIgnore, allowFailures } = options;
  const trial = { trial: allowFailures !== true, trialMayFail: mayFail(options, reused) };
  return { ...estimateOptions(options), tolerance, compareIgnore, ...trial };
}

/** The confidence that a job's results are checked for, if any. */
export function confidenceIn({ names }: Pick<Lab, "names">, { check, confidence }: AppendOptions): number | undefined {
  return confidence ?? (names.directory?.trusted === true || check === 0 ? undefined : DEFAULT_CONFIDENCE);
}

/**
 * @returns The lab whose scheduler runs the job; undefined if the job goes to the market.
 * @throws If the trial of a WebAssembly program refuses the job.
 */
export async function labFor(context: Context, conun: Conun, order: Order): Promise<Lab | undefined> {
  const { program, options } = order;
  const { key } = options;
  if (context.dryRun) return undefined;
  const chosen = scheduledOptions(order);
  if (!honours(program.traits, chosen)) return undefined;
  // Without the directory, the job must not go to the market, where every member of a lab could read it.
  const names = new Names(await directoryIfInvited(conun.client, context.signal));
  const validator = schedulerFor(names.directory, program.traits, chosen);
  if (validator === undefined) return undefined;
  if (key !== undefined && options.append !== undefined) return undefined;
  // A key that an earlier job has on the market stays there.
  if (key !== undefined && conun.address !== undefined && (await conun.find(key, context))) return undefined;
  const measured = program.traits.isDeterministic ? await tryHere(context, conun, order, chosen) : undefined;
  return isSchedulable(program.traits, { ...chosen, measured })
    ? { conun, names, validator, program, measured }
    : undefined;
}

async function tryHere(
  { out, signal }: Context,
  { client }: Conun,
  { program, inputs, indexes }: Order,
  chosen: MapOptions,
): Promise<Lab["measured"]> {
  using shown = showPreparing(out, program);
  shown.measuring();
  const measured = await runTrial(client, program, inputs.read(), { ...chosen, signal });
  const numbered = withInputNumbers(measured, indexes);
  requireAble(numbered, !chosen.trialMayFail);
  for (const text of [describeFailures(numbered), describeEmptiness(measured), describeSameness(measured)]) {
    if (text !== undefined) out.note(`warning: ${text}`);
  }
  return measured;
}
