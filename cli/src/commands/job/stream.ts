/** `conun job map --stream`: a map for another program, which reads lines of JSON and holds our standard input. */

import { getJob, guaranteeOf, type Job, type JobId, type RunSummary, type TaskResult } from "@conun/sdk";
import type { Repost } from "@conun/sdk/internal";
import { checkpointNotice } from "@conun/sdk/internal/node";
import { trustedPoolIn } from "@conun/sdk/internal/pools";
import { readNames } from "@conun/sdk/internal/status";
import type { Conun } from "@conun/sdk/node";
import { decodeExtension, ratesOf } from "@conun/sdk/protocol";
import { splitOutput } from "@conun/vm/internal/pack";
import { connect } from "../../connect.ts";
import { cliError } from "../../errors.ts";
import type { Context } from "../../globals.ts";
import { wordsFor } from "../../lab/words.ts";
import { offerToStay } from "../../resident.ts";
import type { SourceOptions } from "../program/source.ts";
import { type AppendOptions, appendingLink, appendTo, withOwnProcess } from "./append.ts";
import type { ContainerOptions } from "./containers/options.ts";
import { jobProgram } from "./containers/program.ts";
import type { InputSource } from "./inputs/inputs.ts";
import { stageInputs } from "./inputs/stage.ts";
import { withInputs } from "./inputs/with-inputs.ts";
import { isKeyed, type KeyedOptions, keepLab, lastLab } from "./last-lab.ts";
import { isCoveredByQuota } from "./plan/quota.ts";
import { findRowForm } from "./plan/row-form.ts";
import { warnOnce } from "./plan/warnings.ts";
import { namesOf } from "./record/program-name.ts";
import { updateRecord } from "./record/record.ts";
import { repostOptions } from "./reposts.ts";
import { left, postingFailed, waitFor } from "./results/collect.ts";
import { finalityOf } from "./results/finality.ts";
import { disputedFailure, guaranteeText } from "./results/guarantee.ts";
import { assuranceFields, evidenceText, forgeriesText } from "./results/summary.ts";
import { runScheduled } from "./scheduled.ts";
import { labFor } from "./scheduler/choose.ts";
import { showDryRun } from "./scheduler/plan.ts";
import { cancelJob } from "./settle/cancel.ts";
import { progressEvents, tell, tellResult, usageFields } from "./stream-events.ts";
import { type SaveOptions, savingFolder } from "./stream-files.ts";
import { watchReader } from "./stream-reader.ts";
import { reviewTrial } from "./stream-review.ts";
import { forgetCheckpoint } from "./submit/checkpoint.ts";
import { chooseSeed } from "./submit/job-seed.ts";
import { type JobOrder, postJob } from "./submit/post.ts";
import { forgetJob } from "./submit/unfinished.ts";
import { type RunSettings, showRun } from "./track/run.ts";

