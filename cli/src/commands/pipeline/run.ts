import { join } from "node:path";
import { roughCon } from "@conun/cli-kit";
import { ConunError, con, exitCode, type LoadedProgram, type PipelineStage } from "@conun/sdk";
import type { Conun } from "@conun/sdk/node";
import { connect } from "../../connect.ts";
import { cliError } from "../../errors.ts";
import type { Context } from "../../globals.ts";
import { COMMAND } from "../../name.ts";
import { conText, count, pairs, type Row } from "../../output/output.ts";
import { waitingBar } from "../../output/progress.ts";
import { argumentText } from "../../output/words.ts";
import { folderOf } from "../job/map.ts";
import type { WaitingOptions } from "../job/options.ts";
import { confirmSpending } from "../job/plan/confirm.ts";
import { showMeasuring } from "../job/plan/measuring.ts";
import { loadTold } from "../job/plan/preparing.ts";
import { QUORUM_WARNING } from "../job/plan/warnings.ts";
import { records, updateRecord } from "../job/record/record.ts";
import { type Collected, postingFailed, writeResults } from "../job/results/collect.ts";
import { clockText, settledBy } from "../job/settle/leaving.ts";
import { challengePolicy, runNotes } from "../job/track/run-notes.ts";
import { AgainQuestions } from "./again.ts";
import { moveEarlier, requireRoom } from "./earlier.ts";
import { type Pipeline, readPipeline } from "./file.ts";
import { StepNotes } from "./notes.ts";
import { StepsProgress } from "./progress.ts";
import { savedResults } from "./saved.ts";

type Checking = Pick<WaitingOptions, "check" | "maxCoins">;

/** Later steps cannot be measured before their inputs are there. This pays for some fifteen hours of a thread. */
const DEFAULT_BUDGET = con("5");

