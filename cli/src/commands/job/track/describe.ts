import { roughAmount, roughCon } from "@conun/cli-kit/internal";
import { failure, type Guarantee, type Job, type JobState, NOBODY } from "@conun/sdk";
import type { BatchState } from "@conun/sdk/internal";
import { sameName } from "@conun/sdk/internal/request";
import { chainTime, type Names, readNames, shortLine, stageText, taskCounts } from "@conun/sdk/internal/status";
import type { Conun } from "@conun/sdk/node";
import { lastWindowEnd } from "@conun/sdk/node";
import { connect } from "../../../connect.ts";
import type { Context } from "../../../globals.ts";
import { dataText } from "../../../lab/plan.ts";
import { labStage } from "../../../lab/stages.ts";
import { LAB_WORDS, wordsFor } from "../../../lab/words.ts";
import { type Columns, count, pairs, type Row, table, timeText } from "../../../output/output.ts";
import { attachJob, shortId } from "../job-id.ts";
import { type JobNames, jobNames } from "../job-names.ts";
import { judgeOf } from "../plan/confirm.ts";
import { readRecord } from "../record/record.ts";
import { guaranteeText } from "../results/guarantee.ts";
import { describeScheduled } from "../scheduler/describe.ts";
import { findScheduled } from "../scheduler/find.ts";
import { disputesText, openDisputes } from "./disputes.ts";
import { type Family, familyOf } from "./family.ts";
import { segmentRows, segmentsValue } from "./segments.ts";
import { countsText } from "./standing.ts";
import { countTasks, isInStream, isStreamCancelled, readStream } from "./task-stream.ts";
import { isComputedUnclaimed } from "./whereabouts.ts";

/** `conun job describe JOB`: where a job stands. */
export async function describeCommand(context: Context, id: string): Promise<void> {
  await using conun = await connect(context, { signer: "optional" });
  const scheduled = await findScheduled(context, conun, id);
  if (scheduled !== undefined) return await describeScheduled(context, scheduled);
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
  const names = await readNames(conun.client, context.signal);
  const now = await chainTime(conun.client, context.signal);
  const family = await familyOf(context, job.client, state);
  const claims = batchesOf(state).flatMap(({ assignments }) => assignments);
  const operators = claims.map(({ operator }) => operator);
  const titles = await jobNames(context, conun.client);
  const name = await titles.nameOf(state);
  const stream = isInStream(job) ? await describeStream(context, conun, job, names, titles) : undefined;
  const runJobs = segments?.jobs.map(({ id }) => id);
  const disputes = await openDisputes(job.client, state, runJobs, context.signal);
  const { seed } = await readRecord(job.id);
  const value = {
    ok: true,
    ...summary,
    name,
    seed,
    ...family,
    user: names.user(state.spec.requester),
    machines: Object.fromEntries([...new Set(operators)].map((operator) => [operator, names.label(operator)])),
    guarantee,
    postedTime,
    windowEnd: windowEnd ?? null,
    batches: batchesOf(state),
    ...(disputes.length > 0 && { disputes }),
    ...(stream && { stream: stream.value }),
  };
  const mayRun = await isComputedUnclaimed(context, job.client, names.withStop(state), { names, now });
  const circumstances = { name, seed, postedTime, windowEnd, guarantee, family, names, now, mayRun };
  const text = (wordsFor(context).isLab ? describeInLab : describeState)(state, circumstances) + disputesText(disputes);
  const heading = stream === undefined ? "" : `${stream.text}\n\nThis job of the stream:\n`;
  if (run === undefined || segments === undefined) return context.out.result(value, heading + text);
  context.out.result(
    { ...value, run: segmentsValue(run, segments) },
    `${heading}${pairs(segmentRows(run, segments, wordsFor(context)))}\n\nThe first segments:\n${text}`,
  );
}

