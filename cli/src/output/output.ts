import {
  toJson as commonJson,
  processOutput as commonOutput,
  type Output,
  table,
  timeText,
} from "@conun/cli-kit/internal";
import { aside } from "./last-line.ts";
import { said } from "./reminder.ts";

export { type Columns, conText, count, type Output, pairs, type Row, table, timeText } from "@conun/cli-kit/internal";

/**
 * Fields that count something: numbers in JSON although the SDK has them as bigints. All other bigints are amounts, of
 * wei or of units of stake, and become decimal strings.
 */
export const COUNTS: ReadonlySet<string> = new Set([
  ...["tasks", "taskCount", "task", "batches", "batch", "firstTask", "settledBatches", "refundedBatches"],
  ...["steps", "maxSteps", "meanSteps", "totalSteps", "pages", "outputBytes", "units", "gasUsed", "position"],
]);

/** JSON on one line: counts are numbers, amounts decimal strings, bytes hexadecimal strings, maps objects. */
export const toJson = (value: unknown): string => commonJson(value, COUNTS);

/** An output on the process's own streams, with that JSON. */
export function processOutput(format: Output["format"], logFormat: Output["format"]): Output {
  const out = commonOutput(format, logFormat, COUNTS);
  const note: Output["note"] = (line, kind) => {
    said();
    aside(() => out.note(line, kind));
  };
  return { ...out, note };
}

/** Bytes for a person, in whole MiB. */
export const mibText = (bytes: number): string => `${Math.ceil(bytes / 2 ** 20).toLocaleString("en")} MiB`;

/** What happened, with times, gas and transactions. */
export function timeline<T extends { time: number; gasUsed: bigint; transaction: string; text: string }>(
  entries: readonly T[],
): string {
  return table(entries, {
    time: ({ time }) => timeText(time),
    gas: ({ gasUsed }) => gasUsed,
    transaction: ({ transaction }) => transaction,
    what: ({ text }) => text,
  });
}
