import type { JobState } from "../../protocol/state.ts";
import { CONTAINER_STEPS_PER_SECOND } from "../../runtimes/container-program.ts";
import { SEARCHED } from "../plan/input-secrets.ts";
import type { JobView } from "../types/job-view.ts";
import type { ChildPoster } from "./connection.ts";
import { programOf } from "./post.ts";
import { sameInputs, sameSettings } from "./same.ts";

/** Posts tasks of a public container job again, with its program, inputs, seeds and limits, at today's price. */
export async function postRetry(
  conun: ChildPoster,
  job: JobView,
  state: JobState,
  tasks: readonly number[],
): Promise<JobView> {
  const [program, { name, outputs }] = await Promise.all([programOf(conun, job, undefined), job.manifest()]);
  const own = {
    name,
    mediaType: outputs.mediaType,
    limits: { seconds: Math.ceil(Number(job.spec.limits.steps) / CONTAINER_STEPS_PER_SECOND) },
    retryOf: state,
    // The usual batch size, and no cancellation if the tasks fail again.
    trial: true,
    trialMayFail: true,
  };
  const { price: _, ...options } = sameSettings(job.spec, own, outputs.storesFiles);
  return conun.submit(await conun.prepare(program, sameInputs(job, tasks), { ...options, ...SEARCHED }), {});
}
