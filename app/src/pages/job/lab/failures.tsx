import type { JobReport, ReportedRun } from "@conun/sdk/internal/status";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { duration, numberOf, shortHex } from "../../../core/format.ts";
import { failuresOf } from "../../../core/lab-job.ts";
import { replayCommand } from "../../../core/logs.ts";
import { useJobName } from "../../../data/job-name.ts";
import { useLogEnd } from "../../../data/lab-jobs.ts";
import { nameOf } from "../../../data/network.ts";
import { causeText } from "../../../features/status/progress.tsx";
import { Answer } from "../../../parts/answer.tsx";
import { Section } from "../../../parts/page.tsx";
import { common } from "../../../text/common.ts";
import { runWords, labJobWords as t } from "../../../text/lab-job.ts";
import { language } from "../../../text/language.ts";
import { logWords } from "../../../text/logs.ts";
import { Command } from "./summary.tsx";
import "../job.css";

const PER_PAGE = 5;

/** In a workflow's stream, this is the task's rule. */
function JobName({ id }: { readonly id: string }): JSX.Element | null {
  const name = useJobName({ id, name: undefined });
  return name === undefined ? null : <bdi>{name} · </bdi>;
}

interface FactsProps {
  readonly run: ReportedRun;
  /** Whether the name of the run's own job comes first. */
  readonly isNamed: boolean;
}

/** How a run has ended, where, and after what time. */
export function RunFacts({ run, isNamed }: FactsProps): JSX.Element {
  const { state, cause, operator, seconds } = run;
  return (
    <span>
      {isNamed ? <JobName id={run.jobId} /> : null}
      {cause === undefined ? runWords[state] : <strong class="job-cause">{causeText(cause)}</strong>} ·{" "}
      <bdi>{nameOf(operator) ?? shortHex(operator)}</bdi>
      {seconds === undefined ? null : ` · ${duration(seconds, language.value)}`}
    </span>
  );
}

export function LogEnd({ run }: { readonly run: ReportedRun }): JSX.Element {
  return (
    <Answer of={useLogEnd(run)} lines={1}>
      {(text) => {
        if (text === null) return <Command text={t.replay} command={replayCommand(run.jobId, run.taskInJob)} />;
        return text === "" ? null : <pre class="job-log-end">{text}</pre>;
      }}
    </Answer>
  );
}

interface FailuresProps {
  readonly report: Pick<JobReport, "isStream" | "runs">;
  readonly open: (task: number) => void;
}

/** The failed tasks, each with its cause and the end of its log. */
export function Failures({ report, open }: FailuresProps): JSX.Element | null {
  const count = useSignal(PER_PAGE);
  const failures = failuresOf(report);
  if (failures.length === 0) return null;
  const showMore = (): void => {
    count.value += PER_PAGE;
  };
  return (
    <Section title={t.failedTasks}>
      <ul class="job-failures">
        {failures.slice(0, count.value).map((run) => (
          <li key={run.task}>
            <button type="button" class="plain" onClick={() => open(run.task)}>
              {logWords.task(numberOf(run.task))}
            </button>{" "}
            <RunFacts run={run} isNamed={report.isStream} />
            <LogEnd run={run} />
          </li>
        ))}
      </ul>
      {count.value >= failures.length ? null : (
        <button type="button" class="plain" onClick={showMore}>
          {common.more}
        </button>
      )}
    </Section>
  );
}
