/** Which machine has a task, or why none takes it. */
import { duration, type Row } from "@conun/cli-kit/internal";
import { type Client, getJob, type Job, type JobState } from "@conun/sdk";
import type { BatchState } from "@conun/sdk/internal";
import {
  chainTime,
  describeMachineState,
  describeReason,
  type HeardWorker,
  hearWorkers,
  liveClaims,
  type Machine,
  type Names,
  Roster,
  readNames,
  readWaitingReasons,
  stageText,
  stateOf,
  taskCounts,
  unclaimedInHand,
  type WaitingReason,
  waitingAdvice,
  whyUnclaimable,
} from "@conun/sdk/internal/status";
import { decodeExtension } from "@conun/sdk/protocol";
import { networkOf } from "../../../connect.ts";
import type { Context } from "../../../globals.ts";
import { timeText } from "../../../output/output.ts";

type Holder = Pick<Machine, "name" | "operator" | "state">;

export interface Whereabouts {
  /** It has no result, and no worker may take it any more. */
  readonly stopped: boolean;
  readonly claims: readonly (Holder & { readonly deadline: number })[];
  readonly reasons: readonly WaitingReason[];
  readonly rows: readonly Row[];
  /** Whether a machine computes unclaimed tasks of its job. Its report does not say which. */
  readonly mayRun?: boolean;
}

export const labelled = (label: string, lines: readonly string[]): Row[] =>
  lines.map((line, at) => [at === 0 ? label : "", line]);

const holderOf = (worker: HeardWorker): Holder => ({
  name: worker.name,
  operator: worker.operator,
  state: stateOf(worker, true),
});

const holderText = (holder: Holder): string => `${holder.name} (${describeMachineState(holder)})`;

async function workersFor(context: Context, client: Client, { spec }: JobState, names: Names): Promise<HeardWorker[]> {
  const { storage = [] } = await networkOf(context);
  const known = await new Roster(client).workersOf(decodeExtension(spec).pool, names, context.signal);
  return hearWorkers(known, names, storage, context.signal);
}

/** Whether a machine reports that it computes tasks of a job that wait by the chain. */
export async function isComputedUnclaimed(
  context: Context,
  client: Client,
  state: JobState,
  { names, now }: { readonly names: Names; readonly now: number },
): Promise<boolean> {
  if (taskCounts(state, now).waiting === 0) return false;
  // The description is worth having without the reports.
  const workers = await workersFor(context, client, state, names).catch(() => []);
  return unclaimedInHand(state, workers, now).size > 0;
}

export async function whereaboutsOf(
  context: Context,
  job: Pick<Job, "client" | "state">,
  batch: BatchState,
): Promise<Whereabouts> {
  const { signal } = context;
  const { client } = job;
  const { storage = [] } = await networkOf(context);
  const [state, names, now] = await Promise.all([
    job.state({ signal }),
    readNames(client, signal),
    chainTime(client, signal),
  ]);
  const stage = stageText(names.withStop(state), batch, now);
  if (stage === "stopped") {
    const why = whyUnclaimable(state, batch, now) ?? "the administrator has stopped the job or revoked its user.";
    return { stopped: true, claims: [], reasons: [], rows: [["because", why]] };
  }
  if (stage === "waiting") {
    const workers = await workersFor(context, client, state, names);
    const seconds = now - (await getJob(client, { jobId: state.jobId, signal })).postedAt;
    const reasons = await readWaitingReasons(client, state, { workers, names, seconds, batch: batch.batch }, signal);
    const early = [...unclaimedInHand(state, workers, now)].map(([operator]) => names.label(operator));
    const rows = [
      ...labelled(
        "may run on",
        early.map((name) => `${name}, which computes tasks of this job before it claims them`),
      ),
      ...labelled("because", reasons.map(describeReason)),
      ...labelled("what to do", waitingAdvice(state, reasons, names)),
    ];
    return { stopped: false, claims: [], reasons, rows, mayRun: early.length > 0 };
  }
  const live = liveClaims(batch, now);
  const holders = await hearWorkers(live, names, storage, signal);
  const claims = holders.map((worker) => ({ ...holderOf(worker), deadline: worker.deadline }));
  const lines = claims.map(
    (claim) => `${holderText(claim)}; deadline ${timeText(claim.deadline)}, in ${duration(claim.deadline - now)}`,
  );
  return { stopped: false, claims, reasons: [], rows: labelled("claimed by", lines) };
}
