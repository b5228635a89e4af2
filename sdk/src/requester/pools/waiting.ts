import { WASM_PAGE_BYTES } from "@conun/vm";
import { getWorstCase } from "../../client/actions/market/jobs.ts";
import type { PoolWorker } from "../../pools/workers.ts";
import { decodeExtension } from "../../protocol/extension.ts";
import type { Address } from "../../protocol/primitives.ts";
import type { JobState } from "../../protocol/state.ts";
import { describeProgram } from "../../runtimes/describe.ts";
import { ableWorkersOf, describeUnfit, type Fitness, fitnessOf, type Needs, size } from "../plan/pool-workers.ts";
import { holdersIn, watchOffline } from "../track/liveness.ts";
import type { Progress } from "../track/progress.ts";
import type { JobView } from "../types/job-view.ts";

/** Milliseconds without any worker at a job after which the user is told why. */
const QUIET_MS = 10_000;

async function needsOf(job: JobView, signal: AbortSignal | undefined): Promise<Needs> {
  const traits = await job.traits({ signal });
  return {
    pool: decodeExtension(job.spec).pool,
    traits,
    memoryBytes: Number(job.spec.limits.pages) * WASM_PAGE_BYTES,
    signal,
  };
}

export const fitnessFor = async (job: JobView, signal: AbortSignal | undefined): Promise<Fitness> =>
  fitnessOf(job.client, await needsOf(job, signal));

export const ableWorkersFor = async (job: JobView, signal: AbortSignal | undefined): Promise<PoolWorker[]> =>
  ableWorkersOf(job.client, await needsOf(job, signal));

async function imageNote(job: JobView, signal: AbortSignal | undefined): Promise<string> {
  const { blobs } = describeProgram(await job.program({ signal }));
  const bytes = blobs.reduce((total, blob) => total + blob.size, 0);
  return `Members download and load the image (${size(bytes)}) before their first task; a large one takes minutes.`;
}

/** Why no member claims a batch of a pool's job, as far as the chain tells. */
export async function whyUnclaimed(job: JobView, { funded, spent }: Progress, signal?: AbortSignal): Promise<string> {
  const { spec, client } = job;
  if (funded - spent < (await getWorstCase(client, { spec, batch: 0n, signal }))) {
    return `The budget has too little left for another batch. \`conun job fund ${job.id}\` adds to it.`;
  }
  const needs = await needsOf(job, signal);
  const fitness = await fitnessOf(client, needs);
  if (fitness.owners.length === 0) return describeUnfit(needs.pool, fitness);
  const { length } = fitness.owners;
  const able = `${length} member${length === 1 ? "" : "s"} of pool ${needs.pool} can run this job, but none has claimed a batch.`;
  const allow = `conun-worker containers allow --pool ${needs.pool} --requester ${spec.requester}`;
  const causes =
    needs.traits.platform === undefined
      ? [able, "Workers may be offline or busy, or decline the job's price or limits."]
      : [
          await imageNote(job, signal),
          able,
          `Workers may also be offline or busy, or their owners have not run \`${allow}\`.`,
        ];
  return [...causes, ...(fitness.reasons === "" ? [] : [`Of the others, ${fitness.reasons}.`])].join(" ");
}

const describeOffline = (operator: Address): string =>
  `Worker ${operator} is offline. The tasks that it holds wait until they are backed up, it returns, or its claims expire.`;

/**
 * A listener for each poll of a job. It reports the reason once whenever nobody has worked on a pool's job for a while, or a
 * worker that holds tasks goes offline.
 */
export function waitingReporter(
  job: JobView,
  report: (reason: string) => void,
  signal?: AbortSignal,
): (progress: Progress, state: JobState) => void {
  let since: number | undefined;
  let reported: ReadonlySet<Address> = new Set();
  const offlineIn = watchOffline(job, signal);
  return (progress, state) => {
    const offline = offlineIn(state);
    const gone = new Set(offline.size === 0 ? [] : holdersIn(state).filter((operator) => offline.has(operator)));
    for (const operator of gone) if (!reported.has(operator)) report(describeOffline(operator));
    reported = gone;
    if (decodeExtension(job.spec).pool === 0) return;
    const { waiting, claimed, committed, closed, done } = progress;
    const isIdle = waiting > 0 && claimed + committed === 0 && !closed && !done;
    since = isIdle ? (since ?? performance.now()) : undefined;
    if (since === undefined || performance.now() - since < QUIET_MS) return;
    since = Number.POSITIVE_INFINITY;
    // The reason is only advice; whoever follows the job notices an outage too.
    whyUnclaimed(job, progress, signal)
      .then(report)
      .catch(() => undefined);
  };
}
