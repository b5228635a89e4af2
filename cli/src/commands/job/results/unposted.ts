/** Ends a map that posts nothing, because each result is reused or was computed on this machine. */
import type { Client } from "@conun/sdk";
import type { Context } from "../../../globals.ts";
import { wordsFor } from "../../../lab/words.ts";
import { pairs } from "../../../output/output.ts";
import type { MapInputs } from "../inputs/inputs.ts";
import { NOT_POSTED, type OwnResult, ownName } from "../plan/done-here.ts";
import { latestRun, type Run } from "../record/folder-state.ts";
import { readRecord } from "../record/record.ts";
import { Assignment } from "../reuse/assignment.ts";
import type { RerunOptions, RerunPlan } from "../reuse/rerun.ts";
import { clockText, settledBy } from "../settle/leaving.ts";
import { missingOthers } from "./coverage.ts";
import type { Finality } from "./finality.ts";
import { ResultsFolder } from "./folder.ts";
import { indexText } from "./index-file.ts";
import { writeTable } from "./joined.ts";
import { failureRow, tasksFailed } from "./results.ts";
import { sampleText } from "./samples.ts";

export interface Unposted {
  readonly plan: RerunPlan | undefined;
  readonly inputs: MapInputs;
  readonly options: RerunOptions;
  /** Saves the inputs' source and rows under a job's id. */
  readonly remember: (id: string) => Promise<void>;
}

/** @throws CliError TASKS_FAILED, and as {@link ResultsFolder}. */
export async function writeUnposted(
  context: Context,
  client: Client,
  results: readonly OwnResult[],
  { plan, inputs, options, remember }: Unposted,
): Promise<void> {
  const { signal } = context;
  const words = wordsFor(context);
  const { state, earlier } = plan ?? {};
  const tasks = inputs.count;
  if (context.dryRun) {
    const value = { ok: true, dryRun: true, tasks, reused: tasks };
    return context.out.result(value, "no task has to run\nnothing was sent (--dry-run)");
  }
  const id = (results.length === 0 ? unchangedRun(plan)?.id : undefined) ?? ownName();
  const out = options.out ?? `conun-${id}`;
  await using assignment = new Assignment(plan, context);
  await assignment.assign(id);
  await remember(id);
  const folder = new ResultsFolder(out);
  const reusesAll = results.length === 0;
  await using recorder = await folder.openRecorder(id, results.length, { earlier, reusesAll, signal });
  const writer = await folder.openWriter(tasks, inputs.files, recorder);
  for (const result of results) await writer.write({ ...result, index: writer.indexOf(result.index) as number });
  if (results.length > 0) await recorder?.end("final");
  // The index lists costs, so only a folder with earlier results has one.
  const indexNote = state && inputs.files && (await folder.writeIndex(indexText(inputs.files, writer), writer));
  const tableNote = options.join && (await writeTable(id, writer));
  const { samples, seed } = await readRecord(id);
  const { path: samplesFile, text: bySample } = await folder.writeSamples(samples, writer);
  for (const note of [indexNote, tableNote]) if (note) context.out.note(note);

  const failed = writer.failures().map((one) => ({ ...one, origin: sampleText(samples, one.index) }));
  const written = writer.outcomes.count;
  const missing = tasks - written;
  const reused = writer.reused.size;
  const windowEnd = earlier?.windowEnd;
  const jobId = state?.runs.findLast(
    (run, index) => run.id.startsWith("0x") && plan?.tasks.some((task) => task.reused?.run === index),
  )?.id;
  const ok = failed.length + missing === 0;
  const finality: Finality = { final: windowEnd === undefined, windowEnd: windowEnd ?? null };
  context.out.result(
    { ok, posted: false, jobId, seed, out, samplesFile, tasks, written, reused, missing, failed, ...finality },
    pairs([
      ["results", `${written} in ${out}${results.length === 0 ? "; nothing was posted or spent" : `, ${NOT_POSTED}`}`],
      ["by sample", bySample],
      ["reused", reused === 0 ? undefined : `${reused} of ${tasks} results`],
      ...failed.map((one) => failureRow(one, words)),
      ["final by", windowEnd === undefined ? undefined : clockText(settledBy(client, windowEnd))],
    ]),
  );
  if (missing > 0) throw missingOthers(out, missing);
  if (failed[0] !== undefined) throw tasksFailed(failed[0], failed.length, written, {}, writer.hasLogs, words);
}

/** The folder's latest run, if it was for the same tasks and all their results are in place. */
function unchangedRun(plan: RerunPlan | undefined): Run | undefined {
  const latest = plan?.state && latestRun(plan.state);
  const isInPlace = plan?.tasks.every(({ name, reused }) => name === reused?.name);
  const isSame = latest?.command?.work === plan?.command.work && latest?.command?.program === plan?.command.program;
  return isInPlace && isSame ? latest : undefined;
}
