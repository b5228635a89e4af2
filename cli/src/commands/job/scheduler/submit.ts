/** Gives the tasks of `job map` and `job run` to a lab's scheduler. */
import { untilAborted } from "@conun/cli-kit/internal";
import { type Estimate, failure } from "@conun/sdk";
import { hasCode } from "@conun/sdk/internal";
import { defaultJobName } from "@conun/sdk/internal/request";
import {
  type Checking,
  NO_CHECKS,
  newJobId,
  requireFittingMachine,
  ScheduledJob,
  type Work,
} from "@conun/sdk/internal/streams";
import type { Conun } from "@conun/sdk/node";
import { cliError } from "../../../errors.ts";
import type { Context } from "../../../globals.ts";
import { comparisonOf } from "../containers/compare.ts";
import { shortId } from "../job-id.ts";
import type { Lab } from "../last-lab.ts";
import type { JobOptions, WaitingOptions } from "../options.ts";
import { warnOnce } from "../plan/warnings.ts";
import { updateRecord } from "../record/record.ts";
import { checkDestination, type JobOrder } from "../submit/post.ts";
import { forgetJob, postingStore, type ScheduledPosting, scheduledStore } from "../submit/unfinished.ts";
import { labFor, scheduledOptions } from "./choose.ts";
import { type FoundJob, findScheduled } from "./find.ts";
import { keyedFor } from "./key.ts";
import { planText } from "./plan.ts";
import { type Follower, type ResultSource, watched } from "./source.ts";

const CHECKING_DATE =
  "is starting; stay connected for up to five minutes, while this computer checks that its results do not depend on the date";

export interface Submission extends ResultSource {
  /** In place of `follow`: returns once the server has all tasks. */
  store(context: Context): Promise<void>;
}

/**
 * Prepares a job, or finds the one that the same command began before it was interrupted. Its tasks are sent by `follow`.
 *
 * @returns Undefined if the job goes to the market.
 */
export async function prepareScheduled(
  context: Context,
  conun: Conun,
  order: JobOrder,
): Promise<Submission | undefined> {
  const { program, inputs, options } = order;
  const seed = order.seed?.value ?? 0n;
  const ofJob: JobOptions & WaitingOptions = { ...options, seed };
  if (context.dryRun || (await postingStore(conun.client, order, seed).read()) !== undefined) return undefined;
  const store = scheduledStore(conun.client, order, seed);
  const stamp = inputs.stamp(0, inputs.count);
  const earlier = await unchanged(context, await store.read(), stamp);
  const work = { program, options: { ...scheduledOptions({ ...order, options: ofJob }), signal: context.signal } };
  const keyed = options.key === undefined ? undefined : await keyedFor(conun, work, inputs.read);
  const known = keyed === undefined ? earlier?.jobId : keyed.found?.name;
  const found = known === undefined ? undefined : await findScheduled(context, conun, known);
  if (found !== undefined && !keyed) context.out.note("this command was interrupted earlier: resuming its job");
  if (found !== undefined && found.status !== "open") {
    context.out.note(`job ${shortId(found.id)}`);
    const source = watched({ ...found, tasks: inputs.count }, options);
    return { ...source, store: async () => (keyed ? undefined : requireUncancelled(found)) };
  }

  const lab = await labFor(context, conun, { ...order, options: ofJob });
  if (lab === undefined) return undefined;
  await checkDestination(order, (earlier ?? keyed ?? order.reused) !== undefined);
  await requireFittingMachine(conun.client, work);
  const readers = options.private ? await readersOf(lab, context.signal) : undefined;
  context.out.note(planText(lab, order, readers), "plan");
  const jobId = keyed?.id ?? (earlier ?? (await store.add({ jobId: newJobId(), stamp }))).jobId;
  await order.seed?.markUsed();
  await updateRecord(jobId, { seed: String(seed) });
  const { compare } = await comparisonOf(jobId, ofJob, context.signal);
  return submission(lab, { ...order, readers }, jobId, compare);
}

async function readersOf({ conun, names }: Lab, signal: AbortSignal): Promise<NonNullable<Estimate["readers"]>> {
  const { getJobReaders } = await import("@conun/sdk/private");
  return getJobReaders(conun.client, names.directory?.pool?.id ?? 0, signal);
}

async function requireUncancelled({ id, status, isPaused }: FoundJob): Promise<void> {
  if (isPaused || (status !== "closing" && status !== "cancelled")) return;
  await forgetJob(id);
  throw failure("NO_MATCH", `Job ${shortId(id)} was cancelled.`, { hint: "Repeat the command to begin a new job." });
}

async function unchanged(
  { out }: Context,
  posting: ScheduledPosting | undefined,
  stamp: string,
): Promise<ScheduledPosting | undefined> {
  if (posting === undefined || posting.stamp === stamp) return posting;
  await forgetJob(posting.jobId);
  out.note(
    `the inputs have changed since this command posted job ${shortId(posting.jobId)}, which keeps running; this is a new job`,
  );
  return undefined;
}

function submission(
  { conun, names, validator, program, measured }: Lab,
  order: JobOrder & Pick<Work, "readers">,
  id: ResultSource["id"],
  compare: Checking["compare"],
): Submission {
  const { inputs } = order;
  const options: JobOrder["options"] & WaitingOptions = order.options;
  let job: ScheduledJob | undefined;
  const start = (context: Context, { onStored, onComputed, onResult, takesCorrections }: Follower): ScheduledJob => {
    const chosen = scheduledOptions({ ...order, options: { ...options, seed: order.seed?.value ?? 0n } });
    const name = options.name ?? defaultJobName(program, chosen, options.command);
    const own = {
      name,
      compare,
      measured,
      allowSecret: options.allowSecret,
      onWarning: warnOnce(context),
      signal: context.signal,
    };
    const parts = { validator, program, client: conun.client, options: { ...chosen, ...own }, onResult };
    job = new ScheduledJob({
      ...parts,
      id,
      continues: order.continues,
      readers: order.readers,
      isDetachable: true,
      isChecked: options.check !== 0,
      check: { share: options.check, wait: !takesCorrections || undefined, onComputed },
    });
    job.addAll(inputs.read(), inputs.count);
    job.end();
    const announce = (): void => {
      context.out.note(`job ${shortId(id)}`);
      onStored?.();
    };
    if (measured?.checkLongTask !== undefined) context.out.note(`job ${shortId(id)} ${CHECKING_DATE}`);
    job.stored().then(announce, () => undefined);
    return job;
  };
  const explain = (context: Context, error: unknown): unknown =>
    context.signal.aborted && job?.isDetached === false && !hasCode(error, "TIMED_OUT")
      ? cliError("INTERRUPTED", "Interrupted before the job could go on by itself, so it was cancelled.")
      : error;
  return {
    ...{ id, names, tasks: inputs.count, isPrivate: options.private === true },
    checks: () => job?.checks ?? NO_CHECKS,
    goesOn: () => job?.isDetached === true,
    follow: (context, follower) =>
      start(context, follower).done.catch((error: unknown) => Promise.reject(explain(context, error))),
    async store(context) {
      const leaving = new AbortController();
      const signal = AbortSignal.any([context.signal, leaving.signal]);
      // A result that arrives meanwhile must not count as fetched.
      const started = start({ ...context, signal }, { onResult: () => untilAborted(signal), takesCorrections: true });
      await started.stored().catch(async (error: unknown) => {
        leaving.abort();
        await Promise.allSettled([started.done, forgetJob(id)]);
        throw explain(context, error);
      });
      leaving.abort();
      await started.done.catch(() => undefined);
    },
  };
}
