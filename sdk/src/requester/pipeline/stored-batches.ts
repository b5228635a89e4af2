import type { ResultLeaf } from "@conun/vm";
import { mapAtOnce } from "../../concurrent.ts";
import { hasStoredOutput } from "../../files/stored-output.ts";
import { StorageError } from "../../storage/errors.ts";
import type { Storage } from "../../storage/storage.ts";
import type { Job } from "../job.ts";
import { isOutOfSteps } from "../local/short-run.ts";
import { fetchLeaves } from "../track/fetch-leaves.ts";
import { type Candidate, settledOutputs } from "../track/outputs.ts";

/** Bundles that are asked about at once. */
export const ASKED_AT_ONCE = 4;

/** A storage that works with outputs where they are. */
export type Joiner = Required<Pick<Storage, "describeOutputs" | "joinOutputs">>;

/** The outputs of a batch, where they are stored. */
export interface StoredBatch {
  readonly job: Job;
  readonly candidate: Candidate;
  readonly hints: readonly string[];
  readonly cid: string;
  /** Its first task, counted through all jobs. */
  readonly firstTask: number;
  /** Its first output, counted through all that there are. */
  readonly firstOutput: number;
  /** Bytes of each output; NaN where the task failed. */
  readonly sizes: Float64Array;
  /** Its tasks that ran out of steps, by their numbers in their job. */
  readonly cut: readonly number[];
  /** Whether an output is stored as files, which the bundle only lists. */
  readonly hasFiles: boolean;
}

type Described = Pick<StoredBatch, "cid" | "sizes" | "cut" | "hasFiles">;

/**
 * The settled batches of jobs, in the order of their tasks. What the storage says of their outputs is checked against the
 * results on the chain.
 *
 * @returns Undefined if it does not tell of outputs, does not have them, or says something else.
 */
export async function findBatches(
  jobs: readonly Job[],
  storage: Storage,
  signal: AbortSignal | undefined,
): Promise<readonly StoredBatch[] | undefined> {
  if (storage.joinOutputs === undefined) return undefined;
  const found: Omit<StoredBatch, keyof Described | "firstOutput">[] = [];
  let first = 0;
  for (const job of jobs) {
    for (const { candidate, hints } of settledOutputs(await job.state({ signal }))) {
      found.push({ job, candidate, hints, firstTask: first + Number(candidate.batch.firstTask) });
    }
    first += Number(job.spec.taskCount);
  }
  const described = await ifAble(signal, () =>
    mapAtOnce(ASKED_AT_ONCE, found, (batch) => describe(batch, storage as Joiner, signal)),
  );
  if (described === undefined) return undefined;
  let outputs = 0;
  return found.map((batch, i) => {
    const told = described[i] as Described;
    const firstOutput = outputs;
    outputs += told.sizes.length;
    return { ...batch, ...told, firstOutput };
  });
}

async function describe(
  { candidate, hints }: Pick<StoredBatch, "candidate" | "hints">,
  joiner: Joiner,
  signal: AbortSignal | undefined,
): Promise<Described> {
  const { cid, leaves } = await fetchLeaves(candidate, hints, joiner, signal);
  const cut = leaves.filter(isOutOfSteps).map(({ taskIndex }) => taskIndex);
  return { cid, sizes: sizesOf(leaves), cut, hasFiles: leaves.some(hasStoredOutput) };
}

const sizesOf = (leaves: readonly ResultLeaf[]): Float64Array =>
  Float64Array.from(leaves, ({ kind, code, outputLength }) => (kind === "halted" && code === 0 ? outputLength : NaN));

/** What a storage gives; undefined where it cannot. */
export async function ifAble<T>(signal: AbortSignal | undefined, work: () => Promise<T>): Promise<T | undefined> {
  try {
    return await work();
  } catch (error) {
    signal?.throwIfAborted();
    if (error instanceof StorageError) return undefined;
    throw error;
  }
}
