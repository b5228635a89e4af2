/** `conun job map --stream`: a map for another program, which reads lines of JSON and holds our standard input. */

import { getJob, guaranteeOf, type Job, type JobId, type Repost, type RunSummary, type TaskResult } from "@conun/sdk";
import { stopWaitingOn } from "@conun/sdk/internal";
import { readNames } from "@conun/sdk/internal/status";
import type { Conun } from "@conun/sdk/node";
import { decodeExtension, ratesOf } from "@conun/sdk/protocol";
import { printableName } from "@conun/vm/internal";
import { splitOutput } from "@conun/vm/pack";
import { connect } from "../../connect.ts";
import { cliError } from "../../errors.ts";
import type { Context } from "../../globals.ts";
import { toJson } from "../../output/output.ts";
import { mayStay, offerToStay } from "../../resident.ts";
import type { SourceOptions } from "../program/source.ts";
import type { ContainerOptions } from "./containers/options.ts";
import { jobProgram } from "./containers/program.ts";
import type { InputSource } from "./inputs/inputs.ts";
import { stageInputs } from "./inputs/stage.ts";
import { withInputs } from "./inputs/with-inputs.ts";
import { getCommandText } from "./job-id.ts";
import type { JobOptions, WaitingOptions } from "./options.ts";
import { isCoveredByQuota } from "./plan/quota.ts";
import { findRowForm } from "./plan/row-form.ts";
import { programName } from "./record/program-name.ts";
import { updateRecord } from "./record/record.ts";
import { repostOptions } from "./reposts.ts";
import { left, postingFailed, waitFor } from "./results/collect.ts";
import { disputedFailure, guaranteeText } from "./results/guarantee.ts";
import { trapOf } from "./results/outcomes.ts";
import { outcome } from "./results/results.ts";
import { evidenceText, forgeriesText } from "./results/summary.ts";
import { cancelJob } from "./settle/cancel.ts";
import { base64Of, outputFields } from "./stream-output.ts";
import { forgetCheckpoint } from "./submit/checkpoint.ts";
import { type JobOrder, postJob } from "./submit/post.ts";
import { forgetJob } from "./submit/unfinished.ts";
import { type RunSettings, showRun } from "./track/run.ts";

type StreamOptions = JobOptions &
  InputSource &
  WaitingOptions &
  SourceOptions &
  ContainerOptions & { readonly review?: boolean; readonly postEarly?: boolean };

