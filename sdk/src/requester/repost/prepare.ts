import { parseInputRegion } from "@conun/vm";
import type { JobId } from "../../protocol/primitives.ts";
import { isProvable } from "../../protocol/slots.ts";
import type { TaskInputs } from "../inputs.ts";
import type { Job } from "../job.ts";
import type { MapOptions } from "../options.ts";
import type { Requester } from "../pipeline/options.ts";
import { PAGE, stepCeiling } from "../plan.ts";
import type { PreparedJob } from "../prepare.ts";
import { type LoadedProgram, loadProgram } from "../program.ts";
import { type CutTask, repostKey, thatEnd } from "./post.ts";

/** The job that would run tasks again, for somebody who has to agree to it first. */
export type PreparedRepost =
  /** `tasks`: by their numbers in the first job, without those that were found not to end. */
  | { readonly kind: "prepared"; readonly tasks: readonly number[]; readonly job: PreparedJob }
  /** It is there already: a job has one at most. */
  | { readonly kind: "posted"; readonly jobId: JobId }
  | { readonly kind: "endless" };

interface Preparer extends Requester {
  prepare(program: LoadedProgram, inputs: TaskInputs, options: MapOptions): Promise<PreparedJob>;
}

/** Stores and plans the job that runs tasks of another one again; that one's judge and room hold for it, too. */
export async function prepareRepost(
  conun: Preparer,
  job: Job,
  indices: readonly number[],
  given: MapOptions,
): Promise<PreparedRepost> {
  const { spec } = job;
  const { signal } = given;
  const key = repostKey(job);
  const before = await conun.find(key, { signal });
  if (before !== undefined) return { kind: "posted", jobId: before.id };
  const options: MapOptions = {
    resolver: isProvable(spec) ? spec.resolver : "votes",
    replicas: spec.replicas,
    repost: false,
    ...given,
    limits: {
      memoryBytes: Number(spec.limits.pages) * PAGE,
      outputBytes: Number(spec.limits.outputBytes),
      ...given.limits,
    },
  };
  if (spec.limits.steps >= stepCeiling(options)) return { kind: "endless" };
  const [bytes, inputs] = await Promise.all([job.program({ signal }), job.inputs({ signal })]);
  const program = await loadProgram(bytes, undefined);
  const cut: CutTask[] = [];
  for (const index of indices.toSorted((a, b) => a - b)) {
    for (const { region } of await inputs.tasks(index, index + 1, { signal })) {
      cut.push({ index, input: parseInputRegion(region) });
    }
  }
  const ending = await thatEnd(conun, program, cut, options);
  if (ending === undefined) return { kind: "endless" };
  const { tasks, estimate } = ending;
  const again = tasks.map(({ input }) => input);
  const prepared = await conun.prepare(program, again, { ...options, measured: estimate.measured, key });
  return { kind: "prepared", tasks: tasks.map(({ index }) => index), job: prepared };
}
