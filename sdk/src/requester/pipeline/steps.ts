import { keccak, toHex } from "@conun/vm";
import { failure } from "../../errors/failure.ts";
import { checkPrivateOption } from "../../private/option.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { NOBODY, sameAddress } from "../../protocol/primitives.ts";
import { batchCount } from "../../protocol/spec.ts";
import { repostKey } from "../children/keys.ts";
import type { Job } from "../job.ts";
import type { JobOptions } from "../options.ts";
import { planSpace } from "../plan/plan.ts";
import type { LoadedProgram, Program } from "../plan/program.ts";
import { hasRefuted } from "../track/progress.ts";

/**
 * One job of a pipeline. Where its program, `group`, `limits`, `resolver` or `replicas` are changed, it is another job. All
 * else counts for jobs that are not posted yet.
 */
export interface PipelineStep
  extends Pick<
      JobOptions,
      "resolver" | "replicas" | "retries" | "batchSize" | "name" | "mediaType" | "limits" | "price"
    >,
    Pick<JobOptions, "timeouts" | "auditRate" | "bond" | "pool" | "tolerance" | "compare"> {
  readonly program: Program;
  /**
   * Steps whose outputs it reads, one behind another, by their places in the list, from 0; they stand before it. With none
   * it reads the pipeline's inputs. The step before if left out.
   */
  readonly from?: readonly number[] | undefined;
  /** Outputs that one task reads, one behind another; 1. */
  readonly group?: number | undefined;
}

/** What finds jobs. */
export interface Finder {
  load(program: Program, signal?: AbortSignal): Promise<LoadedProgram>;
  find(key: string, options: { signal?: AbortSignal | undefined }): Promise<Job | undefined>;
}

/** A step at its place in the pipeline. */
export interface PlacedStep {
  readonly step: PipelineStep;
  readonly program: LoadedProgram;
  /** Places of the steps whose outputs it reads. */
  readonly sources: readonly number[];
  /** Of its job. */
  readonly key: string;
  /** Undefined if none was posted. */
  readonly job: Job | undefined;
  /** Whether that job has ended without a result and without cost: then another one is posted, under `key`. */
  readonly isVoid: boolean;
  /** Jobs that ran tasks of its job again, because their outputs were gone; the first one first. */
  readonly again: readonly Job[];
  /** Jobs that ran tasks again that had run out of steps: the first those of its job, each other those of the one before. */
  readonly reposts: readonly Job[];
}

/** Key of a job that runs tasks of a step again. @param number From 1. */
export const againKey = (key: string, number: number): string => `${key} again ${number}`;

/**
 * Finds the jobs of a pipeline. Their keys have in them all that they are made from: where a step is changed, the jobs that
 * do not need it stay as they are.
 *
 * @throws ConunError `ARGUMENT_INVALID` if there is no step, or one reads outputs of a later one; as `load` and `find`.
 */
export async function placeSteps(
  conun: Finder,
  steps: readonly PipelineStep[],
  options: { readonly key: string; readonly signal?: AbortSignal | undefined },
): Promise<PlacedStep[]> {
  const { key, signal } = options;
  if (steps.length === 0) throw failure("ARGUMENT_INVALID", "steps: a pipeline has at least one.");
  if ([options, ...steps].some(checkPrivateOption)) {
    throw failure(
      "ARGUMENT_INVALID",
      "A pipeline cannot be private: its steps pass their outputs on in public storage.",
      {
        hint: "Run private jobs one after another; `mapOutputs` with `private: true` passes outputs through this machine.",
      },
    );
  }
  if (Reflect.get(options, "pool") !== undefined) {
    throw failure("ARGUMENT_INVALID", "pool: give it to each step, not to the pipeline.");
  }
  if (steps.some((step) => Reflect.get(step, "budget") !== undefined)) {
    throw failure("ARGUMENT_INVALID", "budget: give it to the pipeline, not to a step.");
  }
  const placed: PlacedStep[] = [];
  for (const [place, step] of steps.entries()) {
    const sources = sourcesOf(step, place);
    const program = await conun.load(step.program, signal);
    const before = sources.map((source) => placed[source] as PlacedStep);
    const path = `${joinKeys(key, before)} > ${program.id} ${step.group ?? 1}`;
    const isReady = before.every(({ job, isVoid }) => job !== undefined && !isVoid);
    const found = isReady ? await findJob(conun, path, step, signal) : { key: path + settingsOf(step) };
    const one = { step, program, sources, job: undefined, isVoid: false, ...found };
    const own = one.isVoid ? undefined : one.job;
    const again = own === undefined ? [] : await findAgain(conun, one.key, signal);
    placed.push({ ...one, again, reposts: own === undefined ? [] : await findReposts(conun, own, signal) });
  }
  return placed;
}

