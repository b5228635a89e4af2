import { resolve } from "node:path";
import { ConunError, isContractError, type Job, type LoadedProgram, type PreparedJob } from "@conun/sdk";
import type { Conun } from "@conun/sdk/node";
import type { Context } from "../../../globals.ts";
import type { MapInputs } from "../inputs/inputs.ts";
import { estimateOptions, type JobOptions } from "../options.ts";
import { agreeOnBudget, type Known } from "../plan/budget.ts";
import { updateRecord } from "../record/record.ts";
import { checkTable } from "../results/joined.ts";
import { unmark } from "../results/not-final.ts";
import { checkFolder } from "../results/results.ts";
import { openCheckpoint } from "./checkpoint.ts";
import type { InputsBar } from "./inputs-bar.ts";
import { postAgreed } from "./post.ts";
import { forgetJob, type UnfinishedJob, UnfinishedMap } from "./unfinished.ts";

export interface MapOrder extends Pick<Known, "rows" | "takeOwn" | "mayPostEarly"> {
  readonly program: LoadedProgram;
  readonly inputs: Omit<MapInputs, "rows" | "notes" | "close">;
  readonly options: JobOptions;
  /** Folder that takes the results; undefined if it is named after the job, or nobody waits for them. */
  readonly out: string | undefined;
  /** File that takes inputs and results as one table. */
  readonly table?: string | undefined;
  /** Alone interrupts the transaction that posts it: whoever is to cancel a job has to hear that it is there. */
  readonly sending?: AbortSignal;
  /** Called if the job is posted with a starter budget, which the trial of this process tops up. */
  readonly onTrial?: () => void;
  /** Gets the job with the results of its local trial so far. Nothing is posted before it resolves, or if it rejects. */
  readonly review?: ((prepared: PreparedJob) => Promise<void>) | undefined;
}

/**
 * Stores and posts a map, once that is confirmed. What an interrupted run of the same command has begun is taken up: inputs
 * that are stored are not stored again, and a job that was posted, or may have been, is never posted a second time.
 *
 * @returns Undefined if it was a dry run, or `takeOwn` has the results.
 */
export async function postMap(
  context: Context,
  conun: Conun,
  order: MapOrder,
  bar: InputsBar,
): Promise<Job | undefined> {
  const { program, inputs, options, out } = order;
  const { signal } = context;
  const chosen = estimateOptions(options);
  const place = out === undefined ? null : resolve(out);
  const unfinished = new UnfinishedMap(conun.client, [program.id, program.name, inputs.place, place, chosen]);
  const before = context.dryRun || options.key !== undefined ? undefined : await unfinished.read();
  const job = before && (await takeUp(context, conun, order, unfinished, before));
  if (typeof job === "object") return job;
  const repeated = options.key !== undefined || job === "anew";
  if (out !== undefined && !context.dryRun) await checkFolder(out, repeated, inputs.files);
  if (order.table !== undefined) await checkTable(order.table, repeated);
  const known = { taskCount: inputs.count, rows: order.rows, takeOwn: order.takeOwn, mayPostEarly: order.mayPostEarly };
  const agreed = await agreeOnBudget(context, conun, program, inputs.read, options, known);
  if (agreed === undefined) return undefined;
  const checkpoint = await openCheckpoint(inputs, program.name, options.seed);
  const onStored: typeof chosen.onStored = (progress) => bar.storing(progress, inputs.count);
  const posting = { ...chosen, ...agreed, checkpoint, onStored, signal };
  try {
    return await postAgreed(context, conun, { program, inputs: inputs.read() }, posting, async (prepared) => {
      bar.end();
      await order.review?.(prepared);
      if (before !== undefined && job === "anew") {
        await forgetJob(before.jobId);
        if (out !== undefined) await unmark(out, before.jobId);
      }
      const kept = await unfinished.keep(prepared, stampOf(inputs));
      const sending = { ...posting, signal: order.sending ?? signal };
      const { tried = [], trial } = prepared;
      // A job that its trial has cancelled is not resumed.
      trial?.ended.catch(() => unfinished.forget()).catch(() => undefined);
      // The same command may have planned the job in another process, which then acts on its own trial.
      const isOwn = kept.spec.salt === prepared.spec.salt;
      if (!isOwn) trial?.stop();
      else if (trial !== undefined && trial.topUp > 0n) {
        await updateRecord(kept.jobId, { budget: String(kept.spec.budget + trial.topUp) });
        order.onTrial?.();
      }
      return submit(conun, unfinished, { ...kept, tried, trial: isOwn ? trial : undefined }, sending);
    });
  } finally {
    bar.end();
  }
}

const stampOf = (inputs: MapOrder["inputs"]) => inputs.stamp(0, inputs.count);

async function submit(
  conun: Conun,
  unfinished: UnfinishedMap,
  job: Parameters<Conun["submit"]>[0],
  { prepaid, signal }: Pick<ReturnType<typeof estimateOptions>, "prepaid" | "signal">,
): Promise<Job> {
  try {
    return await conun.submit(job, { prepaid, signal });
  } catch (error) {
    if (isContractError(error)) await unfinished.forget(); // it is refused for good, and planned anew the next time
    throw error;
  }
}

/**
 * The job of an interrupted run of the same command, if it is the one that is wanted.
 *
 * @returns `anew` if it is, but has to be stored and posted again: some of its results may be there already.
 */
async function takeUp(
  context: Context,
  conun: Conun,
  { program, inputs, options }: MapOrder,
  unfinished: UnfinishedMap,
  before: UnfinishedJob,
): Promise<Job | "anew" | undefined> {
  const { signal, out } = context;
  const same =
    before.stamp === stampOf(inputs) ||
    (await conun.isSameWork(before, program, inputs.read(), { ...estimateOptions(options), signal }));
  const job = await conun.resume(before, { signal });
  if (same && job !== undefined) {
    out.note("this command was interrupted earlier: resuming the job that it posted");
    return job;
  }
  if (same && before.spec.postingDeadline > Date.now() / 1000) {
    try {
      const posted = await submit(conun, unfinished, before, { prepaid: options.prepaid, signal });
      out.note("this command was interrupted earlier: the job that it had stored is now posted");
      return posted;
    } catch (error) {
      // Local networks cannot be told apart by chain and market, and each begins with an empty storage.
      if (!(error instanceof ConunError) || error.code !== "HINT_UNREACHABLE") throw error;
      out.note(
        "this command was interrupted earlier, but this network has neither its job nor its data: starting over",
      );
    }
  }
  if (same) return "anew";
  if (job !== undefined) {
    out.note(`the inputs have changed since this command posted job ${job.id}, which keeps running; this is a new job`);
  }
  await unfinished.forget();
  return undefined;
}
