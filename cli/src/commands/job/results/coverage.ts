import { failure } from "@conun/sdk";
import { cliError } from "../../../errors.ts";
import { COMMAND } from "../../../name.ts";
import { count } from "../../../output/output.ts";
import { latestRun } from "../record/folder-state.ts";
import type { Recorder } from "./recorder.ts";

/** How a job relates to the inputs that its results folder is for. */
export interface Coverage {
  /** The job whose record describes those inputs. */
  readonly latest: string;
  /** Tasks of the job that belong in the folder. */
  readonly own: number;
  /** Inputs whose results were reused in another folder. */
  readonly elsewhere: number;
  readonly warning?: string | undefined;
}

/** @throws CliError OUTPUT_EXISTS if later commands have replaced all tasks of the job. */
export function coverageOf(out: string, jobId: string, tasks: number, recorder: Recorder | undefined): Coverage {
  if (recorder === undefined) return { latest: jobId, own: tasks, elsewhere: 0 };
  const { state, indexes } = recorder;
  const own = indexes.size;
  if (own === 0) throw replacedTasks(out);
  const elsewhere = state.entries.filter(({ run }) => run === undefined).length;
  const coverage = { latest: latestRun(state).id, own, elsewhere };
  if (elsewhere > 0) {
    const warning = `this job ran only ${own} of ${state.entries.length} inputs; the other results, and the table of --join, are in the folder that it was posted for`;
    return { ...coverage, warning };
  }
  const replaced = `a later command has replaced ${count(tasks - own, "task")} of this job in ${out}`;
  return { ...coverage, warning: own < tasks ? replaced : undefined };
}

export const replacedTasks = (out: string): Error =>
  cliError("OUTPUT_EXISTS", `A later command has replaced these tasks in ${out}.`, {
    hint: "Choose another folder with --out.",
  });

/** The error for missing results that are not the job's. */
export const missingOthers = (out: string, missing: number): Error =>
  failure("TASKS_UNSOLVED", `${out} lacks ${count(missing, "checked result")} of other jobs.`, {
    hint: `Repeat the \`${COMMAND} job map\` command, with a new --key if it had one.`,
  });