function sourcesOf({ from }: PipelineStep, place: number): readonly number[] {
  const sources = from ?? (place === 0 ? [] : [place - 1]);
  const wrong = sources.find((source) => !Number.isInteger(source) || source < 0 || source >= place);
  if (wrong === undefined) return sources;
  throw failure("ARGUMENT_INVALID", `steps[${place}].from: ${wrong} is not the place of a step before it.`, {
    hint: "A step reads outputs of steps that stand before it in the list: put it behind them.",
  });
}

function joinKeys(first: string, before: readonly PlacedStep[]): string {
  const [only, ...others] = before;
  if (only === undefined) return first;
  if (others.length === 0) return only.key;
  return toHex(keccak(new TextEncoder().encode(before.map(({ key }) => key).join("\0"))));
}

async function findJob(
  conun: Finder,
  path: string,
  step: PipelineStep,
  signal: AbortSignal | undefined,
): Promise<Pick<PlacedStep, "key"> & Partial<PlacedStep>> {
  const settings = settingsOf(step);
  // Keys of some jobs have no settings in them.
  const plain = settings === "" ? undefined : await conun.find(path, { signal });
  if (plain !== undefined && isAsSet(plain.spec, step) && !(await cameToNothing(plain, signal))) {
    return { key: path, job: plain };
  }
  let last: Job | undefined;
  for (let attempt = 1; ; attempt++) {
    const key = `${path}${settings}${attempt === 1 ? "" : ` attempt ${attempt}`}`;
    const job = await conun.find(key, { signal });
    if (job === undefined) return { key, job: last, isVoid: last !== undefined };
    if (!(await cameToNothing(job, signal))) return { key, job };
    last = job;
  }
}

async function findAgain(conun: Finder, key: string, signal: AbortSignal | undefined): Promise<readonly Job[]> {
  const jobs: Job[] = [];
  for (;;) {
    const job = await conun.find(againKey(key, jobs.length + 1), { signal });
    if (job === undefined) return jobs;
    jobs.push(job);
  }
}

async function findReposts(conun: Finder, job: Job, signal: AbortSignal | undefined): Promise<readonly Job[]> {
  const next = await conun.find(repostKey(job), { signal });
  return next === undefined ? [] : [next, ...(await findReposts(conun, next, signal))];
}

/** Settings by which results may differ, or are judged, as text for a key; empty where none is given. */
function settingsOf({ limits, resolver, replicas }: PipelineStep): string {
  const given = Object.entries({ ...limits, resolver, replicas }).filter(([, value]) => value !== undefined);
  const words = given.map(([name, value]) => ` ${name} ${String(value).toLowerCase()}`);
  return words.sort().join("");
}

/** Whether a job has a step's settings, as far as its specification tells. */
function isAsSet(spec: JobSpec, step: PipelineStep): boolean {
  const { limits = {}, resolver, replicas = spec.replicas } = step;
  const { pages, outputBytes } = planSpace(step);
  const judged = { votes: spec.resolver === NOBODY, proofs: spec.resolver !== NOBODY };
  return (
    (limits.steps ?? spec.limits.steps) === spec.limits.steps &&
    (limits.memoryBytes === undefined || pages === spec.limits.pages) &&
    (limits.outputBytes === undefined || outputBytes === spec.limits.outputBytes) &&
    replicas === spec.replicas &&
    (resolver === undefined ||
      (resolver === "votes" || resolver === "proofs" ? judged[resolver] : sameAddress(resolver, spec.resolver)))
  );
}

/**
 * Whether a job has ended without a result and without cost: nobody took it, or it was cancelled. If all its batches were
 * refuted, their results are computed here instead.
 */
async function cameToNothing(job: Job, signal: AbortSignal | undefined): Promise<boolean> {
  const { done, settled, spent } = await job.wait({ until: () => true, signal });
  if (!done || settled > 0 || spent > 0n) return false;
  const { batches } = await job.state({ signal });
  return BigInt([...batches.values()].filter(hasRefuted).length) < batchCount(job.spec);
}