type StreamOptions = AppendOptions &
  InputSource &
  KeyedOptions &
  SaveOptions &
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
    using last = await lastLab(context, opened, options);
    if (last !== undefined) {
      isComplete = await runScheduled(given, { ...last, inputs: opened, reader }, options);
      return;
    }
    await using owned = new AsyncDisposableStack();
    // Before an engine is fetched: the network may not be there.
    const conun = owned.use(await connect(given, { signer: "required" }));
    const yes =
      context.yes ||
      ratesOf(conun.client.chainId, conun.client.money).playMoney ||
      (await isCoveredByQuota(conun.client, given.signal));
    const imports: string[] = [];
    const sent = new Map<string, string>();
    const onSent: SourceOptions["onSent"] = (files) => {
      for (const { name, path } of files) sent.set(name, path);
    };
    const load = await jobProgram(context, program, { ...options, onSent }, (paths) => imports.push(...paths));
    const loaded = await withOwnProcess(context, conun, await load(conun), options);
    if (options.saveFiles !== undefined && options.files !== undefined)
      await tell(context, { event: "sent", files: Object.fromEntries(sent) });
    const formed = await findRowForm(context, conun, loaded, opened, options);
    const { program: staged, inputs } = await stageInputs(context, conun, program, loaded, formed.inputs, options);
    if (await showDryRun(context, conun, { program: staged, inputs, options })) return;
    const lab = await labFor(context, conun, { program: staged, inputs, options });
    if (lab !== undefined) {
      const tried = lab.measured?.results;
      if (options.review && tried)
        await reviewTrial(context, reader, { tried, saves: options.saveFiles !== undefined });
      isComplete = await runScheduled(given, { ...lab, imports, inputs, reader }, options);
      if (!isComplete || !isKeyed(opened, options)) return;
      owned.move();
      keepLab(context, options, { ...lab, imports });
      return;
    }
    const review: JobOrder["review"] = async ({ tried = [], trial, spec }) => {
      if (options.review !== true) return;
      const hasFiles = tried.some(({ output }) => splitOutput(output).files.size > 0);
      const { directory } = hasFiles ? await readNames(conun.client, context.signal) : {};
      const saves = savingFolder(options, spec, directory?.trusted === true) !== undefined;
      await reviewTrial(context, reader, { tried, saves, running: trial && [...trial.running.keys()] });
    };
    let hasTrial = false;
    const onTrial = (): void => {
      hasTrial = true;
    };
    const mayPostEarly = options.review !== true || options.postEarly === true;
    const link = await appendingLink(context, conun, staged, options);
    const order = {
      program: staged,
      inputs,
      options: { ...options, inStream: link },
      out: undefined,
      sending: given.signal,
      review,
      mayPostEarly,
      onTrial,
    };
    await using seed = await chooseSeed(context, conun, order);
    const job = await postJob({ ...context, yes }, conun, { ...order, seed }, bar).catch((error: unknown) => {
      throw postingFailed(context, conun, error);
    });
    if (job === undefined) return;
    const names = await readNames(job.client, undefined);
    const guarantee = guaranteeText(
      guaranteeOf(job.spec, { ...loaded.traits, isPrivate: options.private }),
      job.spec,
      names,
    );
    const { pool } = decodeExtension(job.spec);
    const trusted =
      ((options.check ?? options.confidence) === undefined && trustedPoolIn(names.directory, job.spec) !== undefined) ||
      undefined;
    const saveIn = savingFolder(options, job.spec, names.directory?.trusted === true);
    const announce = async (): Promise<void> => {
      // The reader may end this command as soon as it has the id.
      await updateRecord(job.id, { ...namesOf(program, options), imports }).finally(() =>
        tell(context, { event: "posted", jobId: job.id, guarantee, pool, trusted, appends: link && true }),
      );
      await forgetCheckpoint(inputs, program);
    };
    if (link !== undefined) {
      const parts = { conun, program: staged, first: job, link, reader, saveIn, announce };
      isComplete = await appendTo(given, parts, { ...options, seed: seed.value });
      return;
    }
    await announce();
    const posted = new Set<JobId>([job.id]);
    const onRepost = (repost: Repost): void => void (repost.kind === "posted" && posted.add(repost.jobId));
    const repost = { ...repostOptions(context, options), onRepost };
    try {
      await tellResults(context, conun, job, { ...options, repost, hasTrial }, saveIn);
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
  saveIn: string | undefined,
): Promise<void> {
  const told = new Set<number>();
  const warn = warnOnce(context);
  let isDisputed = false;
  const onDisputed = (): void => {
    isDisputed = true;
  };
  const write = async (result: TaskResult): Promise<void> => {
    told.add(result.index);
    // The reader may end at its last result, and shows only warnings.
    if (result.checkpoint !== undefined) warn(checkpointNotice(job.id));
    // The reader would use it before it sees the error.
    if (isDisputed && result.doubt === "unverified") return;
    await tellResult(context, result, saveIn);
  };
  const hasToldAll = (): boolean => !isDisputed && !hasReposted && told.size >= job.spec.taskCount;
  // Without fraud proofs, no result changes while the job closes.
  const complete = async (): Promise<void> => {
    if (!hasToldAll()) return;
    const { kind } = await job.guarantee({ signal: context.signal });
    if (kind === "pool") await tell(context, { event: "progress", text: "closing the job", complete: true });
  };
  // A silent forger must not keep the reader from its checked results.
  const awaitsDisputes = (): void => {
    if (hasToldAll()) void tell(context, { event: "progress", text: "disputing", complete: true, disputing: true });
  };
  const sink = { write, complete, awaitsDisputes, waits: true, streams: true, onDisputed };
  const bar = progressEvents(context);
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
  if (forgeries.detected > 0) context.out.note(`warning: ${forgeriesText(forgeries, wordsFor(context))}`);
  if (checked.segments !== undefined && checked.segments.confirmed < checked.segments.total)
    context.out.note(`warning: only ${evidenceText(summary)}`);
  const missing = Number(job.spec.taskCount) - told.size;
  if (missing > 0) throw await job.unsolved(missing, { signal: context.signal });
  const disputed = disputedFailure(job.id, summary);
  if (disputed !== undefined) throw disputed;
  await tell(context, {
    event: "done",
    checked,
    forgeries,
    evidence: evidenceText(summary),
    ...assuranceFields(summary),
    ...finalityOf(summary),
    ...usageFields(context, spent),
  });
}

/** Wei that a run may cost in the end; undefined if that is not known yet. */
async function mostCost(job: Job, summary: RunSummary, hasReposted: boolean, signal: AbortSignal) {
  const { cost, settled, unfinished } = summary;
  if (settled !== undefined && unfinished === 0) return cost;
  const { closed } = await job.state({ signal });
  if (hasReposted || !closed || (await job.longRun({ signal })) !== undefined) return undefined;
  return cost + (await getJob(job.client, { jobId: job.id, signal })).reserved;
}
