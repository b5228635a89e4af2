import { roughCon, withoutCursor } from "@conun/cli-kit/internal";
import { describeError, type Job, type LoadedProgram, type TaskResult } from "@conun/sdk";
import { keyOf } from "@conun/sdk/internal/request";
import { readNames } from "@conun/sdk/internal/status";
import type { Conun } from "@conun/sdk/node";
import { splitOutput } from "@conun/vm/internal/pack";
import { connect } from "../../connect.ts";
import type { Context } from "../../globals.ts";
import { usedText } from "../../lab/summary.ts";
import { wordsFor } from "../../lab/words.ts";
import { COMMAND } from "../../name.ts";
import { count } from "../../output/output.ts";
import { argumentText } from "../../output/words.ts";
import { following } from "../program/following.ts";
import type { SourceOptions } from "../program/source.ts";
import { rememberComparison } from "./containers/compare.ts";
import type { ContainerOptions } from "./containers/options.ts";
import { jobProgram } from "./containers/program.ts";
import { checkedOptions } from "./containers/settings.ts";
import type { InputSource, MapInputs } from "./inputs/inputs.ts";
import { singleInput } from "./inputs/single.ts";
import { stageInputs } from "./inputs/stage.ts";
import { withInputs } from "./inputs/with-inputs.ts";
import { isInLastLab } from "./last-lab.ts";
import { loggedIn } from "./logs/logged.ts";
import { estimateOptions, type JobOptions, type WaitingOptions } from "./options.ts";
import { estimateTold, withoutOutputs } from "./plan/budget.ts";
import { describeEstimate } from "./plan/confirm.ts";
import { NOT_POSTED, type OwnResult, ownName } from "./plan/done-here.ts";
import { longPlan } from "./plan/long-plan.ts";
import { type Formed, findRowForm } from "./plan/row-form.ts";
import { warnOnce } from "./plan/warnings.ts";
import { rememberInputTexts } from "./record/input-texts.ts";
import { namesOf } from "./record/program-name.ts";
import { readRecord, updateRecord } from "./record/record.ts";
import { describeInputs } from "./record/source.ts";
import { repostOptions } from "./reposts.ts";
import { collect, postingFailed, settleOne } from "./results/collect.ts";
import { finalityOf } from "./results/finality.ts";
import { ResultsFolder } from "./results/folder.ts";
import { disputedFailure, guaranteeText } from "./results/guarantee.ts";
import { rememberTable } from "./results/joined.ts";
import { announcedLayout } from "./results/layout.ts";
import { outcome, requireAllOk } from "./results/results.ts";
import { sampleNames } from "./results/samples.ts";
import { writeStored } from "./results/stored-files.ts";
import { assuranceText, evidenceText } from "./results/summary.ts";
import { writeFiles } from "./results/task-files.ts";
import { writeUnposted } from "./results/unposted.ts";
import { Assignment } from "./reuse/assignment.ts";
import { postedInputs } from "./reuse/posted-inputs.ts";
import { planRerun, type RerunOptions, type RerunPlan } from "./reuse/rerun.ts";
import { postedOf } from "./reuse/select.ts";
import { collectScheduled } from "./scheduler/collect.ts";
import { estimateScheduled, showDryRun } from "./scheduler/plan.ts";
import { runOne } from "./scheduler/run.ts";
import { guaranteeFor } from "./scheduler/source.ts";
import { prepareScheduled, type Submission } from "./scheduler/submit.ts";
import { streamCommand } from "./stream.ts";
import { forgetCheckpoint } from "./submit/checkpoint.ts";
import type { HeldSeed } from "./submit/drawn-seed.ts";
import { type InputsBar, inputsBar } from "./submit/inputs-bar.ts";
import { chooseSeed } from "./submit/job-seed.ts";
import { type JobOrder, postJob } from "./submit/post.ts";
import { forgetJob } from "./submit/unfinished.ts";

export interface MapCommandOptions extends RerunOptions, SourceOptions, ContainerOptions {
  readonly stream?: boolean;
}

const WAITING_ONLY = ["out", "check", "maxCoins", "timeout", "final"] as const;

