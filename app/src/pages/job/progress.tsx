import type { JobView } from "@conun/sdk/history";
import type { JSX } from "preact";
import type { CellState } from "../../core/cells.ts";
import { countWrong, type Lie, withLiesShown } from "../../core/findings.ts";
import { numberOf, relativeTime, wholeNumber } from "../../core/format.ts";
import { countTasks, freeOf, isFinished, type Situation, tasksOf } from "../../core/job.ts";
import { type Suspects, withSuspectsShown } from "../../core/suspects.ts";
import { usePayment } from "../../data/job-payment.ts";
import { now } from "../../data/now.ts";
import { CellLegend, Cells } from "../../parts/cells.tsx";
import { cellWords } from "../../text/cells.ts";
import { findingWords } from "../../text/findings.ts";
import { jobWords as t } from "../../text/job.ts";
import { language } from "../../text/language.ts";

export interface ProgressProps {
  readonly job: JobView;
  readonly states: readonly CellState[];
  readonly situation: Situation;
  /** Those that were found here, and still stand. */
  readonly lies: readonly Lie[];
  readonly suspects: Suspects;
  /** Whether this browser has checks to make. */
  readonly isPending: boolean;
  /** How many tasks are known to have failed, and whether there may be others. */
  readonly failed: { readonly count: number; readonly isLeast: boolean };
  readonly open: (task: number) => void;
}

/** Seconds without anybody who begins, after which the page says why that may be. */
const LONG = 120;
/** Pixels of a cell where there are few. */
const LARGEST = 40;

function sentence({ job, states, situation, lies, isPending, failed }: ProgressProps): string {
  const { done, shown } = countTasks(job, states);
  const count = (n: number): string => wholeNumber(n, language.value);
  const all = count(job.tasks);
  const arrived = done + shown;
  if (isPending && arrived > 0) return findingWords.submitted(count(arrived), all);
  if (lies.length > 0 && arrived === job.tasks) return findingWords.someWrong(all, count(countWrong(lies)));
  if (failed.count > 0 && arrived === job.tasks) return t.allEnded(all);
  if (situation === "working" || (situation === "shown" && arrived < job.tasks)) return t.working(count(arrived), all);
  if (situation === "partly") return (job.isStopped ? t.partlyStopped : t.partly)(count(done), all);
  return situation === "nothing" ? t.nothing : t[situation](all);
}

/** The sentence, between what a reader must not miss. */
function headline(props: ProgressProps): string {
  const { job, states, suspects, failed } = props;
  const { size } = suspects.tasks;
  const count = (n: number): string => wholeNumber(n, language.value);
  return [
    ...(job.isStopped && states.includes("returned") ? [t.stopped] : []),
    sentence(props),
    ...(failed.count === 0 ? [] : [(failed.isLeast ? t.failedAtLeast : t.failed)(failed.count, count(failed.count))]),
    ...(size === 0 ? [] : [findingWords.suspect(size, count(size))]),
  ].join(" ");
}

/** When the computers are paid, why nothing happens, or what became of the rest of the money. */
function Outlook({ job, situation }: ProgressProps): JSX.Element | null {
  const time = usePayment(job);
  const text = ((): string | undefined => {
    if (situation === "fresh") return now.value - job.postedAt > LONG ? t.waitsLong : undefined;
    if (isFinished(situation)) {
      if (freeOf(job.budget) > 0n) return t.comesBack;
      return job.budget.refunded > 0n ? t.wentBack : undefined;
    }
    if (situation !== "shown" || time === undefined) return undefined;
    if (time <= now.value) return t.payNow;
    const when = relativeTime(time, now.value, language.value);
    return job.isProvable ? t.payAt(when) : t.payByVote(when);
  })();
  return text === undefined ? null : <small>{text}</small>;
}

/** The whole job as a field of cells, and how far it is in a sentence. */
export function Progress(props: ProgressProps): JSX.Element {
  const { job, suspects, open } = props;
  const states = withSuspectsShown(withLiesShown(props.states, props.lies), suspects);
  const describe = (batch: number): string => {
    const [from, to] = tasksOf(job, batch);
    return `${t.about(numberOf(from), numberOf(to - 1))}: ${cellWords[states[batch] ?? "waiting"]}`;
  };
  return (
    <>
      <p class="job-state">
        <span role="status">{headline(props)}</span> <Outlook {...props} />
      </p>
      <Cells
        states={states}
        what={t.pieces}
        largest={LARGEST}
        describe={describe}
        onPick={(batch) => open(tasksOf(job, batch)[0])}
      />
      <div class="job-below">
        <CellLegend states={states} counts={countTasks(job, states)} />
        <LookAt job={job} open={open} />
      </div>
    </>
  );
}

/** The way to a task by its number: for keyboards, and where cells are too many to point at. */
function LookAt({ job, open }: Pick<ProgressProps, "job" | "open">): JSX.Element {
  return (
    <form
      class="job-look"
      onSubmit={(event) => {
        event.preventDefault();
        const task = new FormData(event.currentTarget).get("task");
        if (task !== null && task !== "") open(Number(task));
      }}
    >
      <label for="look-at">{t.lookAt}</label>
      <input id="look-at" name="task" type="number" min="0" max={job.tasks - 1} step="1" placeholder="0" required />
      <button type="submit" class="button quiet small">
        {t.show}
      </button>
    </form>
  );
}