async function describeStream(context: Context, conun: Conun, job: Job, names: Names, titles: JobNames) {
  const { signal } = context;
  const words = wordsFor(context);
  const stream = await readStream(conun, job, signal);
  const tasks = await countTasks(job.client, stream, names, signal);
  // The requester can also read the name of a private stream.
  const name = (await titles.nameOfStream(stream.jobs)) ?? ((await sameName(job, signal)) || undefined);
  const state = (await isStreamCancelled(job, names, signal)) ? "cancelled" : undefined;
  const jobs = stream.jobs.map(({ jobId }) => jobId);
  const text = pairs([
    ["task stream", jobs[0]],
    ["name", name && shortLine(name, 80)],
    ["state", state],
    ["tasks", `${tasks.total} in ${count(jobs.length, "job")}`],
    ["progress", countsText(tasks)],
    [words.isLab ? "used" : "spent", `${words.amount(stream.spent)}${stream.unfinished.length > 0 ? " so far" : ""}`],
  ]);
  return { text, value: { name, state, jobs, tasks, spent: stream.spent } };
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

interface Circumstances {
  readonly name: string | undefined;
  readonly seed: string | undefined;
  readonly postedTime: number;
  readonly windowEnd: number | undefined;
  readonly guarantee: Guarantee | undefined;
  readonly family: Family;
  readonly names: Names;
  readonly now: number;
  /** Whether a machine computes tasks that it has not claimed yet. */
  readonly mayRun: boolean;
}

function progressRows(state: JobState, { names, now, mayRun }: Circumstances): Row[] {
  const actual = names.withStop(state);
  const tasks = taskCounts(actual, now);
  const closed = tasks.done === tasks.total ? "closed; all its tasks are done" : "closed";
  return [
    ["state", state.closed ? closed : actual.closed ? "stopped by the administrator or in the web app" : "open"],
    ["progress", countsText(tasks, mayRun ? "running or waiting" : "waiting")],
  ];
}

const childRows = ({ children }: Family): Row[] =>
  children.map(({ jobId, role = "child", tasks }) => [role, `${shortId(jobId)}, ${count(tasks, "task")}`]);

function describeInLab(state: JobState, circumstances: Circumstances): string {
  const { name, postedTime, guarantee, family, names, now } = circumstances;
  const { spec } = state;
  const batches = batchesOf(state);
  const columns: Columns<BatchState> = {
    batch: ({ batch }) => batch,
    status: (batch) => labStage(stageText(names.withStop(state), batch, now)),
    machines: ({ assignments }) =>
      assignments.map(({ operator, status }) => `${names.label(operator)} ${labStage(status)}`).join(", "),
  };
  return [
    pairs([
      ["job", state.jobId],
      ["name", name],
      [`${family.role} of`, family.parent],
      ["user", names.user(spec.requester)],
      ["tasks", `${spec.taskCount} in batches of ${spec.batchSize}`],
      ["seed", circumstances.seed],
      ["posted", timeText(postedTime)],
      ["data", guarantee && dataText(guarantee.isPrivate)],
      ["used", LAB_WORDS.amount(state.spent)],
      ...progressRows(state, circumstances),
      ...childRows(family),
    ]),
    ...(batches.length === 0 ? [] : ["", table(batches, columns)]),
  ].join("\n");
}

function describeState(state: JobState, circumstances: Circumstances): string {
  const { name, postedTime, windowEnd, guarantee, family, names, now } = circumstances;
  const { spec } = state;
  const actual = names.withStop(state);
  const user = names.user(spec.requester);
  const batches = batchesOf(state);
  const untouched = Math.ceil(Number(spec.taskCount) / spec.batchSize) - batches.length;
  return [
    pairs([
      ["job", state.jobId],
      ["name", name],
      [`${family.role} of`, family.parent],
      ["requester", user === spec.requester ? user : `${user} (${spec.requester})`],
      ["program", spec.programId],
      [
        "tasks",
        `${spec.taskCount} in batches of ${spec.batchSize}, ${spec.replicas} replicas (at most ${spec.maxReplicas})`,
      ],
      ["seed", circumstances.seed],
      ["posted", `${timeText(postedTime)}, in block ${state.postedBlock}`],
      ["claimable until", timeText(spec.postingDeadline)],
      ["guarantee", guarantee === undefined ? "unknown" : guaranteeText(guarantee, spec, names)],
      ["verified by", guarantee?.kind === "pool" ? guarantee.verification : judgeOf(spec)],
      [
        spec.resolver === NOBODY ? "paid after" : "challengeable until",
        windowEnd === undefined ? undefined : timeText(windowEnd),
      ],
      ["funded", `${roughCon(state.funded)}, spent ${roughCon(state.spent)}`],
      ...progressRows(state, circumstances),
      ["unclaimed batches", String(untouched)],
      ...childRows(family),
    ]),
    ...(batches.length === 0 ? [] : ["", table(batches, batchColumns(actual, names, now))]),
  ].join("\n");
}

const batchColumns = (state: JobState, names: Names, now: number): Columns<BatchState> => ({
  batch: ({ batch }) => batch,
  status: (batch) => (stageText(state, batch, now) === "stopped" ? "stopped" : batch.status),
  slots: ({ assignments, slots }) => `${assignments.length}/${slots}`,
  workers: ({ assignments }) =>
    assignments.map(({ operator, status }) => `${names.label(operator)} ${status}`).join(", "),
  paid: ({ paid }) => (paid === undefined ? "" : roughAmount(paid)),
});
