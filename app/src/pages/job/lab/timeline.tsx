import type { JobReport, ReportedRun } from "@conun/sdk/internal/status";
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import { numberOf } from "../../../core/format.ts";
import { isInstant, timelineOfRuns } from "../../../core/lab-job.ts";
import type { Bar } from "../../../core/timeline.ts";
import { now } from "../../../data/now.ts";
import { causeText } from "../../../features/status/progress.tsx";
import { Section } from "../../../parts/page.tsx";
import { labTimelineWords as t } from "../../../text/lab-job.ts";
import { logWords } from "../../../text/logs.ts";
import { timelineWords } from "../../../text/timeline.ts";
import { Chart } from "../timeline.tsx";

interface TimelineProps {
  readonly report: Pick<JobReport, "postedAt" | "tally">;
  /** With their times. */
  readonly runs: readonly ReportedRun[] | undefined;
  readonly open: (task: number) => void;
}

/** Which machine ran which task when. */
export function LabTimeline({ report, runs, open }: TimelineProps): JSX.Element | null {
  const clock = report.tally.running > 0 ? now.value : 0;
  const timeline = useMemo(() => timelineOfRuns(runs ?? [], report.postedAt, clock), [runs, clock]);
  if (runs === undefined || timeline.rows.length === 0) return null;
  const runOf = ({ batch }: Bar) => runs[batch] as (typeof runs)[number];
  const nameOf = (bar: Bar): string => {
    const { task, cause } = runOf(bar);
    return logWords.task(numberOf(task)) + (cause === undefined ? "" : ` (${causeText(cause)})`);
  };
  const words = { worker: t.machine, range: t.range, nameOf };
  return (
    <Section title={timelineWords.title} note={runs.some(isInstant) ? `${t.note} ${t.instants}` : t.note}>
      <Chart
        timeline={timeline}
        words={{
          ...words,
          kind: (kind) => (kind === "computed" || kind === "released" ? t[kind] : timelineWords[kind]),
        }}
        pick={(bar) => open(runOf(bar).task)}
      />
    </Section>
  );
}