/** `conun job map PROGRAM [FOLDER]`: runs a program on many inputs. */
export async function mapCommand(
  context: Context,
  program: string,
  folder: string | undefined,
  given: MapCommandOptions,
): Promise<void> {
  const known = isInLastLab(context) && given.native === true ? { pool: true } : {};
  const options = await checkedOptions(context, program, { ...given, folder }, known);
  const started = performance.now();
  if (options.stream === true) return streamCommand(context, program, options);
  for (const name of options.wait ? [] : WAITING_ONLY) {
    if (options[name] !== undefined && !(name === "out" && new ResultsFolder(options.out as string).hasRecord()))
      context.out.note(
        `warning: --${keyOf(name).replace("_", "-")} has no effect with --no-wait; give it to \`${COMMAND} job get\``,
      );
  }
  await withInputs(context, program, options, async (opened, bar) => {
    const load = await jobProgram(context, program, options);
    await using conun = await connect(context, { signer: "required" });
    let hasTrial = false;
    const onTrial = (): void => {
      hasTrial = true;
    };
    const failed = (error: unknown): never => {
      throw postingFailed(context, conun, error);
    };
    const stage = async (): Promise<StagedMap> => stageMap(context, conun, program, await load(conun), opened, options);
    const staged = await stage().catch(failed);
    await using seed = staged.seed;
    const { inputs, form } = staged.formed;
    const { plan, posted } = await prepareMap(context, conun, staged, options).catch(failed);
    const seeded = { seed: String(seed.value) };
    const remember = async (id: string): Promise<void> => {
      const source = await describeInputs({ ...options, program, rows: form ?? options.rows }, inputs);
      const names = plan === undefined && { names: inputs.files };
      const samples = await sampleNames(inputs);
      await updateRecord(id, { ...namesOf(program, options), inputs: source, samples, ...names, ...seeded });
      await rememberInputTexts(id, inputs);
      if (options.join !== undefined) await rememberTable(id, options.join, inputs.rows);
    };
    const takeOwn = (results: readonly OwnResult[]): Promise<void> =>
      writeUnposted(context, conun.client, results, { plan, inputs, options, remember });
    if (posted.inputs.count === 0) return await takeOwn([]);

    await using assignment = new Assignment(plan, context);
    const onSending = (id: string): Promise<void> => assignment.assign(id);
    const order = { ...posted, options, table: options.join, takeOwn, mayPostEarly: options.wait, onTrial, onSending };
    const job = await submitJob(context, conun, order, bar).catch(failed);
    if (job === undefined) return;
    const isScheduled = "follow" in job;
    // Without --yes, the time before a posting includes the wait for an answer.
    const since = context.yes || isScheduled ? started : performance.now();
    await assignment.assign(job.id);
    await remember(job.id);
    await forgetCheckpoint(inputs, program);
    if (options.wait) {
      const repost = repostOptions(context, options);
      const settings = { ...options, repost, since, hasTrial, earlier: plan?.earlier, keepsEdits: true };
      const out = options.out ?? folderOf(job.id);
      await (isScheduled ? collectScheduled(context, job, out, settings) : collect(context, conun, job, out, settings));
      return;
    }
    await (isScheduled ? job.store(context) : rememberComparison(job.id, options));
    const guarantee = isScheduled ? guaranteeFor(job) : await job.guarantee(context).catch(() => undefined);
    const into = plan?.out === undefined ? "" : ` --out ${argumentText(plan.out)}`;
    const text = `posted ${job.id}\nfetch results with: ${COMMAND} job get ${wordsFor(context).job(job.id)}${into}`;
    context.out.result({ ok: true, jobId: job.id, ...seeded, detached: true, guarantee, reused: posted.reused }, text);
    // A folder waits for the job, so the same command resumes it.
    if (plan?.out === undefined) await forgetJob(job.id);
  });
}

/** Gives a job to the lab's scheduler, or else posts it. Returns as {@link postJob}. */
async function submitJob(
  context: Context,
  conun: Conun,
  order: JobOrder,
  bar: InputsBar,
): Promise<Job | Submission | undefined> {
  if (await showDryRun(context, conun, order)) return undefined;
  const scheduled = await prepareScheduled(context, conun, order);
  if (scheduled !== undefined) {
    bar.end();
    return scheduled;
  }
  const job = await postJob(context, conun, order, bar);
  if (job !== undefined) context.out.note(`job ${wordsFor(context).job(job.id)}`);
  return job;
}

