/** Decides whether a recorded result was computed by a command's program. */
import type { JobId, LoadedProgram } from "@conun/sdk";
import { isIdOf } from "@conun/sdk/internal/request";
import type { Conun } from "@conun/sdk/node";
import type { CommandIdentity, Entry, FolderState, Run } from "../record/folder-state.ts";
import { readRecord } from "../record/record.ts";
import { withoutProcessors, withProcessors } from "./identity.ts";

/**
 * Earlier releases did not record threads and GPUs. Their results count if the job and all its retries are known to have had
 * those of the command.
 */
export async function sameProgramTest(
  conun: Pick<Conun, "attach">,
  program: LoadedProgram,
  command: CommandIdentity,
  { runs }: FolderState,
  signal: AbortSignal,
): Promise<(entry: Entry) => boolean> {
  const unrecorded = withoutProcessors(command.program);
  const hadProcessors = async (id: string): Promise<boolean> => {
    const job = await conun.attach(id as JobId, { signal });
    if (isIdOf(program, job.spec.programId)) return true;
    return withProcessors(unrecorded, await job.program({ signal })) === command.program;
  };
  const isConfirmed = async ({ id, command: earlier }: Run): Promise<boolean> => {
    if (earlier?.options !== command.options && !(await hadProcessors(id))) return false;
    for (const { jobId } of (await readRecord(id)).retries ?? []) if (!(await hadProcessors(jobId))) return false;
    return true;
  };
  const confirmed = new Set<number>();
  for (const [index, run] of unrecorded === command.program ? [] : runs.entries()) {
    if (run.command?.program !== unrecorded) continue;
    if (await isConfirmed(run).catch(() => signal.throwIfAborted())) confirmed.add(index);
  }
  return ({ run = -1, result }) => {
    const identity = (result ?? runs[run]?.command)?.program;
    return identity === command.program || (identity === unrecorded && confirmed.has(run));
  };
}
