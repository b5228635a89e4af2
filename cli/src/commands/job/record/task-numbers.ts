/** A job that runs only the changed inputs numbers its tasks from 0, but users know them by their place among all inputs. */
import type { Measurement } from "@conun/sdk/internal";
import { cliError } from "../../../errors.ts";
import { excerpt, listed } from "../inputs/reading.ts";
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

/** What a job's inputs are called, by their numbers: the samples of a table, or the files of a folder. */
const inputNames = ({ samples, part, names }: JobRecord): readonly string[] =>
  samples ?? (part === undefined ? names : part.names) ?? [];

/** @throws CliError USAGE unless exactly one input has that name. */
export function inputNamed(record: JobRecord, name: string): number {
  const names = inputNames(record);
  const found = names.flatMap((one, index) => (one.normalize() === name.normalize() ? [index] : []));
  if (found.length === 1) return found[0] as number;
  const hint = "Give the task's number, from 0.";
  if (found.length > 1)
    throw cliError("USAGE", `Tasks ${listed(found.map(String))} are all named ${excerpt(name)}.`, { hint });
  const known =
    names.length === 0
      ? "Names are known for a table or a folder, on the machine that posted the job."
      : `The names are ${listed(names)}.`;
  throw cliError("USAGE", `No task is named ${excerpt(name)}. ${known}`, { hint });
}

/** A number always means a task. @returns A warning if it is also the name of another one. */
export function numberWarning(record: JobRecord, task: number): string | undefined {
  const other = inputNames(record).findIndex((name) => /^\d+$/.test(name) && Number(name) === task);
  if (other < 0 || other === task) return undefined;
  return `warning: this is task ${task}; the input named ${inputNames(record)[other]} is task ${other}`;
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
