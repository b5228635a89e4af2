/** Which machine has a task, or why none takes it. */
import { duration, type Row } from "@conun/cli-kit";
import type { BatchState, Job } from "@conun/sdk";
import {
  chainTime,
  describeMachineState,
  describeReason,
  hearWorkers,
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

export interface Whereabouts {
  /** It has no result, and no worker may take it any more. */
  readonly stopped: boolean;
  readonly claims: readonly (Pick<Machine, "name" | "operator" | "state"> & { readonly deadline: number })[];
  readonly reasons: readonly WaitingReason[];
  readonly rows: readonly Row[];
}

const labelled = (label: string, lines: readonly string[]): Row[] =>
  lines.map((line, at) => [at === 0 ? label : "", line]);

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
    const reasons = await readWaitingReasons(client, state, { workers, names, batch: batch.batch }, signal);
    const rows = [
      ...labelled("because", reasons.map(describeReason)),
      ...labelled("what to do", waitingAdvice(state, reasons, names)),
    ];
    return { stopped: false, claims: [], reasons, rows };
  }
  const live = liveClaims(batch, now);
  const holders = await hearWorkers(live, names, storage, signal);
  const claims = holders.map((worker) => ({
    name: worker.name,
    operator: worker.operator,
    state: stateOf(worker, true),
    deadline: worker.deadline,
  }));
  const lines = claims.map(
    (claim) =>
      `${claim.name} (${describeMachineState(claim)}); deadline ${timeText(claim.deadline)}, in ${duration(claim.deadline - now)}`,
  );
  return { stopped: false, claims, reasons: [], rows: labelled("claimed by", lines) };
}
