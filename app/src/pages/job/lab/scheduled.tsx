import { hasEnded } from "@conun/sdk/internal/status";
import type { JSX } from "preact";
import { standingOf } from "../../../core/lab-job.ts";
import type { ScheduledReport } from "../../../core/scheduled-job.ts";
import { hoursText, jobsIn } from "../../../core/status.ts";
import { useScheduledRuns, useViewer } from "../../../data/lab-jobs.ts";
import { useStatus } from "../../../data/status.ts";
import { Logs } from "../../../features/status/logs.tsx";
import { TaskProgress } from "../../../features/status/progress.tsx";
import { Reasons } from "../../../features/status/reasons.tsx";
import { titleOf } from "../../../features/status/title.ts";
import { Page, Section } from "../../../parts/page.tsx";
import { When } from "../../../parts/time.tsx";
import { labJobWords as t } from "../../../text/lab-job.ts";
import { language } from "../../../text/language.ts";
import { logWords } from "../../../text/logs.ts";
import { Act } from "../../../wallet/act.tsx";
import { useChosenTask } from "../chosen-task.ts";
import { Failures } from "./failures.tsx";
import { ScheduledTask } from "./scheduled-task.tsx";
import { Command, headline } from "./summary.tsx";
import { LabTimeline } from "./timeline.tsx";
import "../job.css";

const MICROS_PER_HOUR = 3_600e6;

interface ScheduledProps {
  readonly report: ScheduledReport;
  readonly reload: () => void;
}

const dialogs = () => import("./dialogs.tsx");

/** A job's user can stop and retry it. The administrator can stop anybody's. */
function Actions({ report, reload }: ScheduledProps): JSX.Element | null {
  const { scheduled: job, tally } = report;
  const viewer = useViewer();
  // Another site could lay its own page over the buttons.
  if (window.top !== window || !(job.isOwn || viewer?.isAdministrator)) return null;
  const stop = async (): Promise<void> => (await dialogs()).confirmScheduledStop(job);
  const retry = async (): Promise<void> => (await dialogs()).confirmScheduledRetry(report);
  if (!hasEnded(job)) return <Act kind="button quiet small" label={t.stop} run={stop} done={reload} />;
  if (!job.isOwn || tally.succeeded === report.total) return null;
  return <Act kind="button small" label={tally.unrun > 0 ? t.retryRest : t.retry} run={retry} done={reload} />;
}

/** A job of the lab's scheduler. */
export function ScheduledJob({ report: counted, reload }: ScheduledProps): JSX.Element {
  const report = { ...counted, runs: useScheduledRuns(counted) };
  const { scheduled: job, user, postedAt, tally, runs } = report;
  const { task, open, close } = useChosenTask(report.total);
  const id = job.name.slice(0, 10);
  const status = useStatus().known.value.data;
  const queued = status && jobsIn(status).find(({ jobId }) => jobId === job.name);
  const standing = standingOf(report, true);
  const mayFetch = job.isOwn && job.status !== "open";
  const lead = (
    <>
      <bdi>{user}</bdi> · <When time={postedAt} /> · <code>{id}</code>
    </>
  );
  return (
    <Page title={titleOf(report)} lead={lead} actions={<Actions report={report} reload={reload} />}>
      <div class="job-summary">
        <p class="job-state" role="status" data-failed={standing === "failed"}>
          {headline(report, standing)}
        </p>
        <TaskProgress of={report} machines={job.machines.map(({ name }) => name)} />
        {job.micros === 0 ? null : (
          <p class="note job-command">{t.used(hoursText(job.micros / MICROS_PER_HOUR, language.value))}</p>
        )}
        {tally.finished === 0 ? null : <p class="note job-command">{t.encrypted}</p>}
        {report.isStopped && tally.unrun + tally.running > 0 ? <p class="note job-command">{t.wasStopped}</p> : null}
        {mayFetch && job.results > 0 ? <Command text={t.fetch} command={`conun job get ${id}`} /> : null}
      </div>
      {tally.waiting > 0 ? <Reasons of={queued?.waitingFor ?? []} /> : null}
      <Failures report={{ runs, isStream: false }} open={open} />
      <LabTimeline report={report} runs={runs} open={open} />
      <Section title={logWords.logs}>
        <Logs id={job.name} />
      </Section>
      {task === undefined ? null : <ScheduledTask {...{ report, task, open, close }} />}
    </Page>
  );
}
