import type { JobView } from "@conun/sdk/history";
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import type { CellState } from "../../core/cells.ts";
import { type Findings, isChecked, rightOf, uncorrectedOf } from "../../core/findings.ts";
import { numberOf, wholeNumber } from "../../core/format.ts";
import { isFinished, type Situation } from "../../core/job.ts";
import { readyOf } from "../../core/ready.ts";
import type { Suspects } from "../../core/suspects.ts";
import { useColumns } from "../../data/job-pieces.ts";
import { delayOf, useOutputs } from "../../data/job-results.ts";
import { Loading } from "../../parts/answer.tsx";
import { common } from "../../text/common.ts";
import { findingWords } from "../../text/findings.ts";
import { jobWords as t } from "../../text/job.ts";
import { language } from "../../text/language.ts";
import { Downloads } from "./download.tsx";
import { Gallery, type Slot } from "./gallery.tsx";
import { Pager } from "./pager.tsx";

const PER_PAGE = 24;
/** Pieces of one picture that are shown together. */
const MOST_PIECES = 400;

export interface ResultsProps {
  readonly job: JobView;
  readonly states: readonly CellState[];
  readonly situation: Situation;
  readonly findings: Findings;
  readonly suspects: Suspects;
  /** Whether this browser can check the results. */
  readonly canRecompute: boolean;
  readonly open: (task: number) => void;
}

/** What came out, as it arrives: some at a time, so that a page of a hundred thousand is as light as one of ten. */
export function Results(props: ResultsProps): JSX.Element | null {
  const { job, states, situation, findings, suspects, canRecompute, open } = props;
  const ready = useMemo(() => readyOf(job, states), [job, states]);
  const from = useSignal(0);
  const start = from.value < ready.count ? from.value : 0;
  const columns = useColumns(job);
  const isOnePicture = columns !== undefined && job.tasks <= MOST_PIECES;
  const tasks = isOnePicture ? ready.slice(0, job.tasks) : ready.slice(start, start + PER_PAGE);
  const batches = [...new Set(tasks.map(({ batch }) => batch))];
  const known = useOutputs(
    job,
    batches.map((batch) => [batch, states[batch] ?? "shown"]),
  ).value;
  const uncorrected = uncorrectedOf(findings);
  const slots = tasks.map(({ task, batch }): Slot => {
    const isSuspect = suspects.tasks.has(task);
    if (uncorrected.has(task)) return { task, output: undefined, delay: "correcting", isSuspect };
    const found = known.get(batch);
    if (found === undefined || "error" in found) return { task, output: undefined, delay: delayOf(found), isSuspect };
    const output = found.outputs.find((one) => one.task === task);
    return { task, output: output && rightOf(output, findings), delay: undefined, isSuspect };
  });
  const isComing = slots.every(({ output, delay }) => output === undefined && !delay);
  const isText = slots.some(({ output }) => output?.printed !== undefined && "text" in output.printed);
  const text = (n: number): string => wholeNumber(n, language.value);
  if (ready.count === 0 && isFinished(situation)) return null;
  return (
    <section class="section" aria-labelledby="results">
      <div class="results-head">
        <h2 id="results">{t.results}</h2>
        {ready.count === 0 ? null : (
          <Downloads
            job={job}
            findings={findings}
            canRecompute={canRecompute}
            suspects={suspects}
            ready={ready}
            columns={columns}
            isText={isText}
          />
        )}
      </div>
      {suspects.tasks.size === 0 ? null : (
        <p class="note">
          <strong>{findingWords.suspect(suspects.tasks.size, text(suspects.tasks.size))}</strong>{" "}
          {findingWords.suspectFiles}
        </p>
      )}
      {canRecompute && ready.count > 0 && !isChecked(findings) ? (
        <p class="note">{findingWords.uncheckedFiles}</p>
      ) : null}
      {slots.some(({ delay }) => delay === "continues") ? <p class="note">{t.longCommands}</p> : null}
      {ready.count === 0 ? (
        <p class="note">{t.noResults}</p>
      ) : isComing ? (
        <Loading lines={6} />
      ) : (
        <Gallery
          slots={slots}
          open={open}
          pieces={isOnePicture ? { columns, rows: Math.ceil(job.tasks / columns) } : undefined}
        />
      )}
      {isOnePicture ? null : (
        <Pager
          {...{ label: common.more, start, from, perPage: PER_PAGE, count: ready.count }}
          range={t.range(numberOf(tasks[0]?.task ?? 0), numberOf(tasks.at(-1)?.task ?? 0), text(ready.count))}
        />
      )}
    </section>
  );
}
