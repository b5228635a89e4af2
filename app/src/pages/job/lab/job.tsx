import type { JobReport } from "@conun/sdk/internal/status";
import type { JSX } from "preact";
import { href } from "../../../browser/place.ts";
import { isJobId } from "../../../core/job.ts";
import { isUnderWay, standingOf } from "../../../core/lab-job.ts";
import type { PageParameters } from "../../../core/match.ts";
import { jobsIn } from "../../../core/status.ts";
import { useReport, useTimedRuns } from "../../../data/lab-jobs.ts";
import { useStatus } from "../../../data/status.ts";
import { JobTable } from "../../../features/status/job-table.tsx";
import { Logs } from "../../../features/status/logs.tsx";
import { Reasons } from "../../../features/status/reasons.tsx";
import { titleOf } from "../../../features/status/title.ts";
import { Answer, Empty } from "../../../parts/answer.tsx";
import { Page, Section } from "../../../parts/page.tsx";
import { When } from "../../../parts/time.tsx";
import { jobWords } from "../../../text/job.ts";
import { labJobWords as t } from "../../../text/lab-job.ts";
import { logWords } from "../../../text/logs.ts";
import { roleWords } from "../../../text/status.ts";
import { useChosenTask } from "../chosen-task.ts";
import { Actions } from "./actions.tsx";
import { Failures } from "./failures.tsx";
import { LabResults } from "./results.tsx";
import { ScheduledJob } from "./scheduled.tsx";
import { Summary } from "./summary.tsx";
import { TaskView } from "./task.tsx";
import { LabTimeline } from "./timeline.tsx";
import "../job.css";

/** The newest checks and retries that are listed. A stream may have thousands. */
const MOST_RELATED = 10;

function Lead({ report }: { readonly report: JobReport }): JSX.Element {
  const { user, postedAt, isPrivate, parent, role, jobs } = report;
  return (
    <>
      <bdi>{user}</bdi> · <When time={postedAt} /> · <code>{jobs[0].jobId.slice(0, 10)}</code> ·{" "}
      {isPrivate ? t.private : t.readable}
      {parent === undefined || role === undefined ? null : (
        <>
          {" · "}
          <a href={href(`/job/${parent}`)}>{t.partOf(roleWords[role], parent.slice(0, 10))}</a>
        </>
      )}
    </>
  );
}

function Body({ report, reload }: { readonly report: JobReport; readonly reload: () => void }): JSX.Element {
  const { jobs, name, total, isStream, isPrivate, children } = report;
  const [{ jobId: id }] = jobs;
  const status = useStatus().known.value.data;
  const queued = status && jobsIn(status).find(({ jobId }) => jobId === id);
  // Until the queue is known, a stream may get further tasks.
  const standing = standingOf(report, status === undefined || queued !== undefined);
  const { task, open, close } = useChosenTask(total);
  const runs = useTimedRuns(report);
  const related = children.slice(-MOST_RELATED).map(({ state }) => state.jobId);
  return (
    <Page
      title={name ?? titleOf(report)}
      lead={<Lead report={report} />}
      actions={<Actions report={report} standing={standing} reload={reload} />}
    >
      <Summary report={report} standing={standing} machines={queued?.machines} />
      {isUnderWay(report.tally) ? <Reasons of={queued?.waitingFor ?? []} /> : null}
      <Failures report={report} open={open} />
      {related.length === 0 ? null : (
        <Section title={t.related}>
          <JobTable ids={related} />
        </Section>
      )}
      <LabTimeline report={report} runs={runs} open={open} />
      {isStream ? null : (
        <Section title={logWords.logs}>
          <Logs id={id} />
        </Section>
      )}
      {isStream || isPrivate ? null : <LabResults id={id} open={open} />}
      {task === undefined ? null : <TaskView {...{ report, task, open, close }} />}
    </Page>
  );
}

/** A job or a task stream on a closed network. */
export default function LabJob({ of: { id = "" } }: { readonly of: PageParameters }): JSX.Element {
  const isId = isJobId(id);
  const query = useReport(isId ? id.toLowerCase() : undefined);
  const { data } = query.known.value;
  if (data) {
    const { reload } = query;
    const page =
      "scheduled" in data ? <ScheduledJob report={data} reload={reload} /> : <Body report={data} reload={reload} />;
    return <Answer of={query}>{() => page}</Answer>;
  }
  if (isId && data === undefined) {
    return (
      <Page title={jobWords.unnamed(id.slice(0, 10))}>
        <Answer of={query} lines={8}>
          {() => null}
        </Answer>
      </Page>
    );
  }
  return (
    <Page title={isId ? jobWords.missingLong : jobWords.noJob}>
      <Empty>
        <p>{isId ? jobWords.missingHint : jobWords.noJobHint}</p>
        <a class="button" href={href("/jobs")}>
          {jobWords.allJobs}
        </a>
      </Empty>
    </Page>
  );
}
