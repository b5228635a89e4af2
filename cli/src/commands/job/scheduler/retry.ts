/** `conun job retry` for a scheduler's job. The retry is a job of its own, which this machine's record ties to the first. */
import { resolve } from "node:path";
import { duration } from "@conun/cli-kit/internal";
import { failure } from "@conun/sdk";
import type { TaskInput } from "@conun/sdk/internal";
import { SEARCHED } from "@conun/sdk/internal/node";
import type { PayloadHead, Resources } from "@conun/sdk/internal/scheduler";
import { type CheckTally, KeptTasks, NO_CHECKS, termsOf } from "@conun/sdk/internal/streams";
import type { Conun } from "@conun/sdk/node";
import { WASM_PAGE_BYTES } from "@conun/vm/internal";
import { cliError } from "../../../errors.ts";
import type { Context } from "../../../globals.ts";
import { COMMAND } from "../../../name.ts";
import { count, mibText } from "../../../output/output.ts";
import { estimateOptions } from "../options.ts";
import { readRecord, updateRecord } from "../record/record.ts";
import type { ResultWriter } from "../results/results.ts";
import { nothingToRetry, prepareRetry, type Retry, type RetryOptions, retryInputs } from "../retry-plan.ts";
import { refreshReused } from "../reuse/earlier-jobs.ts";
import type { JobOrder } from "../submit/post.ts";
import { forgetJob } from "../submit/unfinished.ts";
import { writeScheduled } from "./collect.ts";
import { type FoundJob, requireAllTasks } from "./find.ts";
import { type ResultSource, renumbered, watched } from "./source.ts";
import { prepareScheduled } from "./submit.ts";

const MIB = 2 ** 20;

interface Parts {
  readonly conun: Conun;
  readonly job: FoundJob;
  readonly kept: KeptTasks;
  readonly head: PayloadHead<"job">;
  readonly retry: Retry;
}

export async function retryScheduled(
  context: Context,
  conun: Conun,
  job: FoundJob,
  mended: string | undefined,
  asked: RetryOptions,
): Promise<void> {
  requireAllTasks(job);
  const kept = new KeptTasks(job.client, job.validator, job, context.signal);
  const { head, bytes } = await kept.description();
  const { traits } = await conun.load(bytes, context.signal);
  const original = { id: job.id, isPrivate: job.isPrivate, traits, pool: undefined, program: async () => bytes };
  const retry = await prepareRetry(context, original, mended, asked);
  const { options, out } = retry;
  let isNeeded = false;
  let failed = 0;
  const again = async (writer: ResultWriter): Promise<ResultSource | undefined> => {
    const tasks = tasksToRetry(writer, job.tasks, options.failed === true);
    isNeeded = tasks.length > 0;
    failed = writer.outcomes.failed;
    return isNeeded ? post(context, { conun, job, kept, head, retry }, tasks, writer) : undefined;
  };
  const earlier = await refreshReused(context, conun, out, options, job.id);
  const settings = { ...options, keepsEdits: true, earlier, again };
  const { value, text, failure } = await writeScheduled(context, watched(job), out, settings);
  if (!isNeeded) context.out.note(nothingToRetry(failed, failure));
  else if (context.dryRun) return;
  context.out.result(value, text);
  if (failure !== undefined) throw failure;
}

/** The job's tasks that the folder has no result of, and on request those that have failed. */
function tasksToRetry(writer: ResultWriter, tasks: number, withFailed: boolean): number[] {
  const failed = new Set(withFailed ? writer.outcomes.failures().map(({ index }) => index) : []);
  return Array.from({ length: tasks }, (_, task) => task).filter((task) => {
    const index = writer.indexOf(task);
    return index !== undefined && (failed.has(index) || writer.outcomes.get(index) === undefined);
  });
}

