import type { JobView } from "@conun/sdk/history";
import type { ComponentChildren, JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { caveatsOf, suffixOf } from "../../core/caveats.ts";
import type { CellState } from "../../core/cells.ts";
import { type Findings, type Lie, rightOf, uncorrectedOf, withLiesShown } from "../../core/findings.ts";
import { numberOf } from "../../core/format.ts";
import type { Output } from "../../core/outputs.ts";
import { isReady } from "../../core/ready.ts";
import type { Suspects } from "../../core/suspects.ts";
import { type Delay, delayOf, useOutputs } from "../../data/job-results.ts";
import { recallPosted } from "../../data/posted.ts";
import { CheckResult } from "../../features/check/check-result.tsx";
import { Logs } from "../../features/status/logs.tsx";
import { Loading } from "../../parts/answer.tsx";
import { Cell } from "../../parts/cells.tsx";
import { save } from "../../parts/save.ts";
import { cellWords } from "../../text/cells.ts";
import { downloadWords } from "../../text/download.ts";
import { findingWords } from "../../text/findings.ts";
import { jobWords as t } from "../../text/job.ts";
import { logWords } from "../../text/logs.ts";
import { repostWords } from "../../text/repost.ts";
import { Large } from "./large.tsx";
import { Story } from "./story.tsx";

export interface TaskProps {
  readonly job: JobView;
  readonly states: readonly CellState[];
  readonly findings: Findings;
  /** Those that were found here, and still stand. */
  readonly lies: readonly Lie[];
  readonly suspects: Suspects;
  readonly task: number;
  /** Whether this browser can read the outputs, and run the program. */
  readonly canRead: boolean;
  readonly canRecompute: boolean;
  readonly hasLogs: boolean;
  readonly open: (task: number) => void;
  readonly close: () => void;
}

interface FrameProps extends Pick<TaskProps, "task" | "open" | "close"> {
  readonly total: number;
  readonly title: string;
  readonly state: ComponentChildren;
  readonly children: ComponentChildren;
}

/** The dialog around one of a job's tasks, with the way to its neighbours. */
export function TaskFrame({ task, total, title, state, open, close, children }: FrameProps): JSX.Element {
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => dialog.current?.showModal(), []);
  const step = (by: number): void => {
    if (task + by >= 0 && task + by < total) open(task + by);
  };
  return (
    <dialog
      ref={dialog}
      class="result"
      aria-labelledby="result-heading"
      onClose={close}
      onClick={(event) => {
        if (event.target === event.currentTarget) dialog.current?.close();
      }}
      onKeyDown={(event) => {
        if ((event.target as Element).matches(".wide")) return; // a wide table is scrolled by the same keys
        if (event.key === "ArrowLeft") step(-1);
        if (event.key === "ArrowRight") step(1);
      }}
    >
      <header class="result-head">
        <h2 id="result-heading">{title}</h2>
        {state}
        <button type="button" class="button quiet small" disabled={task === 0} onClick={() => step(-1)}>
          {t.previous}
        </button>
        <button type="button" class="button quiet small" disabled={task === total - 1} onClick={() => step(1)}>
          {t.next}
        </button>
        <button type="button" class="button small" onClick={() => dialog.current?.close()}>
          {t.closeIt}
        </button>
      </header>
      {children}
    </dialog>
  );
}

/** One task above the page: what it gave, as large as there is room, and how that came about. */
export function TaskDialog(props: TaskProps): JSX.Element {
  const { job, states, findings, lies, suspects, task, canRead, canRecompute, hasLogs, open, close } = props;
  const batch = Math.floor(task / job.batchSize);
  const state = states[batch] ?? "waiting";
  const known = useOutputs(job, canRead && isReady(state) ? [[batch, state]] : []).value.get(batch);
  const output = known && "outputs" in known ? known.outputs.find((one) => one.task === task) : undefined;
  const isSuspect = suspects.tasks.has(task);
  const cell = isSuspect ? "suspect" : (withLiesShown(states, lies)[batch] ?? state);
  return (
    <TaskFrame
      {...{ task, open, close }}
      total={job.tasks}
      title={t.resultOf(numberOf(task))}
      state={
        <span>
          <Cell state={cell} /> {cellWords[cell]}
        </span>
      }
    >
      <div class="result-body">
        <div>
          {!canRead ? null : isReady(state) ? (
            <Given
              job={job}
              findings={findings}
              output={output && rightOf(output, findings)}
              isSuspect={isSuspect}
              canRecompute={canRecompute}
              delay={delayOf(known)}
            />
          ) : (
            <p class="note">{t.noResults}</p>
          )}
          {hasLogs ? <h3>{logWords.logs}</h3> : null}
          {hasLogs ? <Logs id={job.id} task={task} /> : null}
        </div>
        <div>
          <Story job={job} task={task} state={state} output={output} />
          {canRecompute && isReady(state) ? <CheckResult key={task} jobId={job.id} task={task} /> : null}
        </div>
      </div>
    </TaskFrame>
  );
}

/** Saves all that a task gave, under the name that it has among all files. */
async function saveOutput({ id, tasks }: JobView, { task, bytes }: Output, suffix: string): Promise<void> {
  const [{ fileNameOf }, posted] = await Promise.all([import("../../core/result-files.ts"), recallPosted(id)]);
  save([bytes], fileNameOf(task, tasks, bytes, posted?.paths?.[task]?.split("/").at(-1)) + suffix);
}

interface GivenProps {
  readonly job: JobView;
  readonly output: Output | undefined;
  readonly findings: Findings;
  readonly delay: Delay | undefined;
  readonly isSuspect: boolean;
  readonly canRecompute: boolean;
}

export function Given({ job, output, findings, delay, isSuspect, canRecompute }: GivenProps): JSX.Element {
  if (output === undefined) return delay ? <p class="note">{t[delay]}</p> : <Loading lines={8} />;
  if (uncorrectedOf(findings).has(output.task)) return <p class="notice trouble">{t.correcting}</p>;
  const caveatOf = caveatsOf(findings, new Set(isSuspect ? [output.task] : []), canRecompute);
  const suffix = suffixOf(caveatOf({ index: output.task }));
  const isReposted = findings.reposted.has(output.task);
  const isReplaced = !isReposted && findings.corrected.has(output.task);
  return (
    <>
      {output.asked === undefined ? null : (
        <p class="question">
          {t.asked}: {output.asked}
        </p>
      )}
      {isSuspect ? <p class="notice trouble">{findingWords.suspectTask}</p> : null}
      {isReplaced ? <p class="notice stale">{findingWords.replaced}</p> : null}
      {isReposted ? <p class="note">{repostWords.fromThere}</p> : null}
      <Large output={output} suffix={suffix} />
      <p>
        {output.isStored ? (
          downloadWords.stored(job.id)
        ) : (
          <button type="button" class="plain" onClick={() => void saveOutput(job, output, suffix)}>
            {t.download}
          </button>
        )}{" "}
        {isReplaced || isSuspect || !canRecompute ? null : (
          <small>{findingWords[findings.confirmed.has(output.task) ? "confirmed" : "unconfirmed"]}</small>
        )}
      </p>
    </>
  );
}
