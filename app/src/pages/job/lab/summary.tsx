import type { JobReport } from "@conun/sdk/internal/status";
import type { JSX } from "preact";
import { wholeNumber } from "../../../core/format.ts";
import type { Standing } from "../../../core/lab-job.ts";
import { hoursText } from "../../../core/status.ts";
import { useMetering } from "../../../data/job-metering.ts";
import { isFromThisBrowser } from "../../../data/lab-key.ts";
import { TaskProgress } from "../../../features/status/progress.tsx";
import { Copy } from "../../../parts/copy.tsx";
import { labJobWords as t } from "../../../text/lab-job.ts";
import { language } from "../../../text/language.ts";
import "../job.css";

interface SummaryProps {
  readonly report: JobReport;
  readonly standing: Standing;
  readonly machines: readonly string[] | undefined;
}

export function Command({ text, command }: { readonly text: string; readonly command: string }): JSX.Element {
  return (
    <p class="note job-command">
      {text} <code>{command}</code> <Copy text={command} />
    </p>
  );
}

export function headline({ tally, total }: Pick<JobReport, "tally" | "total">, standing: Standing): string {
  const number = (n: number): string => wholeNumber(n, language.value);
  if (standing === "failed") return t.failed(number(tally.failed), number(total), total);
  return standing === "succeeded" || standing === "finished" ? t[standing](number(total), total) : t[standing];
}

function Hours({ report: { jobs, runs } }: { readonly report: JobReport }): JSX.Element | null {
  const metering = useMetering({ id: jobs[0].jobId, postedBlock: jobs[0].postedBlock });
  const seconds = runs.reduce((sum, run) => sum + (run.counts ? (run.seconds ?? 0) : 0), 0);
  if (metering === undefined || seconds === 0) return null;
  return (
    <p class="note job-command">
      {t.hours(hoursText((metering.threads * seconds) / 3600, language.value), metering.threads)}
    </p>
  );
}

/** How far a job is, and what its user can do next on the command line. */
export function Summary({ report, standing, machines }: SummaryProps): JSX.Element {
  const { jobs, tally, children, role, isStream, isPrivate, isStopped } = report;
  const [{ jobId, closed }] = jobs;
  const isChecked = children.some((child) => child.isActive && child.role === "check");
  const isRetry = role === "retry";
  // Only a computer that has posted a job is sure to know its short id.
  const id = isRetry ? jobId : jobId.slice(0, 10);
  const hasResults = tally.succeeded + tally.finished > 0 || isRetry;
  return (
    <div class="job-summary">
      <p class="job-state" role="status" data-failed={standing === "failed"}>
        {headline(report, standing)}
        {isChecked ? <small>{t.checking}</small> : null}
      </p>
      <TaskProgress of={report} machines={machines} />
      {/* The jobs of a stream may have different programs. */}
      {isStream ? null : <Hours report={report} />}
      {tally.finished === 0 ? null : <p class="note job-command">{isPrivate ? t.encrypted : t.unread}</p>}
      {isStopped && tally.unrun + tally.running > 0 ? <p class="note job-command">{t.wasStopped}</p> : null}
      {isStopped && !closed && !isFromThisBrowser(report) ? (
        <Command text={t.release} command={`conun job cancel ${jobId.slice(0, 10)}`} />
      ) : null}
      {isStream ? <Command text={t.stream} command={`conun job logs ${id}`} /> : null}
      {hasResults && !isStream && (role === undefined || isRetry) ? (
        <Command text={isRetry ? t.fetchRetry : t.fetch} command={`conun job get ${id}`} />
      ) : null}
    </div>
  );
}
