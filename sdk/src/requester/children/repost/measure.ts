import type { ParsedInput } from "@conun/vm/internal";
import { ConunError } from "../../../errors/error.ts";
import type { MapOptions } from "../../options.ts";
import type { Estimate } from "../../plan/estimate.ts";
import type { LoadedProgram } from "../../plan/program.ts";
import type { JobView } from "../../types/job-view.ts";
import type { Connection } from "../connection.ts";
import { sameInputs } from "../same.ts";

/** Tasks of a job that ran out of steps. */
export interface CutTasks {
  /** Their numbers in the job, in order. */
  readonly tasks: readonly number[];
  readonly program: LoadedProgram;
}

/** What a second job is made of. */
interface Ending extends CutTasks {
  readonly inputs: readonly ParsedInput[];
  readonly estimate: Estimate;
}

/** Tasks that are run here in vain, up to the most steps that any may have, before all are given up. */
const MOST_ENDLESS = 3;

/** The tasks without those that were found not to end, and what they will cost; undefined if none is known to end. */
export async function thatEnd(
  conun: Connection,
  job: JobView,
  cut: CutTasks,
  options: MapOptions,
): Promise<Ending | undefined> {
  const { signal } = options;
  const { program } = cut;
  const tasks = [...cut.tasks];
  const inputs: ParsedInput[] = [];
  for await (const input of sameInputs(job, tasks, signal)) inputs.push(input);
  while (tasks.length > 0 && cut.tasks.length - tasks.length < MOST_ENDLESS) {
    let endless: unknown;
    try {
      const estimate = await conun.estimate(program, inputs, { ...options, trial: false });
      if (estimate.measured?.cut === false) return { program, tasks, inputs, estimate };
      endless = estimate.measured?.failures?.find(({ trap }) => trap === "outOfSteps")?.task;
    } catch (error) {
      if (!(error instanceof ConunError) || error.code !== "TASK_TOO_LONG") throw error;
      endless = error.details.task;
    }
    if (typeof endless !== "number") break;
    for (const list of [tasks, inputs]) list.splice(endless, 1);
  }
  return undefined;
}
