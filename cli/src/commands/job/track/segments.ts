/** How the run of a job's long tasks is shown. */
import type { LongRun } from "@conun/sdk";
import type { LongRunState, LongSegment, LongTask } from "@conun/sdk/internal";
import { isSuspended, SegmentExit, trapName } from "@conun/vm/internal";
import { MARKET_WORDS, type Words } from "../../../lab/words.ts";
import { COMMAND } from "../../../name.ts";
import { count, type Row, table, timeText } from "../../../output/output.ts";
import { shortId } from "../job-id.ts";
import { outcome } from "../results/results.ts";

/** Tasks that `job describe` lists. */
const LISTED = 20;

const stepsText = (steps: bigint): string =>
  `${steps === 0n ? 0 : Number(steps).toExponential(2).replace("e+", "e")} steps`;

/** Whether a task has ended by itself, and not because its state has outgrown a checkpoint. */
export function hasResult({ status, segments }: LongTask): boolean {
  const leaf = segments.at(-1)?.result?.leaf;
  return status === "ended" && !(leaf?.kind === "halted" && leaf.code === SegmentExit.stateTooLarge);
}

function lackText({ reason, needed }: NonNullable<LongRunState["shortage"]>, words: Words): string {
  if (reason === "gas") return words.isLab ? "the run's account is empty" : "no gas is left";
  return `${words.amount(needed, "up")} more is needed`;
}

/** Progress and cost so far, in one line. */
export function segmentsText(state: LongRunState, words = MARKET_WORDS): string {
  const { tasks, segments, confirmed = 0, steps, spent, left, reserved, shortage } = state;
  const held = reserved === 0n ? "" : ` (${words.amount(reserved)} of it reserved)`;
  const money = `${words.spent} ${words.amount(spent)}, ${words.amount(left)} left${held}`;
  const waits =
    shortage &&
    `; waiting until earlier segments are final: ${lackText(shortage, words)}; \`${COMMAND} job fund\` adds it now`;
  const work = `${count(segments, "segment")}, ${confirmed} confirmed, ${stepsText(steps)}`;
  return `${tasks.filter(hasResult).length}/${tasks.length} results in, ${work}, ${money}${waits ?? ""}`;
}

export function taskText(task: LongTask): string {
  const { status, final, steps, segments } = task;
  const work = `${count(segments.filter(({ result }) => result !== undefined).length, "segment")}, ${stepsText(steps)}`;
  const leaf = segments.at(-1)?.result?.leaf;
  if (status === "ended" && leaf !== undefined) {
    const how = outcome({ ...leaf, trap: leaf.kind === "trapped" ? trapName(leaf.code) : undefined });
    const why = hasResult(task) ? how : "its state is too large for a checkpoint";
    return `${why === "ok" ? `ended after ${work}` : `failed after ${work}: ${why}`}; ${final ? "final" : "not final"}`;
  }
  if (status === "unsolved") return `has no result after ${work}`;
  return `${status === "running" ? "continues" : "waits at a checkpoint"} after ${work}`;
}

export function segmentRows({ id, account }: LongRun, state: LongRunState, words: Words): Row[] {
  const { status, paused, tasks, distrusted } = state;
  const fund = `\`${COMMAND} job fund ${shortId(id)} AMOUNT\` resumes it`;
  return [
    [
      "run",
      paused === undefined ? status : `paused: ${lackText(paused, words)}; ${fund} until ${timeText(paused.keptUntil)}`,
    ],
    ["progress", segmentsText(state, words)],
    [
      "distrusted",
      distrusted?.length ? `${distrusted.join(", ")} (refuted, outvoted, or ignored an exclusion)` : undefined,
    ],
    ["paid from", words.isLab ? undefined : account],
    ...tasks.slice(0, LISTED).map((task): Row => [`task ${task.index}`, taskText(task)]),
    ["more tasks", tasks.length > LISTED ? `${tasks.length - LISTED}; see ${COMMAND} job explain` : undefined],
  ];
}

function stageOf({ result }: LongSegment): "running" | "checkpoint" | "ended" {
  if (result === undefined) return "running";
  return isSuspended(result.leaf) ? "checkpoint" : "ended";
}

/** A task's segments, each with the job that `audit-job` takes. */
export const segmentsTable = (task: LongTask): string =>
  table(taskValue(task).segments, {
    segment: ({ segment }) => segment,
    job: ({ jobId }) => jobId,
    task: ({ index }) => index,
    stage: ({ stage, final }) => (final ? `${stage}, final` : stage),
    steps: ({ steps }) => steps ?? "",
    evidence: ({ evidence }) => evidence ?? "",
  });

export function taskValue({ segments, ...task }: LongTask) {
  const shown = (one: LongSegment, segment: number) => {
    const { job, index, result, evidence } = one;
    return {
      segment,
      jobId: job.id,
      index,
      stage: stageOf(one),
      final: result?.final ?? false,
      steps: result?.leaf.steps,
      evidence,
    };
  };
  return { ...task, segments: segments.map(shown) };
}

export function segmentsValue({ account }: LongRun, { jobs, tasks, ...state }: LongRunState) {
  return { account, ...state, jobs: jobs.map(({ id }) => id), tasks: tasks.map(taskValue) };
}
