import { createHash } from "node:crypto";
import { resolve } from "node:path";
import type { Job } from "@conun/sdk";
import type { TaskInput } from "@conun/sdk/internal";
import { featuresOf } from "@conun/sdk/internal/request";
import { sameTasks } from "@conun/sdk/node";
import { decodeExtension } from "@conun/sdk/protocol";
import { decodeContainerProgram } from "@conun/sdk/runtimes";
import { ChunkPlan } from "@conun/sdk/storage";
import { parseInputRegion } from "@conun/vm";
import { withoutCheckpoints } from "@conun/vm/internal";
import { connect } from "../../connect.ts";
import { cliError } from "../../errors.ts";
import type { Context } from "../../globals.ts";
import { wordsFor } from "../../lab/words.ts";
import { doing } from "../../output/activity.ts";
import { count } from "../../output/output.ts";
import type { SourceOptions } from "../program/source.ts";
import type { ContainerOptions } from "./containers/options.ts";
import { jobProgram, withAskedResources } from "./containers/program.ts";
import { checkedOptions } from "./containers/settings.ts";
import { fitToTasks } from "./inputs/stage.ts";
import { attachJob } from "./job-id.ts";
import { folderOf } from "./map.ts";
import type { JobOptions, WaitingOptions } from "./options.ts";
import { requireWholeCommands } from "./placeholders/retry.ts";
import { loadTold } from "./plan/preparing.ts";
import { programName } from "./record/program-name.ts";
import { readRecord, updateRecord } from "./record/record.ts";
import { repostOptions } from "./reposts.ts";
import { postingFailed, writeResults } from "./results/collect.ts";
import { replacedTasks } from "./results/coverage.ts";
import type { ResultWriter } from "./results/results.ts";
import { refreshReused } from "./reuse/earlier-jobs.ts";
import { programIdentity, withProcessors } from "./reuse/identity.ts";
import { forgetCheckpoint } from "./submit/checkpoint.ts";
import { inputsBar } from "./submit/inputs-bar.ts";
import { type JobOrder, postJob } from "./submit/post.ts";

export interface RetryOptions extends JobOptions, WaitingOptions, SourceOptions, ContainerOptions {
  /** Whether tasks that ended with a trap or an exit code are posted too, and not only those without a result. */
  readonly failed?: boolean;
  readonly out?: string;
}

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
  const job = await attachJob(context, conun, id);
  const options = await inheritedOptions(context, job, mended, asked);
  const record = await readRecord(job.id);
  const out = options.out ?? record.folder ?? record.postedFor ?? folderOf(job.id);
  const load =
    mended === undefined ? undefined : await jobProgram(context, mended, { ...options, out, join: record.table?.path });
  const { isDeterministic } = await job.traits(context);
  const likeStoresFiles = !isDeterministic && (await job.manifest(context)).outputs.storesFiles;
  const posting = { ...options, like: job.spec, likeStoresFiles };

  const post = async (tasks: readonly number[], writer: ResultWriter): Promise<Job | undefined> => {
    const indexes = tasks.flatMap((task) => writer.indexOf(task) ?? []);
    if (indexes.length < tasks.length) throw replacedTasks(out);
    await writer.requireRemovable(indexes);
    const which = load === undefined ? ", with the original program; to use a fixed one, give it after the job id" : "";
    context.out.note(`posting ${tasks.length} of ${count(Number(job.spec.taskCount), "task")} again${which}`);
    const original = async (): Promise<Uint8Array> =>
      withAskedResources(withoutCheckpoints(await job.program({ signal })), options);
    const inputs = await inputsOf(job, tasks, signal);
    const program =
      (load && (await fitToTasks(context, conun, await load(conun), inputs.read, options)).program) ??
      (await loadTold(context, conun, await doing(context.out, "fetching the program", false, original)));
    const manifest = await job.manifest({ signal });
    const chosen = { ...posting, confidence: options.confidence ?? manifest.confidence };
    const name = manifest.name || undefined;
    const order = { program, inputs, name, options: chosen, out: undefined, retryOf: await job.state({ signal }) };
    const again = await postJob(context, conun, order, inputsBar(context));
    if (again === undefined) return undefined;
    context.out.note(`job ${wordsFor(context).job(again.id)}`);
    const first = record.command?.program;
    const kept = first === undefined || program.traits.isDeterministic ? first : withProcessors(first, program.bytes);
    await updateRecord(again.id, {
      program: mended === undefined ? record.program : programName(mended, asked),
      name,
      seed: record.seed,
      programIdentity: mended === undefined && asked.mount === undefined ? kept : programIdentity(program, chosen),
    });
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
  if (posted === undefined) {
    const failed = `every task has a result; --failed posts the ${count(writer.outcomes.failed, "task")} that failed`;
    context.out.note(`nothing is posted: ${failure === undefined ? "all tasks succeeded" : failed}`);
  } else if (context.dryRun) return; // its plan was printed
  context.out.result(value, text);
  if (failure !== undefined) throw failure;
}

/** The options of a retry: it stays in the job's pool, keeps its mounts and models, and is private if the job is. Throws as {@link checkedOptions}. */
async function inheritedOptions(
  context: Context,
  job: Job,
  mended: string | undefined,
  asked: RetryOptions,
): Promise<RetryOptions> {
  const { isPrivate } = await job.guarantee(context);
  const { isDeterministic, mounts } = await job.traits(context);
  const isContainer = !isDeterministic;
  if (isContainer && mended !== undefined && !featuresOf(asked).container) {
    const hint = "Add --native, or give an image with --image.";
    throw cliError("USAGE", `The job ran in containers, and ${mended} would run as WebAssembly.`, { hint });
  }
  if (isContainer && mended === undefined && asked.models !== undefined) {
    const hint = "Name the script with --native, or the command with --env or --image.";
    throw cliError("USAGE", "--models changes the image, so the retry needs the program again.", { hint });
  }
  const replaced = isContainer && mended !== undefined ? await job.program(context) : undefined;
  if (replaced !== undefined) requireWholeCommands(replaced, asked);
  const earlierModels = replaced && decodeContainerProgram(replaced).environment.CONUN_MODELS;
  const mount = mounts ? [...mounts, asked.mount ?? []].flat().join(",") : asked.mount;
  const pool = asked.pool ?? (decodeExtension(job.spec).pool || undefined);
  const kept = mended === undefined ? { container: isContainer } : {};
  const inherited = { pool, mount, earlierModels, ...(isPrivate && { private: true }) };
  return checkedOptions(context, mended, { ...asked, ...inherited }, kept);
}

/** Some tasks of a job as the inputs of a map. */
async function inputsOf(job: Job, tasks: readonly number[], signal: AbortSignal): Promise<JobOrder["inputs"]> {
  const read = async function* (): AsyncGenerator<TaskInput> {
    for await (const { region } of sameTasks(job, tasks, signal)) yield parseInputRegion(region);
  };
  const plan = new ChunkPlan();
  for await (const { region } of sameTasks(job, tasks, signal)) plan.add(region.length);
  return {
    read,
    count: tasks.length,
    chunkTasks: plan.chunkTasks,
    place: `retry ${((await readRecord(job.id)).retries?.length ?? 0) + 1} of ${job.id}`,
    stamp: (first, some) =>
      createHash("sha256")
        .update(tasks.slice(first, first + some).join())
        .digest("base64url"),
  };
}
