import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { bytes, duration, numberOf, shortHex, wholeNumber } from "../../core/format.ts";
import { hasFailed, type RunLog, replayCommand } from "../../core/logs.ts";
import { useLogs } from "../../data/job-logs.ts";
import { nameOf } from "../../data/network.ts";
import { Trouble } from "../../parts/answer.tsx";
import { common } from "../../text/common.ts";
import { jobWords } from "../../text/job.ts";
import { language } from "../../text/language.ts";
import { logWords as t } from "../../text/logs.ts";
import { roleWords } from "../../text/status.ts";
import "./logs.css";

const FIRST_RUNS = 10;
/** Pixels from the end of a log within which the view follows new lines. */
const NEAR_END = 8;

const lineText = (line: string | number): string =>
  typeof line === "string" ? line : t.gap(bytes(line, language.value));

function outcomeOf({ end, isSuperseded }: RunLog): string {
  if (end === undefined) return isSuperseded ? t.interrupted : t.unfinished;
  if (end.exceeded !== undefined) return jobWords.endedTrap(jobWords[`${end.exceeded}Limit`]);
  if (end.exitCode === undefined) return t.interrupted;
  return end.exitCode === 0 ? t.succeeded : jobWords.endedCode(end.exitCode);
}

function factsOf(run: RunLog): string {
  const { seconds, peakMemoryBytes } = run.end ?? {};
  const facts = [
    run.purpose !== "task" && roleWords[run.purpose],
    nameOf(run.operator) ?? shortHex(run.operator),
    outcomeOf(run),
    // Another run may have continued an interrupted one from its checkpoint.
    run.end?.isDiscarded && (run.end.exitCode ?? run.end.exceeded) !== undefined && t.discarded,
    seconds !== undefined && duration(seconds, language.value),
    peakMemoryBytes !== undefined && t.peak(wholeNumber(Math.ceil(peakMemoryBytes / 2 ** 20), language.value)),
  ];
  return facts.filter(Boolean).join(" · ");
}

function Text({ text, label }: { readonly text: string; readonly label: string }): JSX.Element {
  const box = useRef<HTMLPreElement>(null);
  const follows = useRef(true);
  useLayoutEffect(() => {
    if (follows.current) box.current?.scrollTo(0, box.current.scrollHeight);
  }, [text]);
  const onScroll = ({ currentTarget }: { readonly currentTarget: HTMLElement }): void => {
    follows.current = currentTarget.scrollHeight - currentTarget.scrollTop - currentTarget.clientHeight < NEAR_END;
  };
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a keyboard must be able to scroll it
    <pre ref={box} role="log" aria-live="off" aria-label={label} tabIndex={0} onScroll={onScroll}>
      {text}
    </pre>
  );
}

interface RunProps {
  readonly run: RunLog;
  readonly title: string;
  readonly command: string;
  readonly startsOpen: boolean;
}

function Run({ run, title, command, startsOpen }: RunProps): JSX.Element {
  const isOpen = useSignal(startsOpen);
  const lines = run.partial === undefined ? run.lines : [...run.lines, run.partial];
  return (
    <details
      open={isOpen.value}
      onToggle={(event) => {
        isOpen.value = event.currentTarget.open;
      }}
    >
      <summary>
        <b>{title}</b> <span data-failed={hasFailed(run)}>{factsOf(run)}</span>
        {isOpen.value ? null : <samp>{lineText(lines.at(-1) ?? "")}</samp>}
      </summary>
      {run.isCut ? <Hint text={t.cut} command={`${command} ${run.task}`} /> : null}
      {lines.length === 0 && !run.isCut ? <p class="note">{t.silent}</p> : null}
      {isOpen.value && lines.length > 0 ? <Text text={lines.map(lineText).join("\n")} label={title} /> : null}
    </details>
  );
}

function Hint({ text, command }: { readonly text: string; readonly command: string }): JSX.Element {
  return (
    <p class="note">
      {text} <code>{command}</code>
    </p>
  );
}

interface LogsProps {
  readonly id: string;
  readonly task?: number;
  /** The task's number on the page, which counts through all jobs of a task stream. */
  readonly shownAs?: number;
}

/** The live standard error of a job's tasks, or of one, with the time and peak memory of each run. */
export function Logs({ id, task, shownAs }: LogsProps): JSX.Element {
  const { state, runs, omitted, error, retry } = useLogs(id, task);
  const showsAll = useSignal(false);
  const short = id.slice(0, 10);
  const command = `conun job logs ${short}`;
  const shown = showsAll.value ? runs : runs.slice(0, FIRST_RUNS);
  const showAll = (): void => {
    showsAll.value = true;
  };
  return (
    <div class="task-logs">
      {state === "private" ? <Hint text={t.private} command={`${command} ${task ?? ""} -f`} /> : null}
      {state === "webAssembly" ? <Hint text={t.webAssembly} command={replayCommand(id, task)} /> : null}
      {state === "withheld" ? <p class="note">{t.withheld}</p> : null}
      {state === "failed" ? <Trouble error={error} retry={retry} /> : null}
      {runs.length === 0 && (state === "following" || state === "ended") ? <p class="note">{t[state]}</p> : null}
      {shown.map((run, at) => (
        <Run
          key={`${run.task} ${run.run}`}
          run={run}
          title={t.task(numberOf(shownAs ?? run.task))}
          command={command}
          startsOpen={at === 0}
        />
      ))}
      {shown.length < runs.length ? (
        <button type="button" class="plain" onClick={showAll}>
          {common.more}
        </button>
      ) : null}
      {showsAll.value && omitted > 0 ? (
        <Hint text={t.omitted(wholeNumber(omitted, language.value))} command={command} />
      ) : null}
    </div>
  );
}
