import { join } from "node:path";
import { ConunError, con, exitCode, type PipelineStage } from "@conun/sdk";
import { sum } from "@conun/sdk/internal";
import { pipelines, SEARCHED } from "@conun/sdk/internal/node";
import { JobHandle } from "@conun/sdk/internal/streams";
import type { Conun } from "@conun/sdk/node";
import { connect, feeCap } from "../../connect.ts";
import { cliError } from "../../errors.ts";
import type { Context } from "../../globals.ts";
import { wordsFor } from "../../lab/words.ts";
import { COMMAND } from "../../name.ts";
import { count, pairs, type Row } from "../../output/output.ts";
import { waitingBar } from "../../output/progress.ts";
import { argumentText } from "../../output/words.ts";
import { folderOf } from "../job/map.ts";
import type { WaitingOptions } from "../job/options.ts";
import { confirmSpending } from "../job/plan/confirm.ts";
import { showMeasuring } from "../job/plan/measuring.ts";
import { records, updateRecord } from "../job/record/record.ts";
import { type Collected, postingFailed, writeResults } from "../job/results/collect.ts";
import { earlierText } from "../job/results/earlier.ts";
import { ResultsFolder } from "../job/results/folder.ts";
import { requireOwnIndex } from "../job/results/index-file.ts";
import { checkFolder } from "../job/results/results.ts";
import { clockText, settledBy } from "../job/settle/leaving.ts";
import { runNotes } from "../job/track/run-notes.ts";
import { AgainQuestions } from "./again.ts";
import { recordEvidence, reportStep, type StepReport, unconfirmedWarning } from "./evidence.ts";
import { type LoadedStep, type Pipeline, readPipeline } from "./file.ts";
import { StepNotes } from "./notes.ts";
import { StepsProgress } from "./progress.ts";
import { addRunning, removeRunning } from "./running-jobs.ts";
import { savedResults } from "./saved.ts";
import { writeStep } from "./scheduled.ts";
import { stepsForRun } from "./seed.ts";
import { watchForStop } from "./stop-request.ts";

type Checking = Pick<WaitingOptions, "check" | "confidence" | "maxCoins" | "final">;

/** Later steps cannot be measured before their inputs are there. This pays for some fifteen hours of a thread. */
const DEFAULT_BUDGET = con("5");

const NOT_FINAL =
  "The results are not final yet. Repeat this command with --final to wait for that, replace any wrong results, and collect the rest of the budget.";

/** `conun pipeline run FILE`: runs jobs that follow one another, or goes on with them. */
export async function runCommand(
  context: Context,
  path: string,
  given: Checking & { readonly budget?: bigint; readonly out?: string; readonly reuseMounted?: boolean },
): Promise<void> {
  const { out } = context;
  using stop = await watchForStop(path);
  const pipeline = await readPipeline(context, path, { out: given.out });
  const { steps, names, inputs } = pipeline;
  try {
    const named = given.budget ?? pipeline.budget;
    const budget = named ?? DEFAULT_BUDGET;
    for (const note of inputs.notes) out.note(note);
    const target = given.out ?? pipeline.out;
    for (const folder of endsOf(steps, target).flatMap((end) => end.folder ?? [])) {
      await checkFolder(folder, true);
      await requireOwnIndex(folder);
    }
    await using conun = await connect(context, { signer: "required", usesScheduler: true });
    const words = wordsFor(context);
    if (named === undefined) {
      const rest = `each step uses what it needs, and the rest is ${words.refunded}`;
      out.note(`budget: at most ${words.exact(budget)} for all steps (override with --budget); ${rest}`);
    }
    const what = `${count(steps.length, "step")} on ${count(inputs.count, "input")} for at most ${words.exact(budget)}`;
    const unseeded = await pipeline.load(conun);
    const key = await pipeline.findKey(conun, unseeded);
    const { steps: loaded, save } = await stepsForRun(conun, { steps: unseeded, key, out: target }, context.signal);
    if (!given.reuseMounted) await refuseMountedResults(context, conun, loaded, key);
    if (context.dryRun) {
      const check = { share: given.check, confidence: given.confidence };
      await (await pipelines()).planPipeline(conun, loaded, { budget, key, check, signal: context.signal });
      out.result(
        { ok: true, dryRun: true, steps: names, inputs: inputs.count, budget },
        `${what}\nnothing was sent (--dry-run)`,
      );
      return;
    }
    await confirmSpending(context, `Run ${what}?`);
    await save();
    const stoppable = { ...context, signal: AbortSignal.any([context.signal, stop.signal]) };
    const { stages, stopped } = await runSteps(stoppable, conun, { ...pipeline, key }, loaded, {
      ...given,
      budget,
      out: target,
      path,
    }).catch((error: unknown) => {
      if (stop.signal.aborted) throw cancelled(path);
      throw context.signal.aborted ? detached(path) : postingFailed(context, conun, error);
    });
    const reports: StepReport[] = [];
    for (const [step, stage] of [...stages].sort(([a], [b]) => a - b))
      reports.push(await reportStep(context, step, stage));
    const all = sum(reports.map(({ spent }) => spent));
    const missed = reports.reduce((total, { leftOut }) => total + leftOut, 0);
    if (stages.size > 1) out.note(`all steps: ${words.amount(all)}`);
    await writeEnds(context, conun, pipeline, stages, {
      ...given,
      out: target,
      isWhole: missed === 0,
      spent: all,
      reports,
    });
    if (stopped !== undefined) throw stopped;
    if (missed > 0) {
      const hint = `For details: ${COMMAND} pipeline explain ${argumentText(path)}`;
      throw cliError("TASKS_FAILED", `The results are missing ${count(missed, "output")} because tasks failed.`, {
        hint,
      });
    }
  } finally {
    await inputs.close();
  }
}

