import type { JobSpec } from "@conun/sdk";
import type { PrivateJob } from "@conun/sdk/private";
import type { ProgramId } from "@conun/vm";
import type { Outcome } from "./execute.ts";

/** How a job's stored program and inputs become what a runtime gets, and a task's outcome becomes what is committed to. */
export interface OpenedJob {
  readonly program: Uint8Array;
  /** Its program, inputs and outputs may go only to the owner's own machines. */
  readonly isPrivate: boolean;
  /** Whether the loaded program is the one that the job names. */
  checkId(id: ProgramId): boolean;
  openInput(index: bigint, region: Uint8Array): Uint8Array | Promise<Uint8Array>;
  /** Must be deterministic for a deterministic program: lost outputs are computed again. */
  sealResult(index: bigint, outcome: Outcome): Outcome | Promise<Outcome>;
}

/** A job that is stored as it runs. */
export function publicJob(spec: Pick<JobSpec, "programId">, program: Uint8Array): OpenedJob {
  return {
    program,
    isPrivate: false,
    checkId: (id) => id === spec.programId,
    openInput: (_, region) => region,
    sealResult: (_, outcome) => outcome,
  };
}

/** A private job whose envelope is open. Throws StorageError if the stored program does not decrypt. */
export async function decryptedJob(job: PrivateJob, stored: Uint8Array): Promise<OpenedJob> {
  return {
    program: await job.decryptProgram(stored),
    isPrivate: true,
    checkId: (id) => id === job.plainSpec.programId,
    openInput: (index, region) => job.decryptInput(Number(index), region),
    sealResult: (index, outcome) => job.encryptResult(Number(index), outcome),
  };
}
