/** `conun job map --stream` in a lab with a scheduler: docs/design/scheduler.md. */

import { addAbortListener } from "node:events";
import { weiOfThreadMicros } from "@conun/sdk/internal";
import { chooseSeed, defaultJobName } from "@conun/sdk/internal/request";
import { type CheckTally, keyedJobFor, NO_CHECKS, newJobId, ScheduledJob } from "@conun/sdk/internal/streams";
import type { Context } from "../../globals.ts";
import type { AppendOptions } from "./append.ts";
import { readRequests, tellFailure } from "./append-requests.ts";
import { Bundler, type Deliver } from "./bundles/bundler.ts";
import { type BundleOptions, callsToBundle } from "./bundles/eligibility.ts";
import { comparerOf, rememberComparison } from "./containers/compare.ts";
import type { MapInputs } from "./inputs/inputs.ts";
import type { Lab } from "./last-lab.ts";
import { estimateOptions } from "./options.ts";
import { warnOnce } from "./plan/warnings.ts";
import { updateRecord } from "./record/record.ts";
import { detached, left } from "./results/collect.ts";
import { confidenceIn, scheduledOptions } from "./scheduler/choose.ts";
import { tallyText, trustText, waitingLimit } from "./scheduler/source.ts";
import { tell, tellResult, usageFields } from "./stream-events.ts";
import type { SaveOptions } from "./stream-files.ts";
import type { Reader } from "./stream-reader.ts";

type Options = AppendOptions & BundleOptions & SaveOptions;

interface Scheduling extends Lab {
  readonly inputs: MapInputs;
  readonly reader: Reader;
}

const PROGRESS_MS = 1_000;

/** Runs the inputs and all appended tasks as one job. @returns False if the reader has cancelled it. */
export async function runScheduled(given: Context, parts: Scheduling, options: Options): Promise<boolean> {
  const { conun, names, validator, program, measured, imports = [], inputs, reader } = parts;
  const invalid = new AbortController();
  const unwanted = AbortSignal.any([reader.gone, invalid.signal]);
  const context = { ...given, signal: AbortSignal.any([given.signal, unwanted]) };
  const { allowSecret, append, saveFiles, timeout } = options;
  const hasConfidence = confidenceIn(parts, options) !== undefined;
  // With only a share of checks, most results come at the job's end, so further tasks could not wait for one.
  const appends = (append !== undefined && (hasConfidence || !options.check) && timeout === undefined) || undefined;
  // The calls of an executor share their process, so a second run may rightly give another result. It is made only on demand.
  const isUnchecked = options.ownProcess === true && !program.traits.isDeterministic && !hasConfidence;
  // A bundle ends after some time, so two runs of it cannot be compared.
  const calls = isUnchecked && !options.check ? await callsToBundle(inputs, program.name, options) : undefined;
  const announced = Promise.withResolvers<void>();
  const deliver: Deliver = (result, stdout) => tellResult(context, result, saveFiles, stdout);
  const chosen = { name: defaultJobName(program, {}), ...scheduledOptions({ options }), measured, allowSecret };
  const isChecked = options.check !== 0 && !isUnchecked;
  const seeded = { ...chosen, seed: chooseSeed(conun.address, chosen), signal: given.signal };
  const access = { client: conun.client, validator };
  const { id } =
    options.key === undefined
      ? { id: newJobId() }
      : await keyedJobFor(access, { program, options: seeded }, inputs.read());
  using limit = waitingLimit(timeout);
  await rememberComparison(id, options);
  const compare = options.compare === undefined ? undefined : await comparerOf(options.compare, given.signal);
  const job: ScheduledJob = new ScheduledJob({
    ...{ id, program, ...access, isDetachable: !appends, isChecked, isBundled: calls !== undefined },
    options: {
      ...seeded,
      compare,
      onWarning: warnOnce(context),
      signal: AbortSignal.any([given.signal, limit.signal]),
    },
    check: { share: options.check, wait: true, onComputed: progressOfChecks(context) },
    // The reader needs the job's id before the first result.
    onResult: (result) => announced.promise.then(() => bundler?.receive(result) ?? deliver(result)),
  });
  using _ = addAbortListener(unwanted, () => job.cancel(unwanted.reason));
  using bundler = calls && new Bundler(job, estimateOptions(options), deliver);
  const pool = names.directory?.pool?.id ?? 0;
  const posted = {
    event: "posted",
    jobId: job.id,
    guarantee: trustText(names, options.private),
    pool,
    trusted: true,
    appends,
  };
  try {
    if (calls === undefined) job.addAll(inputs.read(), inputs.count);
    const tasks = bundler ?? job;
    for (const call of calls ?? []) tasks.add(call);
    if (!appends) job.end();
    // The reader may detach from a map as soon as it has the id.
    await Promise.all([appends || job.stored(), imports.length > 0 && updateRecord(job.id, { imports })])
      .then(() => tell(context, posted))
      .finally(announced.resolve);
    if (appends) {
      const refuse = (error: unknown): void => tellFailure(context, tasks.skip(), error);
      const target = {
        add: tasks.add.bind(tasks),
        withdraw: tasks.withdraw.bind(tasks),
        end: tasks.end.bind(tasks),
        refuse,
      };
      readRequests({ reader, target, name: program.name, invalid }, options);
    }
    await job.done;
  } catch (error) {
    if (job.isDetached) throw given.signal.aborted ? detached(job, undefined, undefined) : left(error, job, false);
    job.cancel(error);
    await job.done.catch(() => undefined);
    if (!reader.gone.aborted) throw error;
  }
  const isComplete = !reader.gone.aborted;
  await tellEnd(context, job.micros, isComplete, job.checks);
  return isComplete;
}

/** Results that wait for their checks would otherwise look like a job that stands still. */
function progressOfChecks(context: Context): (count: number) => void {
  let toldAt = performance.now();
  return (count) => {
    if (performance.now() - toldAt < PROGRESS_MS) return;
    toldAt = performance.now();
    void tell(context, { event: "progress", text: `${count} computed; results wait for their checks` });
  };
}

/** The last events of a scheduler's job. */
export async function tellEnd(
  context: Context,
  micros: number,
  isComplete: boolean,
  tally: CheckTally = NO_CHECKS,
): Promise<void> {
  const spent = weiOfThreadMicros(micros);
  await tell(context, { event: "cost", spent, most: spent });
  if (isComplete) await tell(context, { event: "done", evidence: tallyText(tally), ...usageFields(context, spent) });
}
