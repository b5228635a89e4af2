import type { Cause, JobReport, TaskTally } from "@conun/sdk/internal/status";
import type { JSX } from "preact";
import { differenceOf } from "../../core/ending.ts";
import { wholeNumber } from "../../core/format.ts";
import { causesOf } from "../../core/lab-job.ts";
import { failureWords, labJobWords as t } from "../../text/lab-job.ts";
import { language } from "../../text/language.ts";
import { statusWords } from "../../text/status.ts";
import { namesText } from "./reasons.tsx";
import "./progress.css";

const MOST_CAUSES = 3;
const BAR_PARTS = ["succeeded", "finished", "failed", "running"] as const;

const number = (n: number): string => wholeNumber(n, language.value);

export function causeText(cause: Cause): string {
  if (typeof cause === "number") return differenceOf(cause) ?? t.exitCode(cause);
  return (failureWords as Readonly<Record<string, string | undefined>>)[cause] ?? cause;
}

function causesText(report: Pick<JobReport, "runs">): string {
  const causes = causesOf(report);
  const texts = causes
    .slice(0, MOST_CAUSES)
    .map(([cause, count]) =>
      causes.length === 1 || count === 1 ? causeText(cause) : `${causeText(cause)} × ${number(count)}`,
    );
  return [...texts, ...(causes.length > MOST_CAUSES ? ["…"] : [])].join(", ");
}

interface ProgressProps {
  readonly of: Pick<JobReport, "total" | "tally" | "runs">;
  /** The names of the machines that run its tasks. */
  readonly machines?: readonly string[] | undefined;
}

function partsOf({ succeeded, finished, running, waiting, unrun }: TaskTally, total: string, machines: string) {
  const isKnown = succeeded > 0 || finished === 0;
  const before = [
    isKnown && t.succeededOf(number(succeeded), total),
    finished > 0 && (isKnown ? t.finishedSome(number(finished)) : t.finishedOf(number(finished), total)),
  ];
  const after = [
    running > 0 && statusWords.running(number(running), machines),
    waiting > 0 && statusWords.waiting(number(waiting)),
    unrun > 0 && statusWords.stopped(number(unrun)),
  ];
  return [before.filter(Boolean).join(" · "), ["", ...after.filter(Boolean)].join(" · ")];
}

/** A job's tasks by their outcome, in words and as a bar. Only tasks that are known to have succeeded are green. */
export function TaskProgress({ of, machines = [] }: ProgressProps): JSX.Element {
  const { total, tally } = of;
  const [before, after] = partsOf(tally, number(total), namesText(machines));
  return (
    <div class="task-progress">
      {before}
      {tally.failed === 0 ? null : " · "}
      {tally.failed === 0 ? null : <strong>{t.failedSome(number(tally.failed), causesText(of))}</strong>}
      {after}
      <span aria-hidden="true">
        {BAR_PARTS.filter((part) => tally[part] > 0).map((part) => (
          <i key={part} data-part={part} style={{ width: `${(100 * tally[part]) / total}%` }} />
        ))}
      </span>
    </div>
  );
}
