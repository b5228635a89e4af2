import { EventEmitter, once } from "node:events";
import { MAILBOX_LIMITS, type ResultPage, type SignedResult } from "@conun/sdk/internal/pools";

/** Of all jobs together. The oldest result is dropped first; its requester then reads it from storage. */
export const QUEUE_LIMITS = { bytes: 67_108_864, ms: 60_000 } as const;
/** More than a result takes beside its bundle, in memory and in an answer. */
const ENTRY_BYTES = 512;

interface Entry {
  readonly jobId: string;
  readonly result: SignedResult;
  readonly number: number;
  readonly at: number;
}

const bytesOf = ({ result }: Entry): number => ENTRY_BYTES + result.bundle.length;

/** Keeps streamed results in memory for the time in which the chain does not have them yet. */
export class ResultQueue {
  /** The oldest first. */
  readonly #entries = new Set<Entry>();
  readonly #byJob = new Map<string, Set<Entry>>();
  readonly #arrivals = new EventEmitter().setMaxListeners(0);
  #bytes = 0;
  /** Starts from the time, so that a cursor outlasts a restart. */
  #number = 1_000 * Date.now();

  add(jobId: string, result: SignedResult): void {
    const entry = { jobId, result, number: ++this.#number, at: performance.now() };
    this.#entries.add(entry);
    this.#byJob.set(jobId, (this.#byJob.get(jobId) ?? new Set<Entry>()).add(entry));
    this.#bytes += bytesOf(entry);
    this.#trim();
    this.#arrivals.emit(jobId);
  }

  page(jobId: string, after: number): ResultPage {
    this.#trim();
    const results: SignedResult[] = [];
    let bytes = 0;
    for (const entry of this.#byJob.get(jobId) ?? []) {
      if (entry.number <= after) continue;
      bytes += bytesOf(entry);
      if (bytes > MAILBOX_LIMITS.messageBytes) return { results, cursor: entry.number - 1 };
      results.push(entry.result);
    }
    return { results, cursor: this.#number };
  }

  /** Resolves at the job's next result, or when the signal aborts. */
  async arrival(jobId: string, signal: AbortSignal): Promise<void> {
    await once(this.#arrivals, jobId, { signal }).catch(() => undefined);
  }

  #trim(): void {
    for (const entry of this.#entries) {
      if (this.#bytes <= QUEUE_LIMITS.bytes && performance.now() < entry.at + QUEUE_LIMITS.ms) return;
      const ofJob = this.#byJob.get(entry.jobId);
      ofJob?.delete(entry);
      if (ofJob?.size === 0) this.#byJob.delete(entry.jobId);
      this.#entries.delete(entry);
      this.#bytes -= bytesOf(entry);
    }
  }
}
