/** Which machine has a task, or why none takes it. */
import { duration, type Row } from "@conun/cli-kit";
import type { BatchState, Job } from "@conun/sdk";
import {
  chainTime,
  describeMachineState,
  describeReason,
  type HeardWorker,
  hearWorkers,
  leasesOf,
  liveClaims,
  type Machine,
  Roster,
  readNames,
  readWaitingReasons,
  stageText,
  stateOf,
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
  /** The machines that run it without a claim, if any. */
  readonly leases?: readonly Holder[];
  readonly reasons: readonly WaitingReason[];
  readonly rows: readonly Row[];
}

const labelled = (label: string, lines: readonly string[]): Row[] =>
  lines.map((line, at) => [at === 0 ? label : "", line]);

const holderOf = (worker: HeardWorker): Holder => ({
  name: worker.name,
  operator: worker.operator,
  state: stateOf(worker, true),
});

const holderText = (holder: Holder): string => `${holder.name} (${describeMachineState(holder)})`;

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
    const known = await new Roster(client).workersOf(decodeExtension(state.spec).pool, names, signal);
    const workers = await hearWorkers(known, names, storage, signal);
    const leased = (await leasesOf(client, state, signal)).filter((lease) => lease.batch === batch.batch);
    const leases = workers.filter(({ operator }) => leased.some((lease) => lease.operator === operator)).map(holderOf);
    if (leases.length > 0) {
      return { stopped: false, claims: [], leases, reasons: [], rows: labelled("leased by", leases.map(holderText)) };
    }
    const reasons = await readWaitingReasons(client, state, { workers, names, batch: batch.batch }, signal);
    const rows = [
      ...labelled("because", reasons.map(describeReason)),
      ...labelled("what to do", waitingAdvice(state, reasons, names)),
    ];
    return { stopped: false, claims: [], reasons, rows };
  }
  const live = liveClaims(batch, now);
  const holders = await hearWorkers(live, names, storage, signal);
  const claims = holders.map((worker) => ({ ...holderOf(worker), deadline: worker.deadline }));
  const lines = claims.map(
    (claim) => `${holderText(claim)}; deadline ${timeText(claim.deadline)}, in ${duration(claim.deadline - now)}`,
  );
  return { stopped: false, claims, reasons: [], rows: labelled("claimed by", lines) };
}