interface StagedMap {
  readonly formed: Formed;
  readonly program: LoadedProgram;
  readonly all: MapInputs;
  readonly seed: HeldSeed;
}

async function stageMap(
  context: Context,
  conun: Conun,
  place: string,
  loaded: LoadedProgram,
  opened: MapInputs,
  options: MapCommandOptions,
): Promise<StagedMap> {
  const formed = await findRowForm(context, conun, loaded, opened, options);
  const { program, inputs: all } = await stageInputs(context, conun, place, loaded, formed.inputs, options);
  const isWritten = options.out !== undefined && (options.wait || new ResultsFolder(options.out).hasRecord());
  const out = isWritten ? options.out : undefined;
  return { formed, program, all, seed: await chooseSeed(context, conun, { program, inputs: all, options, out }, out) };
}

interface PreparedMap {
  readonly plan: RerunPlan | undefined;
  /** The tasks that have to run. */
  readonly posted: Pick<JobOrder, "program" | "inputs" | "rows" | "out" | "reused" | "indexes" | "seed">;
}

async function prepareMap(
  context: Context,
  conun: Conun,
  { program, all, seed }: StagedMap,
  options: MapCommandOptions,
): Promise<PreparedMap> {
  const plan = await planRerun(context, conun, program, all, options, seed.value);
  const inputs = plan === undefined ? all : await postedInputs(all, plan.tasks, program.name, seed.value);
  // An interrupted posting is stored under the path that the folder had then.
  const { postedFor = plan?.out } = plan?.resumed === undefined ? {} : await readRecord(plan.resumed);
  const out = postedFor ?? (options.wait ? options.out : undefined);
  const reused = plan?.state && all.count - inputs.count;
  return {
    plan,
    posted: { program, inputs, rows: inputs.rows, seed, out, reused, indexes: plan && postedOf(plan.tasks) },
  };
}

/** Where results go unless the user says where. */
export function folderOf(jobId: string): string {
  return `conun-${jobId.slice(2, 10)}`;
}

export interface RunCommandOptions extends JobOptions, WaitingOptions, SourceOptions, ContainerOptions {
  readonly input?: string;
  readonly arg?: readonly string[];
}

/** `conun job run PROGRAM`: runs a program once and prints what it wrote. */
export async function runCommand(context: Context, program: string, given: RunCommandOptions): Promise<void> {
  const { out, ...options } = await checkedOptions(context, program, given);
  const single = await singleInput(program, options, context.signal);
  for (const note of single.notes) context.out.note(note);
  const load = await jobProgram(context, program, { ...options, out });
  await using conun = await connect(context, { signer: "required" });
  const isJson = context.out.format === "json";
  const takeOwn = async (results: readonly OwnResult[]): Promise<void> => {
    for (const result of results) {
      await showOutput(context, result, out ?? `conun-${ownName()}`);
      if (isJson) context.out.result({ ok: outcome(result) === "ok", posted: false, ...result, final: true }, "");
      else context.out.note(`${outcome(result)}, ${result.steps} steps, ${NOT_POSTED}`);
    }
    requireAllOk(results);
  };
  const failed = (error: unknown): never => {
    throw postingFailed(context, conun, error);
  };
  const stage = async () => stageInputs(context, conun, program, await load(conun), single, options);
  const order = { ...(await stage().catch(failed)), options, out: undefined, takeOwn };
  await using seed = await chooseSeed(context, conun, order).catch(failed);
  const job = await submitJob(context, conun, { ...order, seed }, inputsBar(context))
    .finally(() => forgetCheckpoint(order.inputs, order.program.name))
    .catch(failed);
  if (job === undefined) return;
  await updateRecord(job.id, namesOf(program, options));
  const show = (screen: Context, result: Pick<TaskResult, "output" | "stored">): Promise<void> =>
    showOutput(screen, result, out ?? folderOf(job.id));
  if ("follow" in job) return await runOne(context, job, { ...options, seed: seed.value }, show);
  const summary = await settleOne(context, conun, job, options, show);
  const { result, settled, guarantee, verdicts, checked, assurance, audits } = summary;
  const disputed = disputedFailure(job.id, { verdicts }, out);
  const { spent, refunded } = settled ?? {};
  const words = wordsFor(context);
  if (isJson) {
    const { text: _text, stored: _stored, checkpoint: _checkpoint, ...shown } = result;
    const ok = outcome(result) === "ok" && disputed === undefined;
    const logged = summary.logged && (await loggedIn(job.id, summary));
    const checks = { guarantee, ...(guarantee.kind === "pool" && { verdicts }), checked, assurance, audits };
    const ending = { spent, refunded, ...finalityOf(summary) };
    context.out.result({ ok, jobId: job.id, seed: seed.value, ...shown, logged, ...checks, ...ending }, "");
  } else if (words.isLab) {
    context.out.note(`${words.ending(outcome(result))}, used ${usedText(summary)}`);
  } else {
    const bill = settled && `, spent ${roughCon(settled.spent)}, refunded ${roughCon(settled.refunded)}`;
    const work =
      guarantee.kind === "pool"
        ? guaranteeText(guarantee, job.spec, await readNames(job.client, context.signal))
        : `${result.steps} steps`;
    context.out.note(`${outcome(result)}, ${work}${bill ?? ""}`);
    if (checked.segments !== undefined) context.out.note(evidenceText(summary));
    context.out.note(assuranceText(summary));
  }
  if (disputed !== undefined) throw disputed;
  requireAllOk([result], { jobId: job.id }, words);
}

