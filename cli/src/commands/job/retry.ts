import { resolve } from "node:path";
import type { Job } from "@conun/sdk";
import type { TaskInput } from "@conun/sdk/internal";
import { sameTasks } from "@conun/sdk/node";
import { decodeExtension } from "@conun/sdk/protocol";
import { ChunkPlan } from "@conun/sdk/storage";
import { parseInputRegion } from "@conun/vm";
import { connect } from "../../connect.ts";
import { cliError } from "../../errors.ts";
import type { Context } from "../../globals.ts";
import { wordsFor } from "../../lab/words.ts";
import { attachJob } from "./job-id.ts";
import { updateRecord } from "./record/record.ts";
import { repostOptions } from "./reposts.ts";
import { postingFailed, writeResults } from "./results/collect.ts";
import { replacedTasks } from "./results/coverage.ts";
import type { ResultWriter } from "./results/results.ts";
import { nothingToRetry, prepareRetry, type RetryOptions, retryInputs } from "./retry-plan.ts";
import { refreshReused } from "./reuse/earlier-jobs.ts";
import { findScheduled } from "./scheduler/find.ts";
import { retryScheduled } from "./scheduler/retry.ts";
import { forgetCheckpoint } from "./submit/checkpoint.ts";
import { inputsBar } from "./submit/inputs-bar.ts";
import { type JobOrder, postJob } from "./submit/post.ts";

/** `conun job retry JOB [PROGRAM]`: posts again what has no result, or has failed, and puts the results among the others. */
export async function retryCommand(
  context: Context,
  id: string,
  mended: string | undefined,
  asked: RetryOptions,
): Promise<void> {
  const { signal } = context;
  if (mended === undefined && (asked.files ?? asked.lang ?? asked.native) !== undefined) {
    throw cliError("USAGE", `${asked.native ? "--native needs" : "--files and --lang need"} a program.`, {
      hint: "Give the program after the job id.",
    });
  }
  if (mended === undefined && asked.requirements !== undefined)
    context.out.note("warning: --requirements has no effect without a program after the job id");
  await using conun = await connect(context, { signer: "required" });
  const scheduled = await findScheduled(context, conun, id);
  if (scheduled !== undefined) return await retryScheduled(context, conun, scheduled, mended, asked);
  const job = await attachJob(context, conun, id);
  const { isPrivate } = await job.guarantee(context);
  const traits = await job.traits(context);
  const pool = decodeExtension(job.spec).pool || undefined;
  const original = { id: job.id, isPrivate, traits, pool, program: () => job.program({ signal }) };
  const retry = await prepareRetry(context, original, mended, asked);
  const { options, out } = retry;
  const likeStoresFiles = !traits.isDeterministic && (await job.manifest(context)).outputs.storesFiles;
  const posting = { ...options, like: job.spec, likeStoresFiles };

  const post = async (tasks: readonly number[], writer: ResultWriter): Promise<Job | undefined> => {
    const indexes = tasks.flatMap((task) => writer.indexOf(task) ?? []);
    if (indexes.length < tasks.length) throw replacedTasks(out);
    await writer.requireRemovable(indexes);
    retry.announce(tasks.length, Number(job.spec.taskCount));
    const inputs = await inputsOf(job, tasks, signal);
    const program = await retry.program(conun, inputs.read);
    const manifest = await job.manifest({ signal });
    const chosen = { ...posting, confidence: options.confidence ?? manifest.confidence };
    const name = manifest.name || undefined;
    const order = { program, inputs, name, options: chosen, out: undefined, retryOf: await job.state({ signal }) };
    const again = await postJob(context, conun, order, inputsBar(context));
    if (again === undefined) return undefined;
    context.out.note(`job ${wordsFor(context).job(again.id)}`);
    await retry.remember(again.id, order, name);
    await updateRecord(job.id, { folder: resolve(out) });
    for (const index of indexes) await writer.remove(index);
    await forgetCheckpoint(inputs, program.name);
    return again;
  };
  let posted: Promise<Job | undefined> | undefined;
  const { value, text, failure, writer } = await writeResults(context, conun, job, out, {
    ...options,
    ...(context.dryRun && { final: false, settle: false }),
    keepsEdits: true,
    earlier: await refreshReused(context, conun, out, options, job.id),
    repost: repostOptions(context, posting),
    retry: {
      failed: options.failed,
      post: (tasks, writer) => {
        posted = post(tasks, writer);
        return posted;
      },
    },
  }).catch(async (error: unknown) => {
    // A failure of the posting is about the retry, not about the original job.
    await posted?.catch((cause: unknown) => Promise.reject(postingFailed(context, conun, cause)));
    throw error;
  });
  if (posted === undefined) context.out.note(nothingToRetry(writer.outcomes.failed, failure));
  else if (context.dryRun) return; // its plan was printed
  context.out.result(value, text);
  if (failure !== undefined) throw failure;
}

/** Some tasks of a job as the inputs of a map. */
async function inputsOf(job: Job, tasks: readonly number[], signal: AbortSignal): Promise<JobOrder["inputs"]> {
  const read = async function* (): AsyncGenerator<TaskInput> {
    for await (const { region } of sameTasks(job, tasks, signal)) yield parseInputRegion(region);
  };
  const plan = new ChunkPlan();
  for await (const { region } of sameTasks(job, tasks, signal)) plan.add(region.length);
  return { read, chunkTasks: plan.chunkTasks, ...(await retryInputs(job.id, tasks)) };
}
