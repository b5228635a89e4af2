import type { ResultLeaf } from "@conun/vm";
import { backoffDelay } from "../../backoff.ts";
import type { JobId, ResultRoot } from "../../protocol/primitives.ts";
import type { JobState } from "../../protocol/state.ts";
import { StorageError } from "../../storage/errors.ts";
import { findKept } from "../../storage/http/keeper.ts";
import { byFirstUri, fetchOutputs } from "../../storage/read/objects.ts";
import { within } from "../../storage/signals.ts";
import type { Storage } from "../../storage/storage.ts";
import type { Storages } from "../../storage/storages.ts";
import { keeperUrls } from "../track/delivered-outputs.ts";
import { fetchLeaves } from "../track/fetch-leaves.ts";
import { type Candidate, Places } from "../track/outputs.ts";
import type { LinkedResult } from "./links.ts";

/** The outputs bundle of a batch, checked against its result root. */
export interface Bundle {
  readonly cid: string;
  readonly leaves: readonly ResultLeaf[];
}

/** A worker that withholds its outputs delays the other tasks by this much for each attempt. */
const FETCH_MS = 120_000;
const RETRY_MS = { first: 250, longest: 600_000 } as const;

/** Two jobs can have the same result, of which only one is served. */
const keyOf = (jobId: JobId, root: ResultRoot): string => `${jobId} ${root}`;

/** The result leaves of a run's batches. */
export class RunResults {
  readonly #storages: Storages;
  readonly #leaves = new Map<string, readonly ResultLeaf[]>();
  readonly #bundles = new Map<string, Promise<Bundle>>();
  readonly #failed = new Map<string, { readonly until: number; readonly retries: number }>();

  constructor(storages: Storages) {
    this.#storages = storages;
  }

  /** Takes leaves that hash to the root, so that their bundle is not needed any more. */
  add({ jobId, root, leaves }: LinkedResult): void {
    this.#leaves.set(keyOf(jobId, root), leaves);
  }

  /** The leaves that were added for a result. */
  linked({ jobId }: JobState, { root, batch }: Candidate): readonly ResultLeaf[] | undefined {
    const known = this.#leaves.get(keyOf(jobId, root));
    return known?.length === batch.count && known[0]?.taskIndex === Number(batch.firstTask) ? known : undefined;
  }

  /** Throws StorageError. A failure is repeated without asking for a time that doubles. */
  async bundle(state: JobState, candidate: Candidate): Promise<Bundle> {
    const { root } = candidate;
    const key = keyOf(state.jobId, root);
    const failed = this.#failed.get(key);
    let bundle = this.#bundles.get(key);
    if (bundle === undefined || (failed !== undefined && performance.now() > failed.until)) {
      this.#failed.delete(key);
      bundle = within(`The outputs of ${root}`, FETCH_MS, undefined, (signal) => this.#fetch(state, candidate, signal));
      this.#bundles.set(key, bundle);
      const retries = failed === undefined ? 0 : failed.retries + 1;
      const pauseMs = backoffDelay(retries, RETRY_MS.first, RETRY_MS.longest);
      bundle.catch(() => this.#failed.set(key, { until: performance.now() + pauseMs, retries }));
    }
    return bundle;
  }

  async #fetch(state: JobState, candidate: Candidate, signal: AbortSignal): Promise<Bundle> {
    const { batch, root, kept } = candidate;
    const read = (uris: readonly string[]): Promise<Bundle> => this.#read(state, candidate, uris, signal);
    return read(new Places(state.timeline).of(batch.batch, root)).catch(async (error: unknown) => {
      if (kept === undefined) throw error;
      // The attester knows where delivered outputs are, whatever their worker has revealed.
      const asked = keeperUrls(kept, this.#storages).map(
        async (url) => `${await findKept(url, root, { signal })} ${url}`,
      );
      return read([await Promise.any(asked).catch(() => Promise.reject(error))]);
    });
  }

  /** Downloads the outputs only from a storage that cannot describe them to this caller. */
  async #read({ spec }: JobState, candidate: Candidate, uris: readonly string[], signal: AbortSignal): Promise<Bundle> {
    const { storage, providers: known } = this.#storages;
    try {
      if (storage.describeOutputs) return await fetchLeaves(candidate, uris, storage as Required<Storage>, signal);
    } catch (error) {
      if (!(error instanceof StorageError)) throw error;
    }
    const { batch, root: resultRoot } = candidate;
    const [firstTask, outputLimit] = [Number(batch.firstTask), Number(spec.limits.outputBytes)];
    const expected = { resultRoot, firstTask, count: batch.count, outputLimit };
    const download = async (cid: string, named: readonly string[]): Promise<Bundle> => {
      const options = { providers: [...named, ...known], timeout: FETCH_MS, signal };
      return { cid, leaves: (await fetchOutputs(cid, expected, storage, options)).leaves };
    };
    return byFirstUri(`The outputs of ${resultRoot}`, uris, download, signal);
  }
}
