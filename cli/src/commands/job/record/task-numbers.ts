/** A job that runs only the changed inputs numbers its tasks from 0, but users know them by their place among all inputs. */
import type { Measurement } from "@conun/sdk";
import { cliError } from "../../../errors.ts";
import { listed } from "../inputs/reading.ts";
import type { JobRecord } from "./record.ts";

export const inputIndex = ({ part }: JobRecord, task: number): number => part?.indexes[task] ?? task;

/** A measurement for messages, whose failures have the numbers of their inputs. */
export function withInputNumbers(
  measured: Measurement | undefined,
  indexes: readonly number[] | undefined,
): Measurement | undefined {
  if (measured?.failures === undefined || indexes === undefined) return measured;
  return { ...measured, failures: measured.failures.map((one) => ({ ...one, task: indexes[one.task] ?? one.task })) };
}

/** Adds the numbers of the inputs to a message of the SDK, which knows only the job's own. The message may quote outputs. */
export function withInputsNamed(message: string, indexOf: (task: number) => number | undefined): string {
  const tasks = new Set([...message.matchAll(/\b[Tt]ask (\d+)/g)].map(([, task]) => Number(task)));
  const moved = [...tasks].filter((task) => (indexOf(task) ?? task) !== task);
  return [message, ...moved.map((task) => `Task ${task} of this job is your task ${indexOf(task)}.`)].join(" ");
}

/** @throws CliError USAGE if the job has not run that input. */
export function taskInJob({ part }: JobRecord, index: number): number {
  if (part === undefined) return index;
  if (part.indexes.includes(index)) return part.indexes.indexOf(index);
  throw cliError(
    "USAGE",
    `Task ${index} is not part of this job, which ran only ${listed(part.indexes.map(String))}.`,
    {
      hint: "The other results were reused. Ask the earlier job about them.",
    },
  );
}
