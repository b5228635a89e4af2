import type { JobId } from "../../protocol/primitives.ts";
import { isProvable } from "../../protocol/slots.ts";
import type { Connection } from "../children/connection.ts";
import { repostKey } from "../children/keys.ts";
import { programOf } from "../children/post.ts";
import { thatEnd } from "../children/repost/measure.ts";
import { sameSettings } from "../children/same.ts";
import type { MapOptions } from "../options.ts";
import { SEARCHED } from "../plan/input-secrets.ts";
import type { TaskInputs } from "../plan/inputs.ts";
import { stepCeiling } from "../plan/plan.ts";
import type { LoadedProgram } from "../plan/program.ts";
import type { JobView } from "../types/job-view.ts";
import type { PreparedJob } from "./prepare.ts";

/** The job that would run tasks again, for somebody who has to agree to it first. */
export type PreparedRepost =
  /** `tasks`: by their numbers in the first job, without those that were found not to end. */
  | { readonly kind: "prepared"; readonly tasks: readonly number[]; readonly job: PreparedJob }
  /** It is there already: a job has one at most. */
  | { readonly kind: "posted"; readonly jobId: JobId }
  | { readonly kind: "endless" };

interface Preparer extends Connection {
  prepare(program: LoadedProgram, inputs: TaskInputs, options: MapOptions): Promise<PreparedJob>;
}

/** Stores and plans the job that runs tasks of another one again; that one's judge and room hold for it, too. */
export async function prepareRepost(
  conun: Preparer,
  job: JobView,
  indices: readonly number[],
  given: MapOptions,
): Promise<PreparedRepost> {
  const { spec } = job;
  const { signal } = given;
  const key = repostKey(job);
  const before = await conun.find(key, { signal });
  if (before !== undefined) return { kind: "posted", jobId: before.id };
  const judge = isProvable(spec) ? { resolver: spec.resolver, replicas: spec.replicas } : {};
  const manifest = await job.manifest({ signal });
  const options = sameSettings(spec, { ...judge, repost: false, ...given }, manifest.outputs.storesFiles);
  if (spec.limits.steps >= stepCeiling(options)) return { kind: "endless" };
  const program = await programOf(conun, job, signal);
  const ending = await thatEnd(conun, job, { program, tasks: indices.toSorted((a, b) => a - b) }, options);
  if (ending === undefined) return { kind: "endless" };
  const { tasks, inputs, estimate } = ending;
  const name = given.name ?? manifest.name;
  const prepared = await conun.prepare(program, inputs, {
    ...options,
    ...SEARCHED,
    name,
    measured: estimate.measured,
    key,
  });
  return { kind: "prepared", tasks, job: prepared };
}
