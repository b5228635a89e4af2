/** The key by which a pipeline file finds the jobs of its earlier runs. */

import { createHash } from "node:crypto";
import type { PipelineStep } from "@conun/sdk";
import { readTask, toTask } from "@conun/sdk/internal/request";
import type { Conun } from "@conun/sdk/node";
import type { MapInputs } from "../job/inputs/inputs.ts";
import { digestOf } from "../job/reuse/identity.ts";

export type KeyFinder = (conun: Pick<Conun, "pipelineJobs">, steps: readonly PipelineStep[]) => Promise<string>;

/**
 * Reads all inputs: other content is another pipeline, and so are other files with the same content.
 *
 * @param given The file's own `key`.
 */
export async function keyFinder(given: string, inputs: MapInputs, signal: AbortSignal): Promise<KeyFinder> {
  const keyWith = (text: string): string =>
    `pipeline ${createHash("sha256").update(`${given}\0${inputs.place}\0${text}`).digest("hex")}`;
  const content = createHash("sha256");
  let index = 0;
  for await (const input of inputs.read()) {
    signal.throwIfAborted();
    const { args, seed, stdin } = await readTask(toTask(input));
    content.update(digestOf([inputs.files?.[index++], args, seed], stdin));
  }
  const byContent = keyWith(content.digest("hex"));
  // Earlier releases made the key from the sizes and times of the input files. Their runs must still be found.
  const byTimes = keyWith(inputs.stamp(0, inputs.count));
  return async (conun, steps) => {
    const earlier = await conun.pipelineJobs(steps, { key: byTimes, signal });
    return earlier.flat().length > 0 ? byTimes : byContent;
  };
}
