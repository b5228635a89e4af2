import { roughAmount, roughCon } from "@conun/cli-kit";
import { type BatchState, failure, type Guarantee, type JobState, NOBODY } from "@conun/sdk";
import type { Conun } from "@conun/sdk/node";
import { lastWindowEnd } from "@conun/sdk/node";
import { connect } from "../../../connect.ts";
import type { Context } from "../../../globals.ts";
import { type Columns, pairs, table, timeText } from "../../../output/output.ts";
import { attachJob } from "../job-id.ts";
import { judgeOf } from "../plan/confirm.ts";
import { guaranteeText } from "../results/guarantee.ts";
import { segmentRows, segmentsValue } from "./segments.ts";

/** `conun job describe JOB`: where a job stands. */
export async function describeCommand(context: Context, id: string): Promise<void> {
  await using conun = await connect(context, { signer: "optional" });
  const job = await attachJob(context, conun, id);
  const state = await job.state({ signal: context.signal });
  const [postedTime, windowEnd] = await Promise.all([
    timeOfBlock(conun, state.postedBlock),
    lastWindowEnd(conun.client, state, context.signal),
  ]);
  const run = await job.longRun(context);
  const segments = await run?.state(context);
  const { timeline: _, ...summary } = state;
  // The manifest of an old pool job may be gone.
  const guarantee = await job.guarantee(context).catch(() => undefined);
  const value = {
    ok: true,
    ...summary,
    guarantee,
    postedTime,
    windowEnd: windowEnd ?? null,
    batches: batchesOf(state),
  };
  const text = describeState(state, postedTime, windowEnd, guarantee);
  if (run === undefined || segments === undefined) return context.out.result(value, text);
  context.out.result(
    { ...value, run: segmentsValue(run, segments) },
    `${pairs(segmentRows(run, segments))}\n\nThe first segments:\n${text}`,
  );
}

async function timeOfBlock(conun: Conun, number: number): Promise<number> {
  const block = await conun.client.provider.getBlock(number);
  if (block === null) throw failure("CHAIN_UNAVAILABLE", `The node has no block ${number}.`);
  return block.timestamp;
}

/** The batches that somebody has touched, in their order. */
function batchesOf(state: JobState): BatchState[] {
  return [...state.batches.values()].sort((a, b) => Number(a.batch - b.batch));
}

function describeState(
  state: JobState,
  postedTime: number,
  windowEnd: number | undefined,
  guarantee: Guarantee | undefined,
): string {
  const { spec } = state;
  const batches = batchesOf(state);
  const untouched = Math.ceil(Number(spec.taskCount) / spec.batchSize) - batches.length;
  return [
    pairs([
      ["job", state.jobId],
      ["requester", spec.requester],
      ["program", spec.programId],
      [
        "tasks",
        `${spec.taskCount} in batches of ${spec.batchSize}, ${spec.replicas} replicas (at most ${spec.maxReplicas})`,
      ],
      ["posted", `${timeText(postedTime)}, in block ${state.postedBlock}`],
      ["claimable until", timeText(spec.postingDeadline)],
      ["guarantee", guarantee === undefined ? "unknown" : guaranteeText(guarantee, spec)],
      ["verified by", guarantee?.kind === "pool" ? guarantee.verification : judgeOf(spec)],
      [
        spec.resolver === NOBODY ? "paid after" : "challengeable until",
        windowEnd === undefined ? undefined : timeText(windowEnd),
      ],
      ["funded", `${roughCon(state.funded)}, spent ${roughCon(state.spent)}`],
      ["state", state.closed ? "closed" : "open"],
      ["unclaimed batches", String(untouched)],
    ]),
    ...(batches.length === 0 ? [] : ["", table(batches, BATCH_COLUMNS)]),
  ].join("\n");
}

const BATCH_COLUMNS: Columns<BatchState> = {
  batch: ({ batch }) => batch,
  status: ({ status }) => status,
  slots: ({ assignments, slots }) => `${assignments.length}/${slots}`,
  workers: ({ assignments }) => assignments.map(({ owner, status }) => `${owner.slice(0, 8)} ${status}`).join(", "),
  paid: ({ paid }) => (paid === undefined ? "" : roughAmount(paid)),
};
