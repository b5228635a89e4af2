/** A job that runs only the changed inputs numbers its tasks from 0, but users know them by their place among all inputs. */
import { cliError } from "../../../errors.ts";
import { listed } from "../inputs/reading.ts";
import type { JobRecord } from "./record.ts";

export const inputIndex = ({ part }: JobRecord, task: number): number => part?.indexes[task] ?? task;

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
