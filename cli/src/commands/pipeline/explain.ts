import { roughCon } from "@conun/cli-kit";
import type { Job } from "@conun/sdk";
import { connect } from "../../connect.ts";
import type { Context } from "../../globals.ts";
import { COMMAND } from "../../name.ts";
import { type Columns, table } from "../../output/output.ts";
import { outcome } from "../job/results/results.ts";
import { readPipeline } from "./file.ts";

interface Step {
  readonly step: number;
  readonly program: string | undefined;
  /** Numbers of the steps whose outputs it reads; none: the pipeline's inputs. */
  readonly from: readonly number[];
  readonly jobId: string;
  readonly tasks: number;
  readonly settled: number;
  readonly failed: readonly { readonly task: number; readonly why: string }[];
  /** Wei; what it cost to run tasks again is in it. */
  readonly spent: bigint;
}

/** `conun pipeline explain FILE`: where each step stands. */
export async function explainCommand(context: Context, path: string): Promise<void> {
  const { signal, out } = context;
  const { steps, names, inputs, key } = await readPipeline(context, path);
  await inputs.close();
  await using conun = await connect(context, { signer: "required" });
  const found: Step[] = [];
  const waiting: string[] = [];
  for (const [place, [job, ...again]] of (await conun.pipelineJobs(steps, { key, signal })).entries()) {
    const step = { step: place + 1, program: names[place], from: (steps[place]?.from ?? []).map((one) => one + 1) };
    if (job === undefined) {
      waiting.push(`step ${step.step}, ${step.program}, has not started`);
      continue;
    }
    const { tasks, settled, done, spent: own } = await job.wait({ until: () => true, signal });
    let spent = own;
    for (const other of again) spent += (await other.state({ signal })).spent;
    const failed = done ? await failuresOf(await conun.withReposts(job, { repost: false }), signal) : [];
    found.push({ ...step, jobId: job.id, tasks, settled, failed, spent });
  }
  const [failure] = found.filter(({ failed }) => failed.length > 0);
  const why =
    failure && `to see why a task failed: ${COMMAND} job explain ${failure.jobId} ${failure.failed[0]?.task} --replay`;
  const lines = [found.length === 0 ? undefined : table(found, COLUMNS), ...waiting, why];
  const value = { ok: true, steps: found, waiting: waiting.length };
  out.result(value, lines.filter((line) => line !== undefined).join("\n"));
}

async function failuresOf(job: Job, signal: AbortSignal): Promise<Step["failed"]> {
  const failed: { task: number; why: string }[] = [];
  for await (const result of job.results({ check: false, signal })) {
    const why = outcome(result);
    if (why !== "ok") failed.push({ task: result.index, why });
  }
  return failed;
}

const COLUMNS: Columns<Step> = {
  step: ({ step }) => step,
  program: ({ program }) => program,
  reads: ({ from }) => (from.length === 0 ? "inputs" : from.join(", ")),
  job: ({ jobId }) => jobId,
  tasks: ({ settled, tasks }) => `${settled}/${tasks}`,
  failed: ({ failed }) => failed.length,
  spent: ({ spent }) => roughCon(spent),
};