/** No key covers the data on workers, so only the user knows whether a step's earlier results still hold. */
async function refuseMountedResults(
  context: Context,
  conun: Conun,
  steps: readonly LoadedStep[],
  key: string,
): Promise<void> {
  if (steps.every(({ program }) => program.traits.mounts === undefined)) return;
  const jobs = await conun.pipelineJobs(steps, { key, signal: context.signal });
  const place = steps.findIndex(({ program }, at) => program.traits.mounts !== undefined && jobs[at]?.length !== 0);
  if (place < 0) return;
  throw cliError("USAGE", `Step ${place + 1} has run before, and its mounted data may have changed since.`, {
    hint: "If the data is unchanged, add --reuse-mounted to continue. Otherwise set a new `key` in the pipeline's file.",
  });
}

interface Ended {
  /** The steps that are over, by their places. */
  readonly stages: ReadonlyMap<number, PipelineStage>;
  /** Why others could not be done. */
  readonly stopped: ConunError | undefined;
}

async function runSteps(
  context: Context,
  conun: Conun,
  { steps, names, inputs, key }: Pipeline & { readonly key: string },
  loaded: readonly LoadedStep[],
  {
    budget,
    out,
    path,
    check,
    confidence,
    maxCoins,
    final,
  }: Checking & { readonly path: string; readonly budget: bigint; readonly out: string | undefined },
): Promise<Ended> {
  const { signal } = context;
  const words = wordsFor(context);
  const programs = loaded.map(({ program }) => program);
  using notes = new StepNotes(context.out, programs, check, words);
  const stages = new Map<number, PipelineStage>();
  const progress = new StepsProgress(names, words);
  const bar = waitingBar(context.out, () => progress.isEndNamed);
  const questions = new AgainQuestions(context, names, budget);
  const warn = runNotes(context, conun.client);
  const recording: Promise<void>[] = [];
  const running = new Map<string, Promise<void>>();
  const draw = (): void => {
    if (!questions.isOpen) bar.tell(progress.share, progress.text);
  };
  const saved = savedResults((job, step) => [
    folderOf(job.id),
    ...(out === undefined ? [] : [out, join(out, folderNameOf(steps, step))]),
  ]);
  try {
    const ended = await conun.runPipeline(() => inputs.read(), loaded, {
      ...SEARCHED,
      budget,
      key,
      signal,
      saved,
      store: records,
      until: final ? "final" : "checked",
      check: { share: check, confidence },
      challenge: { maxCoins, play: feeCap(context) },
      onEvent: (step, event) => {
        const { id } = event.job;
        // Without the record, `pipeline cancel` still finds the jobs of an unchanged file.
        if (!running.has(id))
          running.set(
            id,
            addRunning(path, conun, id).catch(() => undefined),
          );
        if (event.type === "retry")
          context.out.note(
            `step ${step + 1}: ${count(event.tasks.length, "unfinished task")} posted again as job ${words.job(id)}`,
          );
        if (event.type === "queued" && event.reason !== undefined)
          context.out.note(`step ${step + 1} is waiting: ${event.reason}`, "status");
        if (event.type === "segments") {
          progress.segments(step, event.state);
          return draw();
        }
        if (event.type !== "released") return warn(event);
        const at = settledBy(conun.client, event.windowEnd);
        progress.waitsUntil(step, at);
        const waits = final || steps.some(({ from }) => from.includes(step));
        const then = waits ? "; the pipeline then continues" : "";
        context.out.note(`step ${step + 1}: all results are in, and final by ${clockText(at)}${then}`);
      },
      ...notes.hooks,
      onMeasuring: showMeasuring(context),
      onGone: (gone) => {
        bar.end();
        return questions.ask(gone);
      },
      onProgress: (told) => {
        notes.posted(told.step);
        progress.tell(told);
        draw();
      },
      onStage: (step, stage) => {
        progress.end(step);
        stages.set(step, stage);
        const warning = unconfirmedWarning(step, stage);
        if (warning !== undefined) context.out.note(warning);
        // The step's report writes it again, and fails if it cannot.
        recording.push(recordEvidence(stage).catch(() => undefined));
      },
    });
    await Promise.all(running.values());
    await removeRunning(path, conun, running.keys());
    return { stages: new Map(ended.entries()), stopped: undefined };
  } catch (error) {
    if (error instanceof ConunError && error.code === "PIPELINE_STOPPED") return { stages, stopped: error };
    throw error;
  } finally {
    bar.end();
    await Promise.all(recording);
  }
}

