import { type JobSummary, mayManageJob } from "@conun/sdk/internal/status";
import type { JSX } from "preact";
import { outputOf } from "../../../core/outputs.ts";
import type { ScheduledReport } from "../../../core/scheduled-job.ts";
import { useQuery } from "../../../data/query.ts";
import { Logs } from "../../../features/status/logs.tsx";
import { Answer } from "../../../parts/answer.tsx";
import { downloadWords } from "../../../text/download.ts";
import { labJobWords as t } from "../../../text/lab-job.ts";
import { logWords } from "../../../text/logs.ts";
import { Large } from "../large.tsx";
import { Command } from "./summary.tsx";
import { RunFrame } from "./task.tsx";

function Result({ job, task }: { readonly job: JobSummary; readonly task: number }): JSX.Element {
  const result = useQuery(`scheduled result ${job.name} ${task}`, async (signal) => {
    const found = await (await import("../../../data/scheduled-payloads.ts")).readResult(job, task, signal);
    return found === undefined ? null : outputOf({ ...found, final: true });
  });
  return (
    <Answer of={result} lines={8}>
      {(output) =>
        output === null ? (
          <p class="note">{t.notKept}</p>
        ) : (
          <>
            <Large output={output} />
            {output.isStored ? <p>{downloadWords.stored(job.name)}</p> : null}
          </>
        )
      }
    </Answer>
  );
}

interface TaskProps {
  readonly report: ScheduledReport;
  readonly task: number;
  readonly open: (task: number) => void;
  readonly close: () => void;
}

/** One task of a scheduler's job above the page: how it has ended, its result and its log. */
export function ScheduledTask({ report: { scheduled: job, runs, total }, task, open, close }: TaskProps): JSX.Element {
  const run = runs.find((one) => one.task === task && one.counts);
  // The results of an executor's bundles and of a workflow's steps mean something only to the program that sent them.
  const showsResult = run !== undefined && mayManageJob(job) && !job.isBundled && !job.isMixed;
  return (
    <RunFrame {...{ task, total, open, close, run }} isNamed={false}>
      {showsResult && !job.awaitsChecks ? <Result job={job} task={task} /> : null}
      {showsResult && job.awaitsChecks ? (
        <Command text={t.unchecked} command={`conun job get ${job.name.slice(0, 10)}`} />
      ) : null}
      <h3>{logWords.logs}</h3>
      <Logs id={job.name} task={task} />
    </RunFrame>
  );
}
