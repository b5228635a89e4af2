/** What `job run`, `map` and `retry` ask and show while the SDK posts their job. */
import type { EstimateOptions, Job, LoadedProgram } from "@conun/sdk";
import { defaultJobName, Posting, type PostingHooks, type Resumed } from "@conun/sdk/internal/request";
import type { Conun } from "@conun/sdk/node";
import type { Context } from "../../../globals.ts";
import type { ContainerOptions } from "../containers/options.ts";
import type { MapInputs } from "../inputs/inputs.ts";
import { checkedBy, estimateOptions, type JobOptions } from "../options.ts";
import { agreeOnBudget, type Known } from "../plan/budget.ts";
import { showPreparing } from "../plan/preparing.ts";
import { warnOnce } from "../plan/warnings.ts";
import { updateRecord } from "../record/record.ts";
import { ResultsFolder } from "../results/folder.ts";
import { checkTable } from "../results/joined.ts";
import { checkFolder } from "../results/results.ts";
import { requireDistinctNames } from "../results/writable-names.ts";
import { openCheckpoint } from "./checkpoint.ts";
import type { HeldSeed } from "./drawn-seed.ts";
import type { InputsBar } from "./inputs-bar.ts";
import { postingStore } from "./unfinished.ts";

export interface JobOrder
  extends Pick<Known, "rows" | "indexes" | "reused" | "takeOwn" | "mayPostEarly">,
    Pick<PostingHooks, "review">,
    Pick<EstimateOptions, "retryOf"> {
  readonly program: LoadedProgram;
  readonly inputs: Omit<MapInputs, "rows" | "origin" | "notes" | "close">;
  readonly options: JobOptions & Pick<ContainerOptions, "command"> & { readonly wait?: boolean | undefined };
  /** From `chooseSeed`. Undefined if each task has its own. */
  readonly seed?: HeldSeed;
  /** Of a scheduled retry: the first job and its earlier retries. */
  readonly continues?: readonly string[];
  /** Takes the place of the default name. */
  readonly name?: string | undefined;
  /** Folder that takes the results; undefined if it is named after the job, or nobody waits for them. */
  readonly out: string | undefined;
  /** File that takes inputs and results as one table. */
  readonly table?: string | undefined;
  /** Awaited just before the job is paid. */
  readonly onSending?: (jobId: string) => Promise<void>;
  /** Interrupts the posting's transaction, in place of the command's signal. */
  readonly sending?: AbortSignal;
  /** Called if the job is posted with a starter budget, which the trial of this process tops up. */
  readonly onTrial?: () => void;
}

/**
 * Posts a job once that is confirmed, or resumes the one that the same command began before it was interrupted.
 *
 * @returns Undefined if it was a dry run, or `takeOwn` has the results.
 */
export async function postJob(
  context: Context,
  conun: Conun,
  order: JobOrder,
  bar: InputsBar,
): Promise<Job | undefined> {
  const { program, inputs, out } = order;
  const options = { ...order.options, seed: order.seed?.value ?? 0n };
  const chosen = estimateOptions(options);
  const known = { taskCount: inputs.count, onWarning: warnOnce(context) };
  const posting = new Posting(
    conun,
    { program, inputs: inputs.read, options: { ...chosen, ...known, signal: context.signal } },
    { store: postingStore(conun.client, order, options.seed), stamp: () => inputs.stamp(0, inputs.count) },
  );
  const resumed = context.dryRun ? undefined : await posting.resume();
  if (resumed !== undefined) context.out.note(describeResumed(resumed));
  const useSeed = async (jobId: string): Promise<void> => {
    if (order.seed === undefined) return;
    await order.seed.markUsed();
    await updateRecord(jobId, { seed: String(options.seed) });
  };
  if (resumed !== undefined && "job" in resumed) return useSeed(resumed.job.id).then(() => resumed.job);

  // The folder may hold results of the job that is replaced, or such as were compared with its record.
  const replaced = resumed?.kind === "changed" ? undefined : resumed?.jobId;
  const isRepeated = (options.key ?? replaced ?? order.reused) !== undefined;
  await checkDestination(order, isRepeated, context.dryRun);
  const takeOwn: Known["takeOwn"] =
    order.takeOwn &&
    (async (results) => {
      await order.seed?.markUsed();
      await order.takeOwn?.(results);
    });
  const agreed = await agreeOnBudget(context, conun, program, inputs.read, options, { ...order, ...known, takeOwn });
  if (agreed === undefined) return undefined;

  using shown = showPreparing(context.out, program);
  if (agreed.measured === undefined) shown.measuring();
  const storing: EstimateOptions = {
    ...agreed,
    // Not among the options by which an interrupted command is found, because released commands had no default.
    name: options.name ?? order.name ?? defaultJobName(program, chosen, options.command),
    retryOf: order.retryOf,
    checkedBy: checkedBy(options),
    checkpoint: await openCheckpoint(inputs, program.name, options.seed),
    onStored: (progress) => bar.storing(progress, inputs.count),
    onMeasured: (measured) => {
      agreed.onMeasured?.(measured);
      shown.storing();
    },
  };
  const hooks: PostingHooks = {
    signal: order.sending,
    follows: options.wait !== false,
    review: async (prepared) => {
      bar.end();
      await agreed.onPlanned?.(prepared);
      shown.posting();
      await order.review?.(prepared);
      if (replaced !== undefined && out !== undefined) await new ResultsFolder(out).unmark(replaced);
    },
    onSending: async (jobId, { spec, trial }) => {
      await useSeed(jobId);
      await order.onSending?.(jobId);
      if (trial === undefined || trial.topUp === 0n) return;
      await updateRecord(jobId, { budget: String(spec.budget + trial.topUp) });
      order.onTrial?.();
    },
  };
  return await posting.post(storing, hooks).finally(() => bar.end());
}

/** Refuses a job whose results could not be written. @param isRepeated Whether some of them may be there already. */
export async function checkDestination(order: JobOrder, isRepeated: boolean, dryRun = false): Promise<void> {
  const { inputs, out, table, options } = order;
  if (out !== undefined && !dryRun) await checkFolder(out, isRepeated, inputs.files);
  if (options.wait !== false && !dryRun) await requireDistinctNames(out ?? ".", inputs.files ?? []);
  if (table !== undefined) await checkTable(table, isRepeated);
}

function describeResumed(resumed: Resumed<Job>): string {
  const interrupted = "this command was interrupted earlier";
  switch (resumed.kind) {
    case "found":
      return `${interrupted}: resuming the job that it posted`;
    case "posted":
      return `${interrupted}: the job that it had stored is now posted`;
    case "expired":
      return `${interrupted}, and it is too late to post the job that it had stored: starting over`;
    case "lost":
      return `${interrupted}, but this network has neither its job nor its data: starting over`;
    case "changed":
      return `the inputs have changed since this command posted job ${resumed.jobId}, which keeps running; this is a new job`;
  }
}