/** The folder of a step's results, where several steps have one. */
const folderNameOf = (steps: Pipeline["steps"], step: number): string => steps[step]?.name ?? `step-${step + 1}`;

/** The steps whose outputs no other one reads, and where they are written: of several, each has a folder of its own. */
function endsOf(steps: Pipeline["steps"], out: string | undefined): { step: number; folder: string | undefined }[] {
  const ends = [...steps.keys()].filter((step) => !steps.some(({ from }) => from.includes(step)));
  return ends.map((step) => ({
    step,
    folder: out === undefined || ends.length === 1 ? out : join(out, folderNameOf(steps, step)),
  }));
}

type Written = Pick<Collected, "value" | "rows" | "failure"> & Partial<Pick<Collected, "windowEnd">>;

interface Ending extends Checking {
  readonly out: string | undefined;
  readonly isWhole: boolean;
  readonly spent: bigint;
  readonly reports: readonly StepReport[];
}

/** Writes what the steps gave whose outputs no other step reads. */
async function writeEnds(
  context: Context,
  conun: Conun,
  { steps }: Pipeline,
  stages: Ended["stages"],
  { out, isWhole, spent, check, reports }: Ending,
): Promise<void> {
  const ends = endsOf(steps, out);
  const collected: (Written & { readonly step: number })[] = [];
  for (const { step, folder: named } of ends) {
    const { job, summary } = stages.get(step) ?? {};
    if (job === undefined) continue;
    // With names, a task that failed leaves no file behind that would be in the way of the next run.
    const tasks = Number(job.spec.taskCount);
    await updateRecord(job.id, { names: Array.from({ length: tasks }, (_, task) => `${task}.out`) });
    const aside = named === undefined ? undefined : await new ResultsFolder(named).moveEarlier(job.id);
    if (aside !== undefined) context.out.note(earlierText(aside));
    const folder = named ?? folderOf(job.id);
    const writing =
      job instanceof JobHandle
        ? writeStep(context, job, folder)
        : writeResults(context, conun, job, folder, { ...(check !== undefined && { check }), final: true, summary });
    collected.push({ step: step + 1, ...(await writing) });
  }
  if (collected.length === 0) return;
  const ok = isWhole && collected.length === ends.length && collected.every(({ value }) => value.ok);
  const final = collected.every(({ value }) => value.final);
  const windowEnd = Math.max(...collected.map((one) => one.windowEnd ?? 0)) || null;
  if (!final && windowEnd !== null) context.out.note(NOT_FINAL);
  const [only] = collected;
  // What one job of several has cost would be taken for the whole.
  const unbilled = ({ rows }: Written) =>
    rows.filter(([name]) => !["spent", "used", "cost", "refunded"].includes(name));
  const words = wordsFor(context);
  const bill: Row = [words.spent, `${words.amount(spent)}${stages.size > 1 ? ` for all ${stages.size} steps` : ""}`];
  if (only !== undefined && ends.length === 1) {
    context.out.result({ ...only.value, ok, steps: reports, totalSpent: spent }, pairs([...unbilled(only), bill]));
  } else {
    const values = collected.map(({ step, value }) => ({ step, ...value }));
    context.out.result(
      { ok, final, windowEnd, ends: values, steps: reports, totalSpent: spent },
      [...collected.map((one) => `step ${one.step}\n${pairs(unbilled(one))}`), pairs([bill])].join("\n\n"),
    );
  }
  const failure = collected.find((one) => one.failure !== undefined)?.failure;
  if (failure !== undefined) throw failure;
}

const cancelled = (path: string): Error =>
  new ConunError({
    code: "PIPELINE_STOPPED",
    message: "The pipeline was cancelled.",
    hint: `Resume it with: ${COMMAND} pipeline run ${argumentText(path)}`,
    exitCode: exitCode.usage,
  });

const detached = (path: string): Error =>
  new ConunError({
    code: "DETACHED",
    message: "The pipeline was interrupted; jobs already posted keep running.",
    hint: `Resume with the same command: ${COMMAND} pipeline run ${argumentText(path)}. To stop the jobs, use \`pipeline cancel\`.`,
    exitCode: exitCode.detached,
  });
