import type { JobReport, NetworkStatus, QueuedJob } from "@conun/sdk/internal/status";
import { signal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { href } from "../../browser/place.ts";
import { shortHex, wholeNumber } from "../../core/format.ts";
import { useReport } from "../../data/lab-jobs.ts";
import { useRecentJobs } from "../../data/status.ts";
import { Logs } from "../../features/status/logs.tsx";
import { TaskProgress } from "../../features/status/progress.tsx";
import { Reasons } from "../../features/status/reasons.tsx";
import { titleOf } from "../../features/status/title.ts";
import { Answer } from "../../parts/answer.tsx";
import { Section } from "../../parts/page.tsx";
import { When } from "../../parts/time.tsx";
import { language } from "../../text/language.ts";
import { logWords } from "../../text/logs.ts";
import { statusWords as t } from "../../text/status.ts";

/** The job whose logs are shown. They stay open when it moves from the queue to the finished jobs. */
const logsOf = signal<string | undefined>(undefined);

const number = (n: number): string => wholeNumber(n, language.value);
const userText = (user: string): string => (/^0x[\da-f]{40}$/i.test(user) ? shortHex(user) : user);

/** The queue's own counts stand in until the outcomes of a job's tasks are read. */
function withoutOutcomes({
  total,
  done,
  running,
  waiting,
}: QueuedJob["tasks"]): Pick<JobReport, "total" | "tally" | "runs"> {
  const unrun = total - done - running - waiting;
  return { total, tally: { succeeded: 0, failed: 0, finished: done, running, waiting, unrun }, runs: [] };
}

function JobItem({ job, user }: { readonly job: QueuedJob; readonly user?: string }): JSX.Element {
  const { jobId, role, pool, postedAt, tasks, machines, waitingFor, children } = job;
  const report = useReport(jobId).known.value.data;
  const showsLogs = logsOf.value === jobId;
  const isMarketStream = report?.isStream === true && !("scheduled" in report);
  const toggle = (): void => {
    logsOf.value = showsLogs ? undefined : jobId;
  };
  return (
    <li>
      <div class="queued-job">
        <div>
          <a href={href(`/job/${jobId}`)}>{titleOf(report ?? job)}</a>
          <small>
            {user === undefined ? null : <bdi>{userText(user)} · </bdi>}
            <code>{jobId.slice(0, 10)}</code> · {t.posted} <When time={postedAt} />
          </small>
        </div>
        <div class="queued-progress">
          <TaskProgress of={report ?? withoutOutcomes(tasks)} machines={machines} />
        </div>
        {pool === 0 || isMarketStream || role === "check" || role === "backup" ? null : (
          <button type="button" class="button quiet small" aria-expanded={showsLogs} onClick={toggle}>
            {logWords.logs}
          </button>
        )}
      </div>
      <Reasons of={waitingFor} />
      {showsLogs ? <Logs id={jobId} /> : null}
      {children.length === 0 ? null : <JobList jobs={children} />}
    </li>
  );
}

function JobList({
  jobs,
  namesUsers = false,
}: {
  readonly jobs: readonly QueuedJob[];
  readonly namesUsers?: boolean;
}): JSX.Element {
  return (
    <ul class="queued-jobs">
      {jobs.map((job) => (
        <JobItem key={job.jobId} job={job} {...(namesUsers && { user: job.user })} />
      ))}
    </ul>
  );
}

export function Queue({ queue, omittedJobs }: Pick<NetworkStatus, "queue" | "omittedJobs">): JSX.Element {
  return (
    <>
      {queue.length + omittedJobs > 0 ? null : (
        <p class="note">
          {t.noJobs} <code>conun job map script.py inputs/ --native</code>
        </p>
      )}
      {queue.map(({ user, jobs }) => (
        <div key={user} class="user-queue">
          <h3>{userText(user)}</h3>
          <JobList jobs={jobs} />
        </div>
      ))}
      {omittedJobs === 0 ? null : <p class="note">{t.omitted(number(omittedJobs))}</p>}
    </>
  );
}

/** The finished checks and backups of a job are listed on its own page. */
const withoutChecks = (job: QueuedJob): QueuedJob => ({
  ...job,
  children: job.children.filter(({ role }) => role === "retry"),
});

export function Finished({ queue }: Pick<NetworkStatus, "queue">): JSX.Element | null {
  const recent = useRecentJobs();
  // A job that leaves the queue appears here at once.
  const queued = queue.flatMap(({ jobs }) => jobs.map(({ jobId }) => jobId));
  useEffect(recent.reload, [queued.join()]);
  if (recent.known.value.data?.length === 0) return null;
  return (
    <Section title={t.finished}>
      <Answer of={recent}>{(jobs) => <JobList jobs={jobs.map(withoutChecks)} namesUsers />}</Answer>
      <a href={href("/jobs")}>{t.allJobs}</a>
    </Section>
  );
}