/** Prints what a task wrote, and puts the files that it left into a folder. JSON has both in its result. */
async function showOutput(
  context: Context,
  { output, stored }: Pick<TaskResult, "output" | "stored">,
  folder: string,
): Promise<void> {
  const { out, signal } = context;
  if (out.format === "json") return;
  const { stdout, ...left } = splitOutput(output);
  for await (const piece of stored?.read(stored.stdout, signal) ?? [stdout]) await out.raw(piece);
  const { size } = (stored ?? left).files;
  if (size === 0) return;
  using shown = following(context);
  if (stored === undefined) await writeFiles(folder, await announcedLayout(out, folder, left));
  else await writeStored(folder, await announcedLayout(out, folder, stored), stored, shown);
  out.note(`${count(size, "file")} in ${folder}`);
}

/** `conun job estimate PROGRAM [FOLDER]`: what a map would cost; nothing is posted or stored. */
export async function estimateCommand(
  context: Context,
  program: string,
  folder: string | undefined,
  given: JobOptions & InputSource & SourceOptions & ContainerOptions,
): Promise<void> {
  const options = await checkedOptions(context, program, given);
  await withInputs(context, program, { ...options, folder }, async (opened) => {
    const load = await jobProgram(context, program, options);
    // The name of a pool, and the keys of a private job, are the signer's.
    const needsSigner = options.private === true || Number.isNaN(Number(options.pool ?? 0));
    await using conun = await connect(context, { signer: needsSigner ? "required" : "optional" });
    const { signal } = context;
    const loaded = await load(conun);
    const formed = await findRowForm(context, conun, loaded, opened, options);
    const { program: staged, inputs } = await stageInputs(context, conun, program, loaded, formed.inputs, options);
    const scheduled = await estimateScheduled(context, conun, { program: staged, inputs, options });
    const chosen = { ...estimateOptions(options), taskCount: inputs.count, onWarning: warnOnce(context) };
    const estimate = scheduled?.estimate ?? (await estimateTold(context, conun, staged, inputs.read(), chosen));
    const prices = await conun.history.prices({ signal }).catch((error: unknown) => {
      signal.throwIfAborted();
      return { unknown: describeError(error).message };
    });
    const paid = "unknown" in prices ? prices : withoutCursor(prices);
    const value = { ok: true, ...withoutOutputs(estimate), prices: paid };
    if (scheduled !== undefined) return context.out.result(value, scheduled.text);
    const long = await longPlan(context, conun, estimate, estimate.spec.budget, options);
    const { isDeterministic, stepsPerSecond } = staged.traits;
    const shown = { ...estimate, isDeterministic, stepsPerSecond };
    context.out.result(value, await describeEstimate(context, shown, conun.client, prices, long));
  });
}
