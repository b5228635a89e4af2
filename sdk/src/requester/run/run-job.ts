import { asOperation } from "../../outages/operation.ts";
import type { Job } from "../job.ts";
import type { RunConnection, RunOptions, RunSummary } from "./types.ts";

/**
 * Takes a posted job to its end: delivers and checks its results, challenges wrong ones, follows reposts and retries, settles
 * it and claims rewards. Tasks that end without a result are not an error: compare `results` with the job's task count.
 *
 * @throws As `Job.results` and `Job.settle`, and what `onEvent` throws for `result`, `complete` and `retry`.
 *
 * @example
 * const { settled, forgeries } = await runJob(conun, await conun.map(program, inputs), {
 *   onEvent: (event) => event.type === "result" && save(event.result),
 * });
 */
export async function runJob(conun: RunConnection, job: Job, options: RunOptions = {}): Promise<RunSummary> {
  const { run } = await import("./run.ts");
  return asOperation({ signal: options.signal, timeouts: options.policy?.timeouts }, () => run(conun, job, options));
}
