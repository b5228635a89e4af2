import {
  type AssignmentLookup,
  bundleLimits,
  checkedBundle,
  decodeInputsIndex,
  decodeJobManifest,
  type ExpectedJob,
  MAX_INDEX_BYTES,
  MAX_MANIFEST_BYTES,
  manifestObjects,
  type OutputsPush,
  type Pin,
  reasonOf,
  StorageError,
  signerOfPush,
  storageError,
} from "@conun/sdk/internal/storage";
import type { Hex } from "@conun/vm";
import pLimit from "p-limit";
import type { HeliaStorage } from "./helia-storage.ts";

export interface OutputUploadsOptions {
  readonly lookup: AssignmentLookup | undefined;
  /** In a group nothing is unpinned, and the manifest of a job may be at other members. */
  readonly isMember: boolean;
  /** Longest time that a job may be kept after its end; null for any. */
  readonly maxSeconds: number | null | undefined;
  readonly quotaBytes: number;
  /** Milliseconds since 1970. */
  readonly now: () => number;
}

type Slot = Pick<OutputsPush, "jobId" | "batch" | "slot">;

/** How long a claim admits files before the chain is asked again. */
const ADMITTED_MS = 60_000;
/** Questions to the chain at once: strangers cause them. */
const QUESTIONS_AT_ONCE = 8;
/** The job book holds one job for each `QUOTA_PER_JOB` bytes of the quota, and `SPARE_JOBS` more. */
const QUOTA_PER_JOB = 32 * 1024;
const SPARE_JOBS = 64;

/**
 * Takes the outputs of kept jobs from those who do not have the service's token. A push is taken from the operator who
 * holds the assignment and has committed to a result, one bundle for each assignment, within the job's limits:
 * so nobody can fill the storage, and nobody can take another's place. `docs/design/formats.md`, section 8.
 */
export class OutputUploads {
  readonly #node: HeliaStorage;
  readonly #options: OutputUploadsOptions;
  readonly #questions = pLimit(QUESTIONS_AT_ONCE);
  readonly #busy = new Set<string>();
  #admitted = { endsAt: 0, claims: new Set<string>() };

  constructor(node: HeliaStorage, options: OutputUploadsOptions) {
    this.#node = node;
    this.#options = options;
  }

