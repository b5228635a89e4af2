/** Writes the results of a step that a lab's scheduler has run. */
import { readNames } from "@conun/sdk/internal/status";
import type { JobHandle } from "@conun/sdk/internal/streams";
import type { Context } from "../../globals.ts";
import { writeScheduled } from "../job/scheduler/collect.ts";
import type { ResultSource } from "../job/scheduler/source.ts";

export async function writeStep(context: Context, job: JobHandle, folder: string): ReturnType<typeof writeScheduled> {
  const source: ResultSource = {
    id: job.id,
    tasks: Number(job.spec.taskCount),
    names: await readNames(job.client, context.signal),
    isPrivate: job.attempts[0].isPrivate,
    goesOn: () => context.signal.aborted,
    async follow({ signal }, { onResult }) {
      for await (const result of job.results({ stream: true, signal })) await onResult(result);
    },
  };
  return writeScheduled(context, source, folder, {});
}
