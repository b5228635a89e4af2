import type { ResultLeaf, TaskResult } from "@conun/vm";
import type { TaskTrace, TraceOptions } from "@conun/vm/internal";
import { abortable } from "../abort.ts";
import { setBounded } from "../bounded-map.ts";
import { getJobSpec } from "../client/actions/market/getJobSpec.ts";
import type { Client } from "../client/client.ts";
import { failure } from "../errors/failure.ts";
import type { AssignmentRef } from "../protocol/dispute.ts";
import type { JobSpec } from "../protocol/market.ts";
import type { Hex, JobId } from "../protocol/primitives.ts";
import { batchRange } from "../protocol/spec.ts";
import { StorageError } from "../storage/errors.ts";
import { parseManifestUri } from "../storage/manifest-uri.ts";
import { type InputsReader, openInputs, type StoredTask } from "../storage/read/inputs.ts";
import { type CheckedOutputs, fetchJobManifest, fetchOutputs, fetchProgram } from "../storage/read/objects.ts";
import type { AbortOptions } from "../storage/storage.ts";
import type { Storages } from "../storage/storages.ts";

/** What anybody can know of a job. */
export interface JobMaterial {
  readonly spec: JobSpec;
  /** As its author wrote it; pinned, it has the job's program id. */
  readonly program: Uint8Array;
  readonly inputs: Pick<InputsReader, "tasks" | "proof">;
}

/** Where a player gets programs, inputs, and its own results from. What it throws is tried again later. */
export interface DisputeSource {
  job(jobId: JobId, options?: AbortOptions): Promise<JobMaterial>;
  /**
   * The leaves that were revealed for an assignment, in the order of its tasks. A player computes the batch again where
   * this is missing, gives nothing, or gives leaves of another root.
   */
  leaves?(ref: AssignmentRef, options?: AbortOptions): Promise<readonly ResultLeaf[] | undefined>;
  /** Runs one task, where somebody has better means than this thread. */
  run?(material: JobMaterial, task: StoredTask, options?: AbortOptions): Promise<RunResult>;
  /** Goes through the steps of one task, where somebody has better means than this thread. */
  trace?(material: JobMaterial, task: StoredTask, options: TraceOptions): Promise<StepTrace>;
  /** How many traces `trace` goes through at a time, each on a core of its own; one if left out. */
  readonly cores?: number | undefined;
}

/** The steps of a task's run, as `TaskTrace` of `@conun/vm` knows them. */
export type StepTrace = Pick<TaskTrace, "end" | "statesAt" | "stepProofAt" | "replayed" | "snapshotBytes"> & {
  /** Shows its first state. Without this the program is lowered for it in this thread. */
  start?(): Promise<Uint8Array>;
  /** Nobody asks it any more. */
  close?(): void;
};

/** What running a task gave. */
export type RunResult = Pick<TaskResult, "kind" | "code" | "steps" | "output">;

/** Throws `PROGRAM_REFUSED` for a program that is not the job's. */
export function requireProgram(id: string, { programId }: Pick<JobSpec, "programId">): void {
  if (id !== programId) throw failure("PROGRAM_REFUSED", `The program that was served is ${id}, not ${programId}.`);
}

/** What was published as a result's outputs; undefined where nobody serves what has the root. Throws the signal's reason. */
export async function publishedOutputs(
  { spec, batch, root }: { readonly spec: JobSpec; readonly batch: bigint; readonly root: Hex },
  uris: string | readonly string[],
  { storage, providers }: Storages,
  signal: AbortSignal | undefined,
): Promise<CheckedOutputs | undefined> {
  const { firstTask, count } = batchRange(spec, batch);
  const outputLimit = Number(spec.limits.outputBytes);
  const expected = { resultRoot: root, firstTask: Number(firstTask), count, outputLimit };
  return fetchOutputs(uris, expected, storage, { providers, signal }).catch((error: unknown) => {
    signal?.throwIfAborted();
    if (error instanceof StorageError) return undefined;
    throw error;
  });
}

interface OwnMaterial {
  /** Of the program. */
  readonly cid: string;
  readonly bytes: Uint8Array;
  /** CID of the inputs' index, if this client has hashed all of its chunks. */
  readonly inputs: string | undefined;
}

/** What a client has stored last: whoever checks the results of their own job need not fetch, pin or hash it again. */
export const lastStored: WeakMap<Client, OwnMaterial> = new WeakMap();

/** Jobs that are kept open. */
const KEPT = 8;

/**
 * A source over the chain and storage services: jobs by their manifest URIs, all checked against what the chain holds.
 *
 * @example
 * const player = new DisputePlayer({ client, source: storageSource(client, { storage, providers: [] }) });
 */
export function storageSource(client: Client, storages: Storages): DisputeSource {
  return cachedSource((jobId) => openJob(client, storages, jobId));
}

/** A source that opens each job once, and keeps those used last. */
export function cachedSource(open: (jobId: JobId) => Promise<JobMaterial>): DisputeSource {
  const jobs = new Map<Hex, Promise<JobMaterial>>();
  return {
    job(jobId, options) {
      const found = jobs.get(jobId) ?? open(jobId);
      setBounded(jobs, jobId, found, KEPT);
      found.catch(() => jobs.delete(jobId));
      return abortable(found, options?.signal);
    },
  };
}

async function openJob(client: Client, { storage, providers: known }: Storages, jobId: JobId): Promise<JobMaterial> {
  const { spec, hint } = await getJobSpec(client, { jobId });
  const providers = [...new Set([...parseManifestUri(hint).providers, ...known])];
  const manifest = await fetchJobManifest(hint, spec.manifestDigest, storage, { providers });
  const own = lastStored.get(client);
  const [program, inputs] = await Promise.all([
    own?.cid === manifest.program.cid ? own.bytes : fetchProgram(manifest.program, storage, { providers }),
    openInputs(manifest.inputs.cid, spec.tasksRoot, storage, { providers, isOwn: own?.inputs === manifest.inputs.cid }),
  ]);
  if (BigInt(inputs.taskCount) !== spec.taskCount) {
    throw failure("SPEC_MISMATCH", `The inputs of ${jobId} are ${inputs.taskCount} tasks, not ${spec.taskCount}.`);
  }
  return { spec, program, inputs };
}
