import { roughCon } from "@conun/cli-kit/internal";
import { describeReason, readNames } from "@conun/sdk/internal/status";
import { isSuspended } from "@conun/vm/internal";
import { connect } from "../../../connect.ts";
import type { Context } from "../../../globals.ts";
import { labStage, labTimeline } from "../../../lab/stages.ts";
import { wordsFor } from "../../../lab/words.ts";
import { count, pairs, type Row, timeline } from "../../../output/output.ts";
import { attachJob } from "../job-id.ts";
import { finishedRuns } from "../logs/runs.ts";
import { privateReader } from "../private-reader.ts";
import { readRecord } from "../record/record.ts";
import { taskInJob } from "../record/task-numbers.ts";
import { guaranteeText } from "../results/guarantee.ts";
import { outcome } from "../results/results.ts";
import { explainScheduled } from "../scheduler/explain.ts";
import { findScheduled } from "../scheduler/find.ts";
import { obstaclesOf } from "./obstacles.ts";
import { compareReplay, replayLog, replayRows } from "./replay-match.ts";
import { segmentsTable, taskText, taskValue } from "./segments.ts";
import { whereaboutsOf } from "./whereabouts.ts";

/**
 * `conun job explain JOB TASK`: what happened to a task, with transactions, times and cost.
 *
 * @param options.replay Whether it is run here, to see what it writes to standard error and whether its published result is the same.
 */
export async function explainCommand(
  context: Context,
  id: string,
  index: number,
  { replay = false }: { readonly replay?: boolean },
): Promise<void> {
  await using conun = await connect(context, { signer: "optional" });
  const scheduled = await findScheduled(context, conun, id);
  if (scheduled !== undefined) return await explainScheduled(context, conun, scheduled, index, replay);
  const found = await attachJob(context, conun, id);
  await using unlocked = replay ? await privateReader(context, conun, found) : undefined;
  const job = unlocked === undefined ? found : await attachJob(context, unlocked, id);
  const task = taskInJob(await readRecord(job.id), index);
  const explanation = await job.explain(task, { signal: context.signal });
  const { batch, stage, waitsFor, timeline: entries, paid } = explanation;
  const replayed = replay ? await job.replay(task, { signal: context.signal }) : undefined;
  const { rows, mayRun, ...whereabouts } = await whereaboutsOf(context, job, batch);
  const obstacles = stage === "waiting" ? await obstaclesOf(conun, job, context.signal) : [];
  const { stopped, reasons } = whereabouts;
  const chain = (await (await job.longRun(context))?.state(context))?.tasks[task];
  const ending = replayed && chain && isSuspended(replayed) ? "its first segment saved a checkpoint" : undefined;
  const match = replayed && (await compareReplay(job, replayed, context.signal));
  const guarantee = await job.guarantee(context).catch(() => undefined);
  const finished = await finishedRuns(job, task, context.signal);
  const told = entries.map(({ told: _, ...entry }) => entry);
  const names = await readNames(job.client, context.signal);
  const { isLab, ending: endingText } = wordsFor(context);
  const where = task === index ? "" : ` (${task} ${isLab ? "of this job" : "on the chain"})`;
  const unclaimed = stopped ? "stopped" : mayRun ? "running or waiting" : undefined;
  const stageRows: Row[] = isLab
    ? [["stage", unclaimed ?? labStage(stage)]]
    : [
        ["guarantee", guarantee && guaranteeText(guarantee, job.spec, names)],
        ["stage", unclaimed ?? stage],
        ["waiting for", stopped ? undefined : waitsFor],
      ];
  context.out.result(
    {
      ok: true,
      ...explanation,
      guarantee,
      obstacles: [...obstacles, ...reasons.filter(({ shortage }) => shortage !== undefined).map(describeReason)],
      ...whereabouts,
      timeline: told,
      ...(finished.runs.length > 0 && { runs: finished.runs }),
      ...(replayed && {
        replay: { ...replayed, ...(ending && { output: undefined, continues: true }), matches: match?.matches },
      }),
      ...(chain && { run: taskValue(chain) }),
    },
    [
      ...(chain === undefined
        ? []
        : [`task ${index}: ${taskText(chain)}`, "", segmentsTable(chain), "", "Its first segment in the first job:"]),
      pairs([
        ["task", `${index}${where}, in batch ${batch.batch} of ${count(batch.count, "task")}`],
        ...stageRows,
        ...rows,
        ...(stopped ? [] : obstacles).map((text, i) => [i === 0 ? "may deter workers" : "", text] as const),
        ...finished.rows,
        ["paid", isLab ? undefined : `${roughCon(paid)} for the batch`],
        ...(replayed === undefined ? [] : replayRows(replayed, ending ?? endingText(outcome(replayed)))),
        ["published result", match?.text],
      ]),
      ...(replayed === undefined ? [] : ["", replayLog(replayed)]),
      "",
      isLab ? labTimeline(entries, names) : timeline(entries),
    ].join("\n"),
  );
}
