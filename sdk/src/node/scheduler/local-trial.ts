// A WebAssembly job's first tasks run on its user's machine, which finds a broken program and a result that follows the date.
import type { Client } from "../../client/client.ts";
import { ORDINARY_STEPS } from "../../protocol/speeds.ts";
import type { Measurement } from "../../requester/local/measure.ts";
import { runtimeOf } from "../../requester/local/runtime.ts";
import { SHORT_STEPS, THREAD_STEPS } from "../../requester/local/short-run.ts";
import type { MapOptions } from "../../requester/options.ts";
import { cutTaskCheck, withDateCheck } from "../../requester/plan/date-check.ts";
import { LOOKED_AT, lookAt } from "../../requester/plan/estimate.ts";
import { peekInputs, type TaskInputs } from "../../requester/plan/inputs.ts";
import { chooseSeed } from "../../requester/plan/job-seed.ts";
import { MEASURED_TASKS, Measuring } from "../../requester/plan/measuring.ts";
import type { LoadedProgram } from "../../requester/plan/program.ts";

/** If a task takes longer, the job's tasks save checkpoints from their start. */
const TRIAL_STEPS = 5n * ORDINARY_STEPS;
/** The date check of such a task runs beside the job, for at most this long. */
const DATE_CHECK_STEPS = 300n * ORDINARY_STEPS;

/**
 * @param inputs They are read to their end.
 * @returns Lower bounds, marked as `cut`, if a task is long. Undefined if this machine can run none.
 * @throws ConunError `PROGRAM_REFUSED`; the signal's reason.
 */
export async function runTrial(
  client: Client,
  program: LoadedProgram,
  inputs: TaskInputs,
  options: MapOptions,
): Promise<Measurement | undefined> {
  const seed = chooseSeed(undefined, options);
  const { first, all, sizes } = await peekInputs(inputs, MEASURED_TASKS, program.name, seed);
  const runtime = runtimeOf(client);
  // A slice that does not end is thrown away. Under a named step limit, the slice is the whole trial.
  const slice = options.limits?.steps === undefined ? THREAD_STEPS : SHORT_STEPS;
  const measuring = new Measuring(program, options, runtime, TRIAL_STEPS, slice);
  const checked = withDateCheck(measuring, program, options, runtime);
  try {
    await checked.first(first);
    await lookAt(all, LOOKED_AT, options.signal);
    const unfinished = await measuring.unfinished(sizes(), 0);
    if (unfinished === undefined) {
      const measured = await checked.largest(sizes());
      return measured && { seed, ...measured };
    }
    const cut = { runtime, task: unfinished.tasks[0], steps: DATE_CHECK_STEPS };
    return { seed, ...unfinished.soFar, checkLongTask: cutTaskCheck(measuring, program, options, cut) };
  } finally {
    checked.stop();
  }
}