export async function streamCommand(given: Context, program: string, options: StreamOptions): Promise<void> {
  if ([options.lines, options.csv, options.jsonl].includes("-")) {
    throw cliError("USAGE", "With --stream, standard input cancels the job.", { hint: "Put the inputs into a file." });
  }
  using reader = watchReader();
  const context = { ...given, signal: AbortSignal.any([given.signal, reader.gone]) };
  let isComplete = false;
  await withInputs(context, program, options, async (opened, bar) => {
    // Before an engine is fetched: the network may not be there.
    await using conun = await connect(given, { signer: "required" });
    const yes =
      context.yes ||
      ratesOf(conun.client.chainId, conun.client.money).playMoney ||
      (await isCoveredByQuota(conun.client, given.signal));
    const imports: string[] = [];
    const load = await jobProgram(context, program, options, (paths) => imports.push(...paths));
    const loaded = await load(conun);
    const formed = await findRowForm(context, conun, loaded, opened, options);
    const { program: staged, inputs } = await stageInputs(context, conun, program, loaded, formed.inputs, options);
    const warnOfFiles = fileWarning(context);
    const review: JobOrder["review"] = async ({ tried = [], trial }) => {
      for (const one of tried) warnOfFiles(one);
      if (options.review !== true) return;
      const results = tried.map((one) => ({
        ...resultFields(one.task, { ...one, trap: trapOf(one) }),
        stdoutBase64: base64Of(splitOutput(one.output).stdout),
      }));
      const running = trial && [...trial.running.keys()];
      await Promise.all([reader.approval(context.signal), tell(context, { event: "trial", results, running })]);
    };
    let hasTrial = false;
    const onTrial = (): void => {
      hasTrial = true;
    };
    const mayPostEarly = options.review !== true || options.postEarly === true;
    const order = {
      program: staged,
      inputs,
      options,
      out: undefined,
      sending: given.signal,
      review,
      mayPostEarly,
      onTrial,
    };
    const job = await postJob({ ...context, yes }, conun, order, bar).catch((error: unknown) => {
      throw postingFailed(context, conun, error);
    });
    if (job === undefined) return;
    const guarantee = guaranteeText(
      guaranteeOf(job.spec, { ...loaded.traits, isPrivate: options.private }),
      job.spec,
      await readNames(job.client, undefined),
    );
    // The reader may end this command as soon as it has the id.
    await updateRecord(job.id, { program: programName(program, options), imports }).finally(() =>
      tell(context, { event: "posted", jobId: job.id, guarantee, pool: decodeExtension(job.spec).pool }),
    );
    await forgetCheckpoint(inputs, program);
    const posted = new Set<JobId>([job.id]);
    const onRepost = (repost: Repost): void => void (repost.kind === "posted" && posted.add(repost.jobId));
    const repost = { ...repostOptions(context, options), onRepost };
    try {
      await tellResults(context, conun, job, { ...options, final: true, repost, hasTrial }, warnOfFiles);
      isComplete = true;
    } catch (error) {
      if (!reader.gone.aborted) throw error;
      for (const id of posted) {
        const one = id === job.id ? job : await conun.attach(id, { signal: given.signal });
        const { value, text } = await cancelJob(given, one).catch((cause: unknown) => {
          throw left(cause, one, true);
        });
        given.out.note(`cancelled: ${text}`);
        await tell(given, { event: "cancelled", ...value });
      }
    }
  });
  if (isComplete && !context.signal.aborted) offerToStay();
}

/** A task that fails is a result like others. @throws As `waitFor`, and where tasks stay without a result. */
export async function tellResults(
  context: Context,
  conun: Conun,
  job: Job,
  options: RunSettings,
  onResult: (result: TaskResult, jobId: JobId) => void,
): Promise<void> {
  const told = new Set<number>();
  let isDisputed = false;
  const onDisputed = (): void => {
    isDisputed = true;
  };
  const write = async (result: TaskResult): Promise<void> => {
    told.add(result.index);
    // The reader would use it before it sees the error.
    if (isDisputed && result.doubt === "unverified") return;
    onResult(result, job.id);
    const output = await outputFields(result, (event) => tell(context, event), context.signal);
    await tell(context, { event: "result", ...resultFields(result.index, result), ...output });
  };
  // Without fraud proofs, no result changes while the job closes.
  const complete = async (): Promise<void> => {
    if (isDisputed || hasReposted || told.size < job.spec.taskCount) return;
    const { kind } = await job.guarantee({ signal: context.signal });
    if (kind === "pool") await tell(context, { event: "progress", text: "closing the job", complete: true });
  };
  const sink = { write, complete, waits: true, streams: true, onDisputed };
  const bar = {
    tell: (_: number, text: string) => void tell(context, { event: "progress", text }),
    end: () => undefined,
  };
  let hasReposted = false;
  const onRepost = (repost: Repost): void => {
    hasReposted = true;
    options.repost?.onRepost?.(repost);
  };
  const summary = await waitFor(context, conun, job, { ours: true, bar }, (screen) =>
    showRun(screen, conun, job, { ...sink, showsLogs: true }, { ...options, repost: { ...options.repost, onRepost } }),
  );
  const { checked, forgeries, cost: spent } = summary;
  const most = await mostCost(job, summary, hasReposted, context.signal).catch(() => undefined);
  await tell(context, { event: "cost", spent, most });
  await forgetJob(job.id);
  if (forgeries.detected > 0) context.out.note(`warning: ${forgeriesText(forgeries)}`);
  if (checked.segments !== undefined && checked.segments.confirmed < checked.segments.total)
    context.out.note(`warning: only ${evidenceText(summary)}`);
  const missing = Number(job.spec.taskCount) - told.size;
  if (missing > 0) throw await job.unsolved(missing, { signal: context.signal });
  const disputed = disputedFailure(job.id, summary);
  if (disputed !== undefined) throw disputed;
  await tell(context, { event: "done", checked, forgeries, evidence: evidenceText(summary) });
}

