/** The limits and prices of the tasks that a stream sends straight to workers, and of the jobs that seal them. */
import { CHANNEL_LIMITS, encodeSeal } from "../../mailbox/channel-protocol.ts";
import { max, min, sum } from "../../protocol/amounts.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { ORDINARY_STEPS } from "../../protocol/speeds.ts";
import { sameSettings } from "../children/same.ts";
import type { MapOptions } from "../options.ts";
import { stepCeiling } from "../plan/plan.ts";
import type { Seal } from "./schedule.ts";
import type { StreamParts } from "./types.ts";

/** A longer WebAssembly task is measured as in any job, because it may need checkpoints. */
const DIRECT_STEPS = 10n * ORDINARY_STEPS;

interface TaskTerms {
  readonly steps: bigint;
  readonly taskFee: bigint;
  /** Wei that one task reserves. */
  readonly reserve: bigint;
}

export interface StreamTerms {
  readonly settings: MapOptions;
  readonly isDeterministic: boolean;
  /** Those under which workers run a task. */
  readonly full: TaskTerms;
  /** Those that cover all that a task can use before it is sealed. */
  readonly short: TaskTerms;
}

/** Planning would otherwise run the tasks on this machine. */
function asMeasured(steps: readonly bigint[]): MapOptions {
  const maxSteps = steps.reduce(max, 1n);
  const meanSteps = max(1n, sum(steps) / BigInt(steps.length));
  const seconds = Number(meanSteps) / Number(ORDINARY_STEPS);
  return { measured: { tasks: steps.length, maxSteps, meanSteps, seconds, cut: false } };
}

export async function termsOf({ conun, program, options }: StreamParts, first: JobSpec): Promise<StreamTerms> {
  const { isDeterministic, stepsPerSecond = 0 } = program.traits;
  const own: MapOptions = {
    ...options,
    price: { ...options.price, stepPrice: first.maxStepPrice },
    batchSize: 1,
    // The first job has shown the warnings about these options.
    onWarning: () => undefined,
  };
  const settings = sameSettings(first, own, !isDeterministic);
  const at = async (steps: bigint | undefined): Promise<TaskTerms> => {
    const measured = isDeterministic && steps !== undefined && asMeasured([steps]);
    const asked = { ...settings, ...measured, limits: { ...settings.limits, steps } };
    const { spec, worstCase } = await conun.estimate(program, [""], asked);
    return { steps: spec.limits.steps, taskFee: spec.taskFee, reserve: worstCase };
  };
  const named = options.limits?.steps;
  const full = await at(isDeterministic ? min(DIRECT_STEPS, named ?? stepCeiling(options)) : named);
  const short = isDeterministic ? full : await at(min(full.steps, BigInt(CHANNEL_LIMITS.runSeconds * stepsPerSecond)));
  return { settings, isDeterministic, full, short };
}

/** A seal's limit is as low as its results allow, because each batch reserves its price at the limit. */
export function sealOptions(terms: StreamTerms, { tasks, batchSize }: Seal): MapOptions & { readonly budget: bigint } {
  const { settings, isDeterministic, full, short } = terms;
  const used = tasks.map(({ direct }) => direct?.delivered?.steps ?? full.steps);
  const most = used.reduce(max, 1n);
  const { steps, taskFee, reserve } = most <= short.steps ? short : full;
  return {
    ...settings,
    ...(isDeterministic && asMeasured(used)),
    annotations: {
      seal: encodeSeal(tasks.map(({ index, direct }) => ({ task: index, holder: direct?.holder ?? "" }))),
    },
    batchSize,
    budget: BigInt(tasks.length) * reserve,
    limits: { ...settings.limits, steps: isDeterministic ? most : steps },
    // The fee includes a batch's gas, so that of larger batches is planned anew.
    price: { ...settings.price, ...(batchSize === 1 && { taskFee }) },
    // Work that is done is paid even if the stream was cancelled.
    signal: undefined,
  };
}
