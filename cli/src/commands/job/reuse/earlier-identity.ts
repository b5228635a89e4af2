/** Results that earlier releases recorded, whose identity of a container left out its threads and GPUs. */
import type { JobId, LoadedProgram } from "@conun/sdk";
import type { Conun } from "@conun/sdk/node";
import type { JobOptions } from "../options.ts";
import type { CommandIdentity, Entry, FolderState } from "../record/folder-state.ts";
import { earlierIdentity, processorsOf } from "./identity.ts";

interface Work {
  readonly program: LoadedProgram;
  readonly options: JobOptions;
  readonly command: CommandIdentity;
}

export type ProgramTest = (entry: Entry, state: FolderState) => boolean;

/** Tells whether an entry of a folder was computed, or is being computed, by this program. */
export async function programTest(
  conun: Pick<Conun, "attach">,
  { runs }: FolderState,
  { program, options, command }: Work,
  signal: AbortSignal,
): Promise<ProgramTest> {
  const earlier = earlierIdentity(program, options);
  const hasSameProcessors = async (id: string): Promise<boolean> => {
    const job = await conun.attach(id as JobId, { signal });
    if (job.spec.programId === program.id) return true;
    return processorsOf(await job.program({ signal })).join() === processorsOf(program.bytes).join();
  };
  const confirmed = new Set<number>();
  for (const [index, run] of runs.entries()) {
    if (earlier === command.program || run.command?.program !== earlier) continue;
    // The digest of the options covers the whole program. If it differs and the job's program has expired, the tasks run again.
    const isSame =
      run.command.options === command.options || (await hasSameProcessors(run.id).catch(() => signal.throwIfAborted()));
    if (isSame) confirmed.add(index);
  }
  return ({ result, run = -1 }, state) => {
    const identity = (result ?? state.runs[run]?.command)?.program;
    return identity === command.program || (identity === earlier && confirmed.has(run));
  };
}
