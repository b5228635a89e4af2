import { type ResultLeaf, resultTree, toHex } from "@conun/vm";
import { leafOf, localRun } from "../../dispute/recompute.ts";
import type { DisputeSource } from "../../dispute/source.ts";
import { failure } from "../../errors/failure.ts";
import type { Hex, JobId, ResultRoot } from "../../protocol/primitives.ts";
import type { AbortOptions } from "../../storage/storage.ts";
import type { TaskResult } from "../track/outputs.ts";

/** How to compute a task again. */
export interface RecheckOptions extends AbortOptions {
  /** Of a long task, computes only the segment in this job, which says nothing about the others. */
  readonly segment?: boolean | undefined;
  /** Runs the task, where somebody has better means than this thread: a browser its worker. */
  readonly run?: DisputeSource["run"] | undefined;
  readonly onProgress?: ((progress: RecheckProgress) => void) | undefined;
}

/** How far it is: `computing` begins once program and input are there. */
export interface RecheckProgress {
  readonly stage: "computing";
  /** Bytes of the program and of the task's input. */
  readonly programBytes: number;
  readonly inputBytes: number;
  /** Steps that the result says it took. */
  readonly steps: bigint;
  /** Hash that the chain holds: what this will be compared with. */
  readonly root: ResultRoot;
}

/** What computing a task again gave, beside what the chain holds. */
export interface Recheck {
  readonly task: number;
  readonly batch: bigint;
  /** Hash of the batch's results that stands on the chain. */
  readonly root: ResultRoot;
  /** The same hash with the task as it was computed here: equal only if every bit of its result and all its steps are. */
  readonly found: Hex;
  readonly isEqual: boolean;
  /** Whether the chain has accepted the result for good. */
  readonly final: boolean;
  /** The task as it was computed here. */
  readonly result: Pick<TaskResult, "kind" | "code" | "steps" | "output">;
  readonly seconds: number;
}

/**
 * Computes a task again and puts it among the published results of its batch: their hash is the chain's if it is right.
 *
 * @param published Results of the whole batch, which have that hash.
 * @throws What the source and the engine throw; the signal's reason.
 */
export async function recheckTask(
  source: DisputeSource,
  jobId: JobId,
  published: readonly TaskResult[],
  task: number,
  { run = source.run?.bind(source) ?? localRun(), onProgress, signal }: RecheckOptions,
): Promise<Recheck> {
  const said = published.find(({ index }) => index === task);
  const material = await source.job(jobId, { signal });
  const [input] = await material.inputs.tasks(task, task + 1, { signal });
  if (said === undefined || input === undefined) throw failure("SPEC_MISMATCH", `There is no task ${task}.`);
  const { batch, root, final, steps } = said;
  const programBytes = material.program.length;
  onProgress?.({ stage: "computing", programBytes, inputBytes: input.region.length, steps, root });
  const started = performance.now();
  const result = await run(material, input, { signal });
  const seconds = (performance.now() - started) / 1000;
  const leaves = published.map((one): ResultLeaf => leafOf(one.index, one.index === task ? result : one));
  const found = toHex(resultTree(leaves).root);
  return { task, batch, root, found, isEqual: found === root.toLowerCase(), final, result, seconds };
}