/** Wei that a run may cost in the end; undefined if that is not known yet. */
async function mostCost(job: Job, summary: RunSummary, hasReposted: boolean, signal: AbortSignal) {
  const { cost, settled, unfinished } = summary;
  if (settled !== undefined && unfinished === 0) return cost;
  const { closed } = await job.state({ signal });
  if (hasReposted || !closed || (await job.longRun({ signal })) !== undefined) return undefined;
  return cost + (await getJob(job.client, { jobId: job.id, signal })).reserved;
}

/** Warns once of a result with files: events carry only what a task printed. */
export function fileWarning({ out }: Context): (result: Pick<TaskResult, "output" | "stored">, jobId?: JobId) => void {
  let hasWarned = false;
  return ({ output, stored }, jobId) => {
    const [name] = hasWarned ? [] : (stored ?? splitOutput(output)).files.keys();
    if (name === undefined) return;
    hasWarned = true;
    const advice = `return or print the data instead, or download the files with ${getCommandText(jobId ?? "JOB", undefined)}`;
    out.note(
      `warning: a task wrote the file "${printableName(name)}", but files are not delivered with the results; ${advice}`,
    );
  };
}

function resultFields(index: number, result: Pick<TaskResult, "kind" | "code" | "trap" | "steps" | "log" | "reason">) {
  const log = result.log?.length ? new TextDecoder().decode(result.log) : result.reason;
  return { index, outcome: outcome(result), steps: result.steps, log };
}

/** That nobody reads any more is heard by {@link watchReader}. */
export const tell = ({ out }: Context, event: Readonly<Record<string, unknown>>): Promise<void> =>
  out.raw(Buffer.from(`${toJson(event)}\n`)).catch(() => undefined);

interface Reader extends Disposable {
  readonly gone: AbortSignal;
  /** Resolves when the reader writes `y`, which at any other time cancels like every byte. */
  approval(signal: AbortSignal): Promise<void>;
}

/** Hears when the reader wants no more, or has died. A broken pipe does not end this command, which has a job to cancel. */
export function watchReader(): Reader {
  const gone = new AbortController();
  stopWaitingOn(gone.signal);
  const leave = (): void => gone.abort(cliError("INTERRUPTED", "Cancelled through standard input; nothing was spent."));
  let approve: (() => void) | undefined;
  const hear = (data: Buffer): void => {
    (data.toString() === "y" && approve !== undefined ? approve : leave)();
    approve = undefined;
  };
  const approval = (signal: AbortSignal): Promise<void> =>
    new Promise((resolve, reject) => {
      signal.throwIfAborted();
      signal.addEventListener("abort", () => reject(signal.reason), { once: true });
      approve = resolve;
    });
  process.stdin.on("data", hear).on("end", leave).on("error", leave).resume();
  if (process.stdin.readableEnded) leave();
  for (const stream of [process.stdout, process.stderr]) stream.removeAllListeners("error").on("error", leave);
  const release = (): void => {
    if (mayStay() && !gone.signal.aborted)
      process.stdin.off("data", hear).off("end", leave).off("error", leave).pause();
    else process.stdin.destroy();
  };
  return { gone: gone.signal, approval, [Symbol.dispose]: release };
}
