import type { Job } from "@conun/sdk";
import { pipelines } from "@conun/sdk/internal/node";
import { isAllRevealed } from "@conun/sdk/internal/status";
import { connect } from "../../connect.ts";
import type { Context } from "../../globals.ts";
import { type Words, wordsFor } from "../../lab/words.ts";
import { COMMAND } from "../../name.ts";
import { type Columns, table } from "../../output/output.ts";
import { readRecord } from "../job/record/record.ts";
import { outcome } from "../job/results/results.ts";
import { evidenceOf } from "./evidence.ts";
import { NO_UPLOAD, readPipeline } from "./file.ts";
import { latestSteps } from "./seed.ts";

interface Step {
  readonly step: number;
  readonly program: string | undefined;
  /** Numbers of the steps whose outputs it reads; none: the pipeline's inputs. */
  readonly from: readonly number[];
  readonly jobId: string;
  readonly tasks: number;
  readonly settled: number;
  readonly failed: readonly { readonly task: number; readonly why: string }[];
  /** Wei; with its trials, checks, segments and tasks that ran again. */
  readonly spent: bigint;
  readonly evidence: string;
}

/** `conun pipeline explain FILE`: where each step stands. */
export async function explainCommand(context: Context, path: string): Promise<void> {
  const { signal, out } = context;
  const { steps, names, inputs, findKey, load, out: folder } = await readPipeline(context, path, NO_UPLOAD);
  await inputs.close();
  await using conun = await connect(context, { signer: "required", usesScheduler: true });
  const found: Step[] = [];
  const waiting: string[] = [];
  const unseeded = await load(conun);
  const key = await findKey(conun, unseeded);
  const loaded = await latestSteps({ steps: unseeded, key, out: folder });
  const placed = await (await pipelines()).inspectPipeline(conun, loaded, { key, signal });
  for (const [place, { job, retries, reposts, spent }] of placed.entries()) {
    const step = { step: place + 1, program: names[place], from: (steps[place]?.from ?? []).map((one) => one + 1) };
    if (job === undefined) {
      waiting.push(`step ${step.step}, ${step.program}, has not started`);
      continue;
    }
    const standings = await Promise.all([job, ...retries].map((one) => standingOf(context, one)));
    const reposted = await Promise.all(reposts.map((one) => standingOf(context, one)));
    // Reading the results of a job that is still running would wait for it.
    const hasEnded = [...standings, ...reposted].every((one) => one.hasEnded);
    const tasks = Number(job.spec.taskCount);
    const settled = Math.min(
      tasks,
      standings.reduce((sum, one) => sum + one.settled, 0),
    );
    let failed = hasEnded ? await failuresOf(await conun.withReposts(job, { repost: false }), signal) : [];
    for (const retry of hasEnded ? retries : []) {
      const own = (await readRecord(job.id)).retries?.find(({ jobId }) => jobId === retry.id)?.tasks;
      const retried = new Set(own);
      failed = failed.filter(({ task }) => !retried.has(task));
      for (const { task, why } of await failuresOf(retry, signal)) failed.push({ task: own?.[task] ?? task, why });
    }
    found.push({ ...step, jobId: job.id, tasks, settled, failed, spent, evidence: await evidenceOf(job.id) });
  }
  const [failure] = found.filter(({ failed }) => failed.length > 0);
  const why =
    failure && `to see why a task failed: ${COMMAND} job explain ${failure.jobId} ${failure.failed[0]?.task} --replay`;
  const lines = [found.length === 0 ? undefined : table(found, columnsIn(wordsFor(context))), ...waiting, why];
  const value = { ok: true, steps: found, waiting: waiting.length };
  out.result(value, lines.filter((line) => line !== undefined).join("\n"));
}

/** How many tasks of a job are final, and whether all have ended, final or not. A lab counts every task that has a result. */
async function standingOf(context: Context, job: Job): Promise<{ settled: number; hasEnded: boolean }> {
  const { signal } = context;
  const run = await (await job.longRun({ signal }))?.state({ signal });
  if (run === undefined) {
    const progress = await job.wait({ until: () => true, signal });
    const settled = progress.settled + (wordsFor(context).isLab ? progress.revealed : 0);
    return { settled, hasEnded: progress.done || isAllRevealed(progress) };
  }
  const hasEnded = run.tasks.every(({ status }) => status === "ended" || status === "unsolved");
  return { settled: run.tasks.filter(({ final }) => final).length, hasEnded: hasEnded && run.paused === undefined };
}

async function failuresOf(job: Job, signal: AbortSignal): Promise<Step["failed"][number][]> {
  const results = job.results({ final: false, untilRevealed: true, check: false, drive: false, stream: true, signal });
  // A task comes again if its result is replaced.
  const failed = new Map<number, string>();
  for await (const result of results) {
    const why = outcome(result);
    if (why === "ok") failed.delete(result.index);
    else failed.set(result.index, why);
  }
  return Array.from(failed, ([task, why]) => ({ task, why }));
}

const columnsIn = (words: Words): Columns<Step> => ({
  step: ({ step }) => step,
  program: ({ program }) => program,
  reads: ({ from }) => (from.length === 0 ? "inputs" : from.join(", ")),
  job: ({ jobId }) => words.job(jobId),
  tasks: ({ settled, tasks }) => `${settled}/${tasks}`,
  failed: ({ failed }) => failed.length,
  [words.spent]: ({ spent }) => words.amount(spent),
  checked: ({ evidence }) => evidence,
});
