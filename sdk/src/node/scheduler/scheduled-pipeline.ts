// A pipeline on a lab's scheduler. Each step is a job whose id follows from the step's key, so a later run finds it.
import { ConunError } from "../../errors/error.ts";
import { failure } from "../../errors/failure.ts";
import type { PipelineOptions, PipelineScheduler, PipelineStage } from "../../requester/pipeline/options.ts";
import { Purse } from "../../requester/pipeline/purse.ts";
import { jobsOf, type PlacedStep, rivalsOf, settingsOf } from "../../requester/pipeline/step.ts";
import { inStep } from "../../requester/pipeline/validate.ts";
import type { TaskInputs } from "../../requester/plan/inputs.ts";
import type { RunConnection } from "../../requester/run/types.ts";
import { requireFittingMachine } from "./fitting-machine.ts";
import type { LabScheduler } from "./lab-scheduler.ts";
import { handleOf, ScheduledStep, spentOn } from "./scheduled-step.ts";
import { attemptId, findAttempts, stampOf } from "./step-attempts.ts";
import type { Work } from "./task-terms.ts";

/** A pipeline that has begun on the market stays there. */
const isOnMarket = (placed: readonly PlacedStep[]): boolean => placed.some((one) => jobsOf(one).length > 0);

function workOf({ step, program }: PlacedStep, options: PipelineOptions): Work {
  const { checkpoints, ...settings } = settingsOf(step, options);
  return { program, options: { ...settings, checkpoints: checkpoints || undefined, budget: options.budget } };
}

export class ScheduledPipelines implements PipelineScheduler {
  readonly #conun: RunConnection;
  readonly #scheduler: LabScheduler;

  constructor(conun: RunConnection, scheduler: LabScheduler) {
    this.#conun = conun;
    this.#scheduler = scheduler;
  }

  async place(placed: readonly PlacedStep[], signal: AbortSignal | undefined): Promise<readonly PlacedStep[]> {
    const access = isOnMarket(placed) ? undefined : await this.#scheduler.accessFor([], signal);
    if (access === undefined) return placed;
    const withJob = async (one: PlacedStep): Promise<PlacedStep> => ({
      ...one,
      job: handleOf(access, await findAttempts(access.validator, one.key, signal)),
    });
    return Promise.all(placed.map(withJob));
  }

  async run(
    placed: readonly PlacedStep[],
    inputs: () => TaskInputs,
    options: PipelineOptions,
  ): Promise<PipelineStage[] | undefined> {
    if (isOnMarket(placed)) return undefined;
    const works = placed.map((one) => workOf(one, options));
    const access = await this.#scheduler.accessFor(works, options.signal);
    if (access === undefined) return undefined;

    const found = await Promise.all(placed.map(({ key }) => findAttempts(access.validator, key, options.signal)));
    const { digest: stamp } = await stampOf(inputs(), options.signal);
    const [other] = placed.flatMap(
      ({ key }, place) => found[place]?.filter(({ name }, attempt) => name !== attemptId(key, attempt, stamp)) ?? [],
    );
    if (other !== undefined) {
      throw failure("KEY_REUSED", `The key belongs to a pipeline with other inputs, whose job is ${other.name}.`, {
        hint: "Use a new key for new inputs.",
        details: { jobId: other.name },
      });
    }
    for (const [place, work] of works.entries()) {
      if (found[place]?.length !== 0) continue;
      await requireFittingMachine(access.client, work).catch((error: unknown) => Promise.reject(inStep(place, error)));
    }

    const broken = new AbortController();
    const signal = AbortSignal.any([broken.signal, access.closed, ...(options.signal ? [options.signal] : [])]);
    const purse = new Purse(options.budget - spentOn(found.flat()));
    const shared = { conun: this.#conun, access, inputs, stamp, purse, options: { ...options, signal } };
    const steps: ScheduledStep[] = placed.map((one, place) => {
      const isRead = placed.some(({ sources }, reader) => sources.includes(place) && found[reader]?.length !== 0);
      const rivals = (): number => rivalsOf(placed, place).filter((rival) => !steps[rival]?.hasBegun).length;
      const own = { ...one, place, work: works[place] as Work, attempts: found[place] ?? [], isRead, rivals };
      return new ScheduledStep(shared, own);
    });
    const stages: Promise<PipelineStage>[] = [];
    for (const [place, step] of steps.entries()) {
      const before = placed[place]?.sources.map((source) => stages[source] as Promise<PipelineStage>) ?? [];
      const stage = Promise.all(before).then((sources) => step.run(sources.map(({ job }) => job)));
      // A step for which nothing is left stops only those that need it.
      stage.catch((error) => (error instanceof ConunError && error.code === "PIPELINE_STOPPED") || broken.abort(error));
      stages.push(stage);
    }
    await Promise.allSettled(stages);
    broken.signal.throwIfAborted();
    return Promise.all(stages);
  }
}
