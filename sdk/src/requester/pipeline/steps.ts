import { toHex } from "@conun/vm";
import { keccak } from "@conun/vm/internal";
import { signing } from "../../client/write.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { NOBODY, sameAddress } from "../../protocol/primitives.ts";
import { batchCount } from "../../protocol/spec.ts";
import { workIdOf } from "../../runtimes/describe.ts";
import { childrenOf } from "../children/find.ts";
import { againKey, retryKey, trialKey } from "../children/keys.ts";
import type { Job } from "../job.ts";
// Through this file, bundlers split the SDK's entry into fewer parts.
import { saltOf } from "../on-demand.ts";
import { seedOfKey } from "../plan/job-seed.ts";
import { planSpace } from "../plan/plan.ts";
import { hasRefuted } from "../track/progress.ts";
import type { Finder } from "./options.ts";
import { type PipelineStep, type PlacedStep, postedJobOf, sourcesOf } from "./step.ts";
import { wasCutShort } from "./unfinished.ts";
import { checkSteps } from "./validate.ts";

/**
 * Finds the jobs of a pipeline. Their keys have in them all that they are made from: where a step is changed, the jobs that
 * do not need it stay as they are.
 *
 * @throws ConunError as `checkSteps`, `load` and `find`.
 */
export async function placeSteps(
  conun: Finder,
  steps: readonly PipelineStep[],
  options: { readonly key: string; readonly signal?: AbortSignal | undefined },
): Promise<PlacedStep[]> {
  const { key, signal } = options;
  checkSteps(steps, options);
  const placed: PlacedStep[] = [];
  for (const [place, given] of steps.entries()) {
    const sources = sourcesOf(given, place);
    const program = await conun.load(given.program, signal);
    const before = sources.map((source) => placed[source] as PlacedStep);
    const origin = `${joinKeys(key, before)} > ${workIdOf(program)} ${given.group ?? 1}`;
    const isReady = before.every((source) => postedJobOf(source) !== undefined);
    const find = async (step: PipelineStep): Promise<FoundStep> => {
      const path = origin + identityOf(step);
      return { step, ...(isReady ? await findJob(conun, path, step, signal) : { key: path + settingsOf(step) }) };
    };
    const found = await findSeeded(given, seedOfKey(conun.client.address, origin), find);
    const { step } = found;
    const one = { program, sources, job: undefined, isVoid: false, voided: [], ...found };
    const own = postedJobOf(one);
    const others = own && (await findOthers(conun, own, one.key, signal));
    const trialKeyOf = (attempt: number): string => trialKey(saltOf(signing(conun.client).address, one.key), attempt);
    const mayHaveTrial = isReady && own === undefined && (step.pool !== undefined || !program.traits.isDeterministic);
    const trials = mayHaveTrial ? await findSeries(conun, trialKeyOf, signal) : [];
    placed.push({ ...one, trials, again: [], retries: [], reposts: [], ...others });
  }
  return placed;
}

type FoundStep = Pick<PlacedStep, "step" | "key"> & Partial<PlacedStep>;

/** Gives a step without a seed the one that follows from its key. If it was posted with the seed 0 or `index`, it keeps that. */
async function findSeeded(
  step: PipelineStep,
  seed: bigint,
  find: (step: PipelineStep) => Promise<FoundStep>,
): Promise<FoundStep> {
  if (step.seed !== undefined) return find(step);
  const seeded = await find({ ...step, seed });
  if (seeded.job !== undefined) return seeded;
  const earlier = await find(step);
  if (earlier.job !== undefined) return { ...earlier, step: earlier.isVoid ? { ...step, seed: 0n } : step };
  const byIndex = await find({ ...step, seed: "index" });
  return byIndex.job === undefined ? seeded : byIndex;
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
  if (plain !== undefined && isAsSet(plain.spec, step) && !(await isReplaced(conun, plain, path + settings, signal))) {
    return { key: path, job: plain };
  }
  const keyOf = (attempt: number): string => `${path}${settings}${attempt === 1 ? "" : ` attempt ${attempt}`}`;
  const voided: Job[] = [];
  for (let attempt = 1; ; attempt++) {
    const key = keyOf(attempt);
    const job = await conun.find(key, { signal });
    if (job === undefined) return { key, job: voided.at(-1), isVoid: voided.length > 0, voided };
    if (!(await isReplaced(conun, job, keyOf(attempt + 1), signal))) return { key, job, voided };
    voided.push(job);
  }
}

async function findOthers(
  conun: Finder,
  job: Job,
  key: string,
  signal: AbortSignal | undefined,
): Promise<Pick<PlacedStep, "again" | "retries" | "reposts">> {
  const { closed } = await job.wait({ until: () => true, signal });
  return {
    again: await findSeries(conun, (index) => againKey(key, index + 1), signal),
    retries: closed ? await findSeries(conun, (index) => retryKey(key, index + 1), signal) : [],
    reposts: await findReposts(conun, job, signal),
  };
}

export async function findReposts(conun: Finder, job: Job, signal: AbortSignal | undefined): Promise<readonly Job[]> {
  const [posted] = await childrenOf(job, ["repost"], signal);
  if (posted === undefined) return [];
  const repost = await conun.attach(posted.jobId, { fromBlock: posted.log.blockNumber, signal });
  return [repost, ...(await findReposts(conun, repost, signal))];
}

async function findSeries(
  conun: Finder,
  keyOf: (index: number) => string,
  signal: AbortSignal | undefined,
): Promise<readonly Job[]> {
  const jobs: Job[] = [];
  for (;;) {
    const job = await conun.find(keyOf(jobs.length), { signal });
    if (job === undefined) return jobs;
    jobs.push(job);
  }
}

/** Settings that change a step's inputs or who can read them, as text for a key. The defaults must stay empty. */
function identityOf(step: PipelineStep): string {
  const { reads = "stdout", seed, pool } = step;
  return [
    reads === "stdout" ? "" : ` reads ${JSON.stringify(reads)}`,
    seed ? ` seed ${seed}` : "",
    step.private ? ` private ${pool}` : "",
  ].join("");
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
 * Whether a job gives way to the one under another key, because it has ended without a result and without cost. One whose batches
 * were all claimed and then abandoned or refuted stays: backups or corrections may have given its results, and later steps may have read them.
 */
async function isReplaced(conun: Finder, job: Job, nextKey: string, signal: AbortSignal | undefined): Promise<boolean> {
  const { done, settled, spent } = await job.wait({ until: () => true, signal });
  if (!done || settled > 0 || spent > 0n) return false;
  // Earlier releases replaced more jobs.
  if ((await conun.find(nextKey, { signal })) !== undefined) return true;
  const state = await job.state({ signal });
  const batches = [...state.batches.values()];
  const hasFailed =
    batches.every(({ status }) => status === "refunded") && !batches.every(hasRefuted) && !wasCutShort(state);
  if (BigInt(batches.length) === batchCount(job.spec) && !hasFailed) return false;
  return ((await (await job.longRun({ signal }))?.state({ signal }))?.segments ?? 0) === 0;
}
