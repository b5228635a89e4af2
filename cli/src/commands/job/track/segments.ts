/** How the run of a job's long tasks is shown. */
import { roughCon } from "@conun/cli-kit";
import type { LongRun, LongRunState, LongSegment, LongTask } from "@conun/sdk";
import { isSuspended } from "@conun/vm";
import { COMMAND } from "../../../name.ts";
import { count, type Row, table, timeText } from "../../../output/output.ts";
import { shortId } from "../job-id.ts";

/** Tasks that `job describe` lists. */
const LISTED = 20;

const stepsText = (steps: bigint): string => `${Number(steps).toExponential(2).replace("e+", "e")} steps`;

/** Progress and cost so far, in one line. */
export function segmentsText({ tasks, segments, steps, spent, left }: LongRunState): string {
  const ended = tasks.filter(({ status }) => status === "ended").length;
  const work = `${count(segments, "segment")}, ${stepsText(steps)}`;
  return `${ended}/${tasks.length} results in, ${work}, spent ${roughCon(spent)}, ${roughCon(left)} left`;
}

export function taskText({ status, final, steps, segments }: LongTask): string {
  const work = `${count(segments.filter(({ result }) => result !== undefined).length, "segment")}, ${stepsText(steps)}`;
  if (status === "ended") return `ended after ${work}; ${final ? "final" : "not final"}`;
  if (status === "unsolved") return `has no result after ${work}`;
  return `${status === "running" ? "continues" : "waits at a checkpoint"} after ${work}`;
}

export function segmentRows({ id, account }: LongRun, state: LongRunState): Row[] {
  const { status, paused, tasks } = state;
  const fund = `\`${COMMAND} job fund ${shortId(id)} CON\` resumes it`;
  const lack = paused?.reason === "gas" ? "no gas is left" : `${roughCon(paused?.needed ?? 0n, "up")} more is needed`;
  return [
    ["run", paused === undefined ? status : `paused: ${lack}; ${fund} until ${timeText(paused.keptUntil)}`],
    ["progress", segmentsText(state)],
    ["paid from", account],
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
  });

export function taskValue({ segments, ...task }: LongTask) {
  const shown = (one: LongSegment, segment: number) => {
    const { job, index, result } = one;
    return {
      segment,
      jobId: job.id,
      index,
      stage: stageOf(one),
      final: result?.final ?? false,
      steps: result?.leaf.steps,
    };
  };
  return { ...task, segments: segments.map(shown) };
}

export function segmentsValue({ account }: LongRun, { jobs, tasks, ...state }: LongRunState) {
  return { account, ...state, jobs: jobs.map(({ id }) => id), tasks: tasks.map(taskValue) };
}