/** `conun pipeline run FILE`: runs jobs that follow one another, or goes on with them. */
export async function runCommand(
  context: Context,
  path: string,
  given: Checking & { readonly budget?: bigint; readonly out?: string },
): Promise<void> {
  const { out } = context;
  const pipeline = await readPipeline(context, path);
  const { steps, names, inputs } = pipeline;
  try {
    const named = given.budget ?? pipeline.budget;
    const budget = named ?? DEFAULT_BUDGET;
    if (named === undefined) {
      const rest = "each step spends what it needs, and the rest is refunded";
      out.note(`budget: at most ${conText(budget)} for all steps (override with --budget); ${rest}`);
    }
    for (const note of inputs.notes) out.note(note);
    const target = given.out ?? pipeline.out;
    for (const { folder } of endsOf(steps, target)) if (folder !== undefined) await requireRoom(folder);
    await using conun = await connect(context, { signer: "required" });
    const what = `${count(steps.length, "step")} on ${count(inputs.count, "input")} for at most ${conText(budget)}`;
    const quorumSteps = steps.flatMap(({ resolver }, step) => (resolver === "votes" ? [step + 1] : []));
    if (quorumSteps.length > 0) {
      out.note(`warning: ${quorumSteps.length === 1 ? "step" : "steps"} ${quorumSteps.join(", ")}: ${QUORUM_WARNING}`);
    }
    if (context.dryRun) {
      out.result(
        { ok: true, dryRun: true, steps: names, inputs: inputs.count, budget },
        `${what}\nnothing was sent (--dry-run)`,
      );
      return;
    }
    await confirmSpending(context, `Run ${what}?`);
    const { stages, stopped } = await runSteps(context, conun, pipeline, { ...given, budget, out: target }).catch(
      (error: unknown) => {
        throw context.signal.aborted ? detached(path) : postingFailed(context, conun, error);
      },
    );
    let [all, missed] = [0n, 0];
    for (const [step, { job, spent, leftOut }] of [...stages].sort(([a], [b]) => a - b)) {
      const without = leftOut === 0 ? "" : `; missing ${count(leftOut, "output")} of earlier steps, whose tasks failed`;
      out.note(`step ${step + 1}: job ${job.id}, ${roughCon(spent)}${without}`);
      all += spent;
      missed += leftOut;
    }
    if (stages.size > 1) out.note(`all steps: ${roughCon(all)}`);
    await writeEnds(context, conun, pipeline, stages, {
      ...given,
      out: target,
      isWhole: missed === 0,
      spent: all,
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

interface Ended {
  /** The steps that are over, by their places. */
  readonly stages: ReadonlyMap<number, PipelineStage>;
  /** Why others could not be done. */
  readonly stopped: ConunError | undefined;
}

async function runSteps(
  context: Context,
  conun: Conun,
  { steps, names, inputs, key }: Pipeline,
  { budget, out, check, maxCoins }: Checking & { readonly budget: bigint; readonly out: string | undefined },
): Promise<Ended> {
  const { signal } = context;
  const programs: LoadedProgram[] = [];
  for (const { program } of steps) programs.push(await loadTold(context, conun, program));
  const loaded = steps.map((step, place) => ({ ...step, program: programs[place] as LoadedProgram }));
  const askedForQuorum = steps.map(({ resolver }) => resolver === "votes");
  using notes = new StepNotes(context.out, programs, askedForQuorum);
  const stages = new Map<number, PipelineStage>();
  const progress = new StepsProgress(names);
  const bar = waitingBar(context.out, () => progress.isEndNamed);
  const questions = new AgainQuestions(context, names, budget);
  const warn = runNotes(context, conun.client);
  let isAsking = false;
  const saved = savedResults((job, step) => [
    folderOf(job.id),
    ...(out === undefined ? [] : [out, join(out, folderNameOf(steps, step))]),
  ]);
  try {
    await conun.runPipeline(() => inputs.read(), loaded, {
      budget,
      key,
      signal,
      saved,
      store: records,
      check: { share: check },
      challenge: challengePolicy(context, conun.client, maxCoins, (ask) => {
        bar.end();
        isAsking = true;
        return ask().finally(() => {
          isAsking = false;
        });
      }),
      onEvent: (step, event) => {
        if (event.type !== "released") return warn(event);
        const at = settledBy(conun.client, event.windowEnd);
        progress.waitsUntil(step, at);
        context.out.note(
          `step ${step + 1}: all results are in, and final by ${clockText(at)}; the pipeline then continues`,
        );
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
        if (!questions.isOpen && !isAsking) bar.tell(progress.share, progress.text);
      },
      onStage: (step, stage) => {
        progress.end(step);
        stages.set(step, stage);
      },
    });
    return { stages, stopped: undefined };
  } catch (error) {
    if (error instanceof ConunError && error.code === "PIPELINE_STOPPED") return { stages, stopped: error };
    throw error;
  } finally {
    bar.end();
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

/** Writes what the steps gave whose outputs no other step reads. */
async function writeEnds(
  context: Context,
  conun: Conun,
  { steps }: Pipeline,
  stages: Ended["stages"],
  {
    out,
    isWhole,
    spent,
    check,
  }: Checking & { readonly out: string | undefined; readonly isWhole: boolean; readonly spent: bigint },
): Promise<void> {
  const ends = endsOf(steps, out);
  const collected: (Collected & { readonly step: number })[] = [];
  for (const { step, folder: named } of ends) {
    const job = stages.get(step)?.job;
    if (job === undefined) continue;
    // With names, a task that failed leaves no file behind that would be in the way of the next run.
    const tasks = Number(job.spec.taskCount);
    await updateRecord(job.id, { names: Array.from({ length: tasks }, (_, task) => `${task}.out`) });
    const aside = named === undefined ? undefined : await moveEarlier(named, job.id);
    if (aside !== undefined) context.out.note(`the results of an earlier run are now in ${aside}`);
    const folder = named ?? folderOf(job.id);
    collected.push({
      step: step + 1,
      ...(await writeResults(context, conun, job, folder, { ...(check !== undefined && { check }), final: true })),
    });
  }
  if (collected.length === 0) return;
  const ok = isWhole && collected.length === ends.length && collected.every(({ value }) => value.ok);
  const [only] = collected;
  // What one job of several has cost would be taken for the whole.
  const unbilled = ({ rows }: Collected) => rows.filter(([name]) => !["spent", "cost", "refunded"].includes(name));
  const bill: Row = ["spent", `${roughCon(spent)}${stages.size > 1 ? ` for all ${stages.size} steps` : ""}`];
  if (only !== undefined && ends.length === 1) {
    context.out.result({ ...only.value, ok, totalSpent: spent }, pairs([...unbilled(only), bill]));
  } else {
    context.out.result(
      { ok, ends: collected.map(({ step, value }) => ({ step, ...value })), totalSpent: spent },
      [...collected.map((one) => `step ${one.step}\n${pairs(unbilled(one))}`), pairs([bill])].join("\n\n"),
    );
  }
  const failure = collected.find((one) => one.failure !== undefined)?.failure;
  if (failure !== undefined) throw failure;
}

const detached = (path: string): Error =>
  new ConunError({
    code: "DETACHED",
    message: "The pipeline was interrupted; jobs already posted keep running.",
    hint: `Resume with the same command: ${COMMAND} pipeline run ${argumentText(path)}`,
    exitCode: exitCode.detached,
  });
