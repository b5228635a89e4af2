import { duration } from "@conun/cli-kit/internal";
import type { LogEntry } from "@conun/sdk";
import type { Names } from "@conun/sdk/internal/status";
import { mibText } from "../../../output/output.ts";

export type LogEnd = Extract<LogEntry, { kind: "end" }>;

/** Tells the runs of a task apart, as in `3` and `3.2 check`. */
export const labelOf = ({ task, run, purpose }: LogEntry): string =>
  `${task}${run > 1 ? `.${run}` : ""}${purpose === "task" ? "" : ` ${purpose}`}`;

export const wasInterrupted = ({ exitCode, exceeded }: LogEnd): boolean =>
  exitCode === undefined && exceeded === undefined;

function outcomeText(end: LogEnd): string {
  const { exitCode, exceeded } = end;
  if (wasInterrupted(end)) return "was interrupted";
  if (exceeded !== undefined) return `exceeded its ${exceeded} limit`;
  return exitCode === 0 ? "succeeded" : `failed with exit code ${exitCode}`;
}

const secondsText = (seconds: number): string =>
  seconds < 1000 ? `${Number(seconds.toPrecision(3))} s` : duration(seconds);

export function endText(end: LogEnd, names: Names): string {
  const { operator, seconds, peakMemoryBytes } = end;
  const time = seconds === undefined ? "" : ` after ${secondsText(seconds)}`;
  const memory = peakMemoryBytes === undefined ? "" : `, peak memory ${mibText(peakMemoryBytes)}`;
  // Another run may have continued an interrupted one from its checkpoint.
  const discarded = end.isDiscarded && !wasInterrupted(end) ? " (this run does not count)" : "";
  return `${outcomeText(end)}${time}${memory}, on ${names.label(operator)}${discarded}`;
}