/** @returns Undefined in a dry run. */
async function post(
  context: Context,
  parts: Parts,
  wanted: readonly number[],
  writer: ResultWriter,
): Promise<ResultSource | undefined> {
  const { conun, job, kept, retry } = parts;
  const resources = await kept.resources();
  const tasks = wanted.filter((task) => resources.has(task));
  const [first] = tasks;
  const lost = `no longer keeps the inputs of ${count(wanted.length - tasks.length, "task")}`;
  const hint = `Repeat the job's \`${COMMAND} job map\` command with the same --out.`;
  if (first === undefined) throw failure("JOB_UNKNOWN", `The server ${lost}.`, { hint });
  if (tasks.length < wanted.length) context.out.note(`warning: the server ${lost}. ${hint}`);
  await writer.requireRemovable(tasks.map((task) => writer.indexOf(task) as number));
  retry.announce(tasks.length, job.tasks);

  const order = await orderOf(parts, tasks, resources.get(first) as Resources);
  if (context.dryRun) return showPlan(context, job, order);
  const submission = await prepareScheduled(context, conun, order);
  if (submission === undefined) {
    const message = "The lab's scheduler cannot run this retry, because of its options.";
    throw cliError("USAGE", message, { hint });
  }
  const link = { jobId: submission.id, tasks };
  await retry.remember(link.jobId, order, order.options.name);
  await updateRecord(job.id, ({ retries = [] }) => ({ folder: resolve(retry.out), retries: [...retries, link] }));
  // From now on, the first job's record leads back to the retry.
  await forgetJob(link.jobId);
  const follow: ResultSource["follow"] = (own, follower) =>
    submission.follow(own, { ...follower, onResult: (result) => follower.onResult(renumbered(result, link)) });
  const checks = (): CheckTally => {
    const tally = submission.checks?.() ?? NO_CHECKS;
    return { ...tally, suspects: tally.suspects.map((task) => tasks[task] as number) };
  };
  return { ...submission, id: job.id, follow, checks };
}

/** A retry keeps the memory and output limits, and a container's time limit if that is above the default. */
async function orderOf(
  { conun, job, kept, head, retry }: Parts,
  tasks: readonly number[],
  { memoryMib, seconds }: Resources,
): Promise<JobOrder> {
  const stream = (): ReturnType<KeptTasks["inputs"]> => kept.inputs(new Set(tasks));
  const program = await retry.program(conun, stream);
  // Input files are held for a job only if they are known before its first task is sent.
  const withFiles: TaskInput[] | undefined = program.traits.inputBytes === undefined ? undefined : [];
  if (withFiles !== undefined) for await (const input of stream()) withFiles.push(input);
  const inputs = { ...(await retryInputs(job.id, tasks)), read: () => withFiles ?? stream(), chunkTasks: 1 };
  const { sandbox, storesFiles, outputBytes } = head;
  const isLong = sandbox === undefined && seconds > termsOf({ program, options: {} }).resources.seconds;
  const options = {
    name: job.title || undefined,
    memory: sandbox === undefined ? memoryMib : (sandbox.pages * WASM_PAGE_BYTES) / MIB,
    maxOutput: storesFiles ? undefined : outputBytes / MIB,
    seconds: isLong ? seconds : undefined,
    ...retry.options,
    // The inputs were searched for secrets when the job was posted.
    allowSecret: [retry.options.allowSecret, SEARCHED.allowSecret].filter(Boolean).join(),
  };
  const { retries = [] } = await readRecord(job.id);
  return { program, inputs, options, out: undefined, continues: [job.id, ...retries.map(({ jobId }) => jobId)] };
}

function showPlan({ out }: Context, { id }: FoundJob, { program, inputs, options }: JobOrder): undefined {
  const terms = termsOf({ program, options: estimateOptions(options) });
  const limits = `${mibText(terms.memoryBytes)} of memory, for at most ${duration(terms.resources.seconds)}`;
  const text = `would run ${count(inputs.count, "task")} with ${limits}\nnothing was sent (--dry-run)`;
  out.result({ ok: true, dryRun: true, retryOf: id, tasks: inputs.count, ...terms }, text);
}
