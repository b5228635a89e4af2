/** Results are reused across a change of threads or GPUs, although a program may divide its work and its random numbers by them. */
import type { JobId, LoadedProgram } from "@conun/sdk";
import type { Conun } from "@conun/sdk/node";
import { decodeContainerProgram } from "@conun/sdk/runtimes";
import type { FolderState } from "../record/folder-state.ts";
import type { SelectedTask } from "./select.ts";

function processorsOf(program: Uint8Array): string {
  const { threads, gpus } = decodeContainerProgram(program);
  return `--threads ${threads}${gpus > 0 ? ` --gpus ${gpus}` : ""}`;
}

/** The warning if a reused result had other processors. A job whose program has expired is not compared. */
export async function describeOtherProcessors(
  conun: Pick<Conun, "attach">,
  program: LoadedProgram,
  { runs }: FolderState,
  tasks: readonly SelectedTask[],
  signal: AbortSignal,
): Promise<string | undefined> {
  if (program.traits.isDeterministic) return undefined;
  const processorsIn = async (id: string): Promise<string | undefined> => {
    const job = await conun.attach(id as JobId, { signal });
    return job.spec.programId === program.id ? undefined : processorsOf(await job.program({ signal }));
  };
  for (const id of new Set(tasks.flatMap(({ reused }) => runs[reused?.run ?? -1]?.id ?? []))) {
    const earlier = await processorsIn(id).catch(() => signal.throwIfAborted());
    if (earlier !== undefined && earlier !== processorsOf(program.bytes)) {
      return `warning: some reused results were computed with ${earlier}; if they depend on that, choose another folder with --out`;
    }
  }
  return undefined;
}
