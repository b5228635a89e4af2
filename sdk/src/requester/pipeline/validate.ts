/** What is refused before a pipeline uploads or pays anything. */
import { ConunError } from "../../errors/error.ts";
import { failure } from "../../errors/failure.ts";
import { checkPrivateOption } from "../../private/option.ts";
import type { MapOptions } from "../options.ts";
import { SEGMENT_SECONDS } from "../plan/lengths.ts";
import { FIELDS, parseField } from "../request/fields.ts";
import { requirePrepaid } from "../submit/pay.ts";
import { requireImagePrivacy } from "../submit/privacy.ts";
import { requireConfidence } from "../verify/confidence.ts";
import type { PipelineOptions, Requester } from "./options.ts";
import { checkGroup } from "./outputs.ts";
import { checkReads } from "./reads.ts";
import { type PipelineStep, type PlacedStep, postedJobOf, settingsOf, sourcesOf } from "./step.ts";

const invalid = (message: string, hint?: string): Error =>
  failure("ARGUMENT_INVALID", message, hint === undefined ? {} : { hint });

/** Checks how the steps fit together. It needs no network. @throws ConunError `ARGUMENT_INVALID` */
export function checkSteps(steps: readonly PipelineStep[], options: object): void {
  if (steps.length === 0) throw invalid("steps: a pipeline has at least one.");
  if (checkPrivateOption(options)) throw invalid("private: give it to each step, not to the pipeline.");
  if (Reflect.get(options, "pool") !== undefined) throw invalid("pool: give it to each step, not to the pipeline.");
  for (const [place, step] of steps.entries()) {
    try {
      checkStep(steps, step, sourcesOf(step, place));
    } catch (error) {
      throw inStep(place, error);
    }
  }
}

function checkStep(steps: readonly PipelineStep[], step: PipelineStep, sources: readonly number[]): void {
  if (Reflect.get(step, "budget") !== undefined) throw invalid("budget: give it to the pipeline, not to a step.");
  checkPrivateOption(step);
  const seed = step.seed ?? 0;
  if (parseField("seed", seed) === undefined) throw invalid(`seed: ${seed} is not ${FIELDS.seed.expected}.`);
  checkGroup(step.group ?? 1);
  checkReads(step.reads ?? "stdout");
  if (sources.length === 0 && step.reads !== undefined) {
    throw invalid("reads: this step reads the pipeline's inputs, not the outputs of another step.");
  }
  if (step.private !== undefined) return;
  const hint = "Set `private` for this step: true, with a pool, or false to publish them.";
  if (sources.some((source) => steps[source]?.private)) {
    throw invalid("The outputs of a private step would become the inputs of a public one.", hint);
  }
  if (sources.length === 0 && steps.some((other, place) => other.private && sourcesOf(other, place).length === 0)) {
    throw invalid("The inputs of a private step would also be the inputs of a public one.", hint);
  }
}

/** Plans each step that is not posted, without its inputs. @throws ConunError as `Conun.estimate`, `PREPAID_TOO_LOW`. */
export async function checkPlans(
  conun: Requester,
  placed: readonly PlacedStep[],
  options: Pick<PipelineOptions, "budget" | "prepaid" | "check" | "signal">,
): Promise<void> {
  const { budget, signal } = options;
  // The plan with the inputs repeats them.
  const onWarning = (): void => undefined;
  for (const [place, one] of placed.entries()) {
    if (postedJobOf(one) !== undefined) continue;
    const settings = settingsOf(one.step, options);
    try {
      requireImagePrivacy(one.program, settings);
      requireConfidence(settings.confidence, options.check?.share);
      await conun.estimate(one.program, [], {
        ...settings,
        checkpoints: insisted(settings),
        key: one.key,
        budget,
        signal,
        onWarning,
      });
      if (settings.prepaid) await requirePrepaid(conun.client, 1n, signal);
    } catch (error) {
      throw inStep(place, error);
    }
  }
}

/** Checkpoints with a length, so that they are refused where they cannot apply. */
function insisted({ checkpoints }: MapOptions): MapOptions["checkpoints"] {
  if (!checkpoints || (checkpoints.seconds ?? checkpoints.steps) !== undefined) return checkpoints;
  return { ...checkpoints, seconds: SEGMENT_SECONDS.usual };
}

export function inStep(place: number, error: unknown): unknown {
  if (!(error instanceof ConunError)) return error;
  const { code, hint, exitCode, cause, details } = error;
  return new ConunError({ code, message: `Step ${place + 1}: ${error.message}`, hint, exitCode, cause, details });
}
