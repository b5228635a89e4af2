import type { JobView } from "@conun/sdk/history";
import type { JobReport, ReportedRun } from "@conun/sdk/internal/status";
import type { ComponentChildren, JSX } from "preact";
import { NO_FINDINGS } from "../../../core/findings.ts";
import { numberOf } from "../../../core/format.ts";
import { cellOf } from "../../../core/job.ts";
import { isReady } from "../../../core/ready.ts";
import { MISSING, useJob } from "../../../data/job.ts";
import { delayOf, useOutputs } from "../../../data/job-results.ts";
import { Logs } from "../../../features/status/logs.tsx";
import { labJobWords as t } from "../../../text/lab-job.ts";
import { logWords } from "../../../text/logs.ts";
import { Given, TaskFrame } from "../task.tsx";
import { LogEnd, RunFacts } from "./failures.tsx";
import "../job.css";

function Result({ job, task }: { readonly job: JobView; readonly task: number }): JSX.Element | null {
  const number = Math.floor(task / job.batchSize);
  const batch = job.batches.get(number);
  const state = batch === undefined ? "waiting" : cellOf(batch);
  const known = useOutputs(job, isReady(state) ? [[number, state]] : []).value.get(number);
  if (!isReady(state)) return null;
  const output = known && "outputs" in known ? known.outputs.find((one) => one.task === task) : undefined;
  return (
    <Given {...{ job, output }} findings={NO_FINDINGS} delay={delayOf(known)} isSuspect={false} canRecompute={false} />
  );
}

function ResultOf({ run }: { readonly run: ReportedRun }): JSX.Element | null {
  const job = useJob(run.jobId).known.value.data;
  return job === undefined || job === MISSING ? null : <Result job={job} task={run.taskInJob} />;
}

interface TaskProps {
  readonly report: JobReport;
  readonly task: number;
  readonly open: (task: number) => void;
  readonly close: () => void;
}

interface RunFrameProps extends Omit<TaskProps, "report"> {
  readonly total: number;
  /** The run that has given the task's result. */
  readonly run: ReportedRun | undefined;
  readonly isNamed: boolean;
  readonly children: ComponentChildren;
}

/** The dialog around a task, headed by how it has ended. */
export function RunFrame({ run, isNamed, children, ...frame }: RunFrameProps): JSX.Element {
  return (
    <TaskFrame
      {...frame}
      title={logWords.task(numberOf(frame.task))}
      state={run === undefined ? <span>{t.noResult}</span> : <RunFacts run={run} isNamed={isNamed} />}
    >
      <div class="job-task">{children}</div>
    </TaskFrame>
  );
}

/** One task above the page: how it has ended, its result and its log. */
export function TaskView({ report, task, open, close }: TaskProps): JSX.Element {
  const { runs, total, jobs, isStream, isPrivate } = report;
  const own = runs.filter((one) => one.task === task);
  const run = own.find(({ counts }) => counts);
  const logged = isStream ? (run ?? own[0]) : { jobId: jobs[0].jobId, taskInJob: task };
  return (
    <RunFrame {...{ task, total, open, close, run }} isNamed={isStream}>
      {run === undefined || isPrivate ? null : <ResultOf run={run} />}
      {isStream && run?.state === "failed" ? <LogEnd run={run} /> : null}
      {logged === undefined ? null : <h3>{logWords.logs}</h3>}
      {logged === undefined ? null : <Logs id={logged.jobId} task={logged.taskInJob} shownAs={task} />}
    </RunFrame>
  );
}
