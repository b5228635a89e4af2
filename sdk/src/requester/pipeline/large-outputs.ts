/** Downloads what a step reads of outputs that are stored as files. */

import { withOriginalNames } from "@conun/vm/internal";
import { failure } from "../../errors/failure.ts";
import { isLost, type StoredOutput } from "../../files/stored-output.ts";
import type { JobId } from "../../protocol/primitives.ts";
import { totalSize } from "../../sizes.ts";
import { MAX_REGION_BYTES } from "../../storage/publish/chunk-plan.ts";
import { size } from "../plan/pool-workers.ts";
import { readOutput } from "../pools/stored-results.ts";
import type { TaskResult } from "../track/outputs.ts";
import type { Outputs, Reads } from "./reads.ts";

export type SourceResult = Pick<TaskResult, "output" | "stored" | "kind" | "code"> & { readonly jobId: JobId };

/**
 * The outputs of one group in memory. Stored files that the step does not read are empty there.
 *
 * @throws ConunError `PIPELINE_STOPPED` if they are gone, or, before any download, too large for one input.
 */
export async function loadedOutputs(
  group: readonly (readonly [task: number, result: SourceResult])[],
  reads: Reads,
  signal: AbortSignal | undefined,
): Promise<Outputs> {
  const isRead = (path?: string): boolean =>
    path === undefined ? reads === "stdout" : reads === "/out" || reads === `/out/${path}`;
  const bytesRead = (stored: StoredOutput): number =>
    isRead()
      ? stored.stdout.size
      : totalSize([...withOriginalNames(stored).files].filter(([path]) => isRead(path)).map(([, file]) => file));
  const bytes = group.reduce((sum, [, { stored }]) => sum + (stored === undefined ? 0 : bytesRead(stored)), 0);
  const outputs: [number, Uint8Array][] = [];
  for (const [task, { jobId, output, stored }] of group) {
    const details = { jobId };
    if (stored !== undefined && bytes > MAX_REGION_BYTES) {
      const message = `A task would read ${size(bytes)} of job ${jobId}, but a step passes on at most ${size(MAX_REGION_BYTES)} to one task.`;
      const hint = `Use a smaller group, or save the outputs with \`conun job get ${jobId}\` and run \`conun job map\` on them.`;
      throw failure("PIPELINE_STOPPED", message, { hint, details });
    }
    try {
      outputs.push([task, stored === undefined ? output : await readOutput(stored, signal, isRead)]);
    } catch (cause) {
      if (!isLost(cause)) throw cause;
      const hint = "They have expired or were freed, or a worker never stored them. A new `key` computes them again.";
      throw failure("PIPELINE_STOPPED", `Output files of job ${jobId} are not in storage.`, { cause, hint, details });
    }
  }
  return outputs;
}
