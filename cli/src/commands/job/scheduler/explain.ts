/** `conun job explain` for a scheduler's job. */
import { duration } from "@conun/cli-kit/internal";
import { weiOfThreadMicros } from "@conun/sdk/internal";
import { readTaskReport, type TaskReport, WITHDRAWN } from "@conun/sdk/internal/scheduler";
import { describeObstacle, describeReason, StatusReader } from "@conun/sdk/internal/status";
import { explanationOf, JobCodec, replayTask, type ScheduledResult } from "@conun/sdk/internal/streams";
import type { Conun } from "@conun/sdk/node";
import { networkOf } from "../../../connect.ts";
import type { Context } from "../../../globals.ts";
import { labStage } from "../../../lab/stages.ts";
import { LAB_WORDS } from "../../../lab/words.ts";
import { COMMAND } from "../../../name.ts";
import { count, mibText, pairs, type Row } from "../../../output/output.ts";
import { quotedEnd } from "../../../output/words.ts";
import { shortId } from "../job-id.ts";
import { readRecord } from "../record/record.ts";
import { taskInJob } from "../record/task-numbers.ts";
import { outcome } from "../results/results.ts";
import { replayLog, replayRows } from "../track/replay-match.ts";
import { labelled } from "../track/whereabouts.ts";
import { type FoundJob, readerOf } from "./find.ts";
import { guaranteeFor } from "./source.ts";

interface Explained {
  readonly decoded?: ScheduledResult | undefined;
  readonly value: object;
  readonly rows: readonly Row[];
  readonly logEnd?: string | undefined;
}

export async function explainScheduled(
  context: Context,
  conun: Conun,
  job: FoundJob,
  index: number,
  replay: boolean,
): Promise<void> {
  const logs = `${COMMAND} job logs ${shortId(job.id)} ${index}`;
  const task = taskInJob(await readRecord(job.id), index);
  const report = await readTaskReport(job.validator, job, task, context.signal);
  const explained = await ("result" in report ? ended(context, job, report) : unfinished(context, conun, job, report));
  const { value, rows, logEnd, decoded } = explained;
  const explanation = explanationOf(job, task, report);
  const stopped = explanation.stage === "refunded";
  const stage = stopped ? "waiting" : explanation.stage;
  const replayed = replay ? await replayHere(context, job, task, decoded) : undefined;
  const text = pairs([
    ["task", `${index}${task === index ? "" : ` (${task} of this job)`}`],
    ["stage", stopped ? "stopped" : labStage(stage)],
    ...rows,
    ["log", stage === "waiting" ? undefined : logs],
    ...(replayed?.rows ?? []),
  ]);
  context.out.result(
    {
      ...{ ok: true, jobId: job.id, ...explanation, stage, stopped, guarantee: guaranteeFor(job), obstacles: [] },
      ...{ ...value, replay: replayed?.value },
    },
    [text, replayed?.log ?? logEnd].filter(Boolean).join("\n\n"),
  );
}

/** Runs the task on this machine, and compares its ending and its output with the job's result. */
async function replayHere(
  context: Context,
  job: FoundJob,
  task: number,
  result: ScheduledResult | undefined,
): Promise<{ readonly value: object; readonly rows: readonly Row[]; readonly log: string }> {
  await using reader = await readerOf(context, job);
  const replayed = await replayTask(job, task, { ...job, client: reader.client, signal: context.signal });
  const isComparable = result !== undefined && (result.stored ?? replayed.largeOutputBytes) === undefined;
  const matches = isComparable
    ? outcome(result) === outcome(replayed) && Buffer.compare(result.output, replayed.output) === 0
    : undefined;
  const verdict = matches ? "matches the local run" : "differs from the local run";
  return {
    value: { ...replayed, matches },
    rows: [
      ...replayRows(replayed, LAB_WORDS.ending(outcome(replayed))),
      ["published result", isComparable ? verdict : "not compared"],
    ],
    log: replayLog(replayed),
  };
}

async function unfinished(
  context: Context,
  conun: Conun,
  job: FoundJob,
  { machines, resources }: Extract<TaskReport, { readonly machines: unknown }>,
): Promise<Explained> {
  const { threads, memoryMib, gpus, seconds } = resources;
  const parts = [count(threads, "thread"), memoryMib && mibText(memoryMib * 2 ** 20), gpus && count(gpus, "GPU")];
  const needs = `${parts.filter(Boolean).join(", ")}, for at most ${duration(seconds)}`;
  const value = { resources };
  if (machines.length > 0)
    return {
      value,
      rows: [
        ["machine", machines.join(", ")],
        ["limits", needs],
      ],
    };
  if (job.isPaused) {
    const advice = `the budget is used up; \`${COMMAND} job fund ${shortId(job.id)} AMOUNT\` continues the job`;
    return { value, rows: [["why", advice]] };
  }
  if (job.status === "closing" || job.status === "cancelled") {
    const advice = `the job was cancelled; \`${COMMAND} job retry ${shortId(job.id)}\` runs its remaining tasks`;
    return { value, rows: [["because", advice]] };
  }
  const { storage = [] } = await networkOf(context);
  const { queue } = await new StatusReader(conun.client, { storage }).read(context.signal);
  const reasons = queue.flatMap(({ jobs }) => jobs).find(({ jobId }) => jobId === job.id)?.waitingFor ?? [];
  const obstacles = job.obstacle === undefined ? [] : [describeObstacle(job.obstacle, job.detail)];
  // The job's own obstacles are among the reasons too.
  const ofMachines = reasons.filter(({ machines }) => machines.length > 0).map(describeReason);
  const rows: Row[] = [["limits", needs], ...labelled("why", [...obstacles, ...ofMachines])];
  return { value: { ...value, obstacles, reasons }, rows };
}

async function ended(
  context: Context,
  job: FoundJob,
  { result, output }: Extract<TaskReport, { readonly result: unknown }>,
): Promise<Explained> {
  const { machine, micros } = result;
  if (result.code === WITHDRAWN) {
    return { value: {}, rows: [["because", "its program has withdrawn it"]] };
  }
  const isReadable = job.isOwn || !job.isPrivate;
  const encoded = isReadable && output !== undefined ? Buffer.from(output, "base64") : undefined;
  await using reader = encoded && (await readerOf(context, job));
  const codec = new JobCodec({ ...job, client: reader?.client ?? job.client, signal: context.signal });
  const decoded = encoded && (await codec.decodeResult(result.index, result, encoded)).result;
  const missing = isReadable ? "the server no longer keeps it" : "private";
  const { kind, code, trap, reason, log } = decoded ?? {};
  const paid = weiOfThreadMicros(micros);
  return {
    decoded,
    value: { result: decoded && { kind, code, trap, reason } },
    rows: [
      ["machine", machine],
      ["result", decoded === undefined ? missing : LAB_WORDS.ending(outcome(decoded))],
      ["reason", reason],
      ["used", LAB_WORDS.amount(paid)],
    ],
    logEnd: log?.length ? quotedEnd(log) : undefined,
  };
}
