import { hasEnded, type JobSummary } from "@conun/sdk/internal/status";
import type { JSX } from "preact";
import { standingOf } from "../../../core/lab-job.ts";
import type { ScheduledReport } from "../../../core/scheduled-job.ts";
import { hoursText, jobsIn } from "../../../core/status.ts";
import { useViewer } from "../../../data/lab-jobs.ts";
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
import { Command, headline } from "./summary.tsx";
import "../job.css";

const MICROS_PER_HOUR = 3_600e6;

function Stop({ job, reload }: { readonly job: JobSummary; readonly reload: () => void }): JSX.Element | null {
  const viewer = useViewer();
  // Another site could lay its own page over the button.
  if (window.top !== window || hasEnded(job) || !(job.isOwn || viewer?.isAdministrator)) return null;
  const stop = async (): Promise<void> => (await import("./dialogs.tsx")).confirmScheduledStop(job);
  return <Act kind="button quiet small" label={t.stop} run={stop} done={reload} />;
}

interface ScheduledProps {
  readonly report: ScheduledReport;
  readonly reload: () => void;
}

/** A job of the lab's scheduler. */
export function ScheduledJob({ report, reload }: ScheduledProps): JSX.Element {
  const { scheduled: job, user, postedAt, tally } = report;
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
    <Page title={titleOf(report)} lead={lead} actions={<Stop job={job} reload={reload} />}>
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
        {mayFetch && hasEnded(job) && tally.failed + tally.unrun > 0 ? (
          <Command text={t.retryThere} command={`conun job retry ${id} --failed`} />
        ) : null}
      </div>
      {tally.waiting > 0 ? <Reasons of={queued?.waitingFor ?? []} /> : null}
      <Section title={logWords.logs}>
        <Logs id={job.name} />
      </Section>
    </Page>
  );
}