  /**
   * Takes the outputs of this job from now on, and keeps what is here of its program and inputs until it is over, however
   * long that is. Asked again, it keeps them, and the outputs that it has taken, longer.
   *
   * @throws StorageError `STORAGE_NOT_FOUND` if the job's manifest is not kept here, `STORAGE_CORRUPT` if it is none.
   */
  async expect(wanted: ExpectedJob): Promise<ExpectedJob> {
    const longest = wanted.ends + (this.#options.maxSeconds ?? Number.MAX_SAFE_INTEGER - wanted.ends);
    const job = { ...wanted, until: Math.min(wanted.until, longest) };
    const { complete, pin } = await this.#node.describe(job.manifest);
    if (!complete || pin === null) {
      const hint = "Store and pin the job's manifest first.";
      throw storageError("STORAGE_NOT_FOUND", `The manifest ${job.manifest} is not kept here.`, undefined, hint);
    }
    const { jobs } = this.#node;
    const most = SPARE_JOBS + Math.floor(this.#options.quotaBytes / QUOTA_PER_JOB);
    if (jobs.find(job.jobId) === undefined && jobs.size >= most) {
      throw storageError("STORAGE_FULL", `The service keeps ${most} jobs, the most that its quota allows.`);
    }
    return this.#keep(job);
  }

  /** Keeps a job that is kept, with all that is here of it, until a later time, whatever the retention is. */
  async prolong(jobId: Hex, until: number): Promise<void> {
    const job = await this.find(jobId);
    if (job !== undefined) await this.#keep({ ...job, until });
  }

  /** Keeps a job as another member of the group does, with all that is here of it. */
  async adopt(job: ExpectedJob): Promise<void> {
    await this.#keep(job);
  }

  /** The job, if its outputs are taken; undefined if not. */
  async find(jobId: Hex): Promise<ExpectedJob | undefined> {
    const job = this.#node.jobs.find(jobId);
    if (job === undefined || job.until < this.#options.now() / 1000) return undefined;
    return this.#options.isMember || (await this.#node.describe(job.manifest)).pin !== null ? job : undefined;
  }

  /**
   * Takes the outputs of an assignment.
   *
   * @param signature The operator's, of `signPush`.
   * @throws StorageError `STORAGE_DENIED` if they are not the pusher's to store, `STORAGE_BAD_INPUT`, `STORAGE_CORRUPT`,
   *   `STORAGE_TOO_LARGE`, `STORAGE_FULL`, `STORAGE_UNREACHABLE` if the chain does not answer.
   */
  async take(
    push: OutputsPush,
    signature: string,
    content: AsyncIterable<Uint8Array>,
    signal: AbortSignal,
  ): Promise<Pin> {
    const job = await this.find(push.jobId);
    if (job === undefined) throw denied(`The outputs of job ${push.jobId} are not kept here.`);
    const limits = bundleLimits(job, push.batch);
    if (limits === undefined) throw storageError("STORAGE_BAD_INPUT", `The job has no batch ${push.batch}.`);
    const key = `${push.jobId}/${push.batch}/${push.slot}/${push.turn}`;
    if (this.#busy.has(key)) throw denied("The outputs of this assignment are being stored at this moment.");
    this.#busy.add(key);
    try {
      const stored = this.#node.jobs.output(push);
      if (stored !== undefined && stored !== push.cid) throw denied(`This assignment has stored ${stored} already.`);
      if (stored !== undefined && (await this.#node.has(stored))) {
        return await this.#node.keep(stored, job.until);
      }
      await this.#checkHolder(push, job, signerOfPush(push, job, signature), signal);
      const { maxBytes } = limits;
      const terms = { cid: push.cid, maxBytes, until: job.until, signal };
      const pin = await this.#node.putChecked(checkedBundle(content, limits), terms);
      this.#node.jobs.note(push);
      return pin;
    } finally {
      this.#busy.delete(key);
    }
  }

  /**
   * Admits output files from the operator who holds a slot of a kept container job. They come before its commitment, and only
   * the quota limits their size: such a job's workers are a pool that the requester trusts.
   *
   * @throws StorageError `STORAGE_DENIED`, `STORAGE_UNREACHABLE` if the chain does not answer.
   */
  async admitFiles(slot: Slot, signer: Hex | undefined, signal: AbortSignal): Promise<void> {
    const key = `${slot.jobId}/${slot.batch}/${slot.slot}/${signer}`;
    const now = this.#options.now();
    if (now >= this.#admitted.endsAt) this.#admitted = { endsAt: now + ADMITTED_MS, claims: new Set() };
    if (this.#admitted.claims.has(key)) return;
    const hint = "Without the token, only the workers of a kept container job store files.";
    const job = await this.find(slot.jobId);
    if (job === undefined || (await this.#manifest(job.manifest)).blobs === undefined) {
      throw denied(`The files of job ${slot.jobId} are not kept here.`, hint);
    }
    if (signer === undefined || (await this.#holder(slot, job, signal))?.operator.toLowerCase() !== signer) {
      throw denied(`The files are not from the holder of slot ${slot.slot} of batch ${slot.batch}.`, hint);
    }
    this.#admitted.claims.add(key);
  }

  async #manifest(cid: string): Promise<ReturnType<typeof decodeJobManifest>> {
    return decodeJobManifest(await this.#node.get(cid, { maxBytes: MAX_MANIFEST_BYTES }));
  }

  async #keep(job: ExpectedJob): Promise<ExpectedJob> {
    const material = await this.#materialOf(job.manifest);
    const entered = this.#node.jobs.enter(job);
    for (const cid of [...material, ...this.#node.jobs.outputs(job.jobId), ...this.#node.jobFiles.pinsOf(job.jobId)]) {
      if (await this.#node.has(cid)) await this.#node.keep(cid, entered.until);
    }
    return entered;
  }

  /** CIDs of all that a job consists of, as far as it is here. */
  async #materialOf(manifest: string): Promise<string[]> {
    const decoded = await this.#manifest(manifest);
    const { inputs } = decoded;
    const all = [manifest, ...manifestObjects(decoded)];
    if (!this.#options.isMember && !(await this.#node.has(inputs.cid))) return all;
    const { chunks } = decodeInputsIndex(await this.#node.get(inputs.cid, { maxBytes: MAX_INDEX_BYTES }));
    return [...all, ...chunks.map(({ cid }) => cid)];
  }

  async #holder({ jobId, batch, slot }: Slot, job: ExpectedJob, signal: AbortSignal): ReturnType<AssignmentLookup> {
    const { lookup } = this.#options;
    if (lookup === undefined) {
      const hint = "Start the storage service with a way to the chain, or use its token.";
      throw denied("This service cannot ask the chain whose outputs these are.", hint);
    }
    const { chainId, market } = job;
    return this.#questions(() => lookup({ chainId, market, jobId, batch, slot }, signal)).catch((error) => {
      if (error instanceof StorageError) throw error;
      const hint = "Try again; if it keeps failing, contact the operator of the storage service.";
      throw storageError("STORAGE_UNREACHABLE", `The chain does not answer: ${reasonOf(error)}.`, error, hint);
    });
  }

  async #checkHolder(push: OutputsPush, job: ExpectedJob, signer: Hex, signal: AbortSignal): Promise<void> {
    const { batch, slot, turn } = push;
    const held = await this.#holder(push, job, signal);
    if (held === undefined || held.turn !== turn || held.operator.toLowerCase() !== signer.toLowerCase()) {
      throw denied(`${signer} does not hold attempt ${turn} at slot ${slot} of batch ${batch}.`);
    }
    if (!held.committed) throw denied(`Slot ${slot} of batch ${batch} has not committed to a result.`);
  }
}

function denied(message: string, hint?: string): StorageError {
  const usual = "Only the operator of a committed assignment stores outputs without the token, once, at a kept job.";
  return storageError("STORAGE_DENIED", message, undefined, hint ?? usual);
}
