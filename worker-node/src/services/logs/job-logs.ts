import { encodePiece, LOG_MESSAGE, type LogChunk, type LogCipher, type LogUpload } from "@conun/sdk/internal/pools";
import { RunLog } from "./run-log.ts";

/** Text in one upload. With the last run's, padding and base64, it stays below the limit of a message. */
const UPLOAD_BYTES = 256 * 1024;
/** A run has up to three chunks in an upload. */
const UPLOAD_RUNS = Math.floor(LOG_MESSAGE.chunks / 3);
/** Beyond `bytes` of waiting text, further runs keep only `keptBytes` of each end. Beyond `runs`, the oldest are dropped. */
const BACKLOG = { bytes: 2 * 2 ** 20, keptBytes: 512, runs: 20_000 } as const;

/** A batch's claim once it is mined; `lost` if it never will be. Null for a scheduler's task, which needs none. */
export type ClaimOf = () => LogUpload["claim"] | "lost" | undefined;

/** The logs of one job that wait for their upload. */
export class JobLogs {
  readonly #cipher: LogCipher | undefined;
  /** The one that has waited longest first. */
  readonly #runs = new Map<RunLog, ClaimOf>();
  /** Taken from the runs, but not stored yet. */
  #unsent: LogUpload | undefined;

  constructor(cipher: LogCipher | undefined) {
    this.#cipher = cipher;
  }

  get isEmpty(): boolean {
    return this.#runs.size === 0 && this.#unsent === undefined;
  }

  get isRunning(): boolean {
    return [...this.#runs.keys()].some(({ hasEnded }) => !hasEnded);
  }

  /** Whether tasks still run, and only end reports of silent runs are waiting. */
  get canWait(): boolean {
    return this.isRunning && this.#unsent === undefined && [...this.#runs.keys()].every(({ bytes }) => bytes === 0);
  }

  /** Whether the end report of a run with warnings is waiting. */
  get hasWarnings(): boolean {
    return [...this.#runs.keys()].some(({ warnings }) => warnings !== undefined);
  }

  begin(task: number, claimOf: ClaimOf): RunLog {
    const run = new RunLog(task);
    this.#runs.set(run, claimOf);
    return run;
  }

  /** Bounds the memory that waiting logs take. */
  trim(): void {
    let bytes = 0;
    for (const [run, claimOf] of this.#runs) {
      if (claimOf() === "lost" || (run.hasEnded && this.#runs.size > BACKLOG.runs)) this.#runs.delete(run);
      else if (bytes > BACKLOG.bytes) run.shrink(BACKLOG.keptBytes);
      else bytes += run.bytes;
    }
  }

  /** Sends one upload. If that throws, the next call sends it again. @returns False if there was nothing to send. */
  async upload(send: (upload: LogUpload) => Promise<void>): Promise<boolean> {
    this.#unsent ??= await this.#take();
    if (this.#unsent === undefined) return false;
    // Another worker may have taken over the slot of an old claim.
    const claims = [...new Set(this.#runs.values())].map((claimOf) => claimOf());
    const claim = claims.findLast((one) => typeof one === "object") ?? this.#unsent.claim;
    await send({ ...this.#unsent, claim });
    this.#unsent = undefined;
    return true;
  }

  async #take(): Promise<LogUpload | undefined> {
    const chunks: Promise<LogChunk>[] = [];
    const taken = { runs: 0, bytes: 0 };
    let last: LogUpload["claim"] | undefined;
    for (const [run, claimOf] of [...this.#runs]) {
      if (taken.runs >= UPLOAD_RUNS || taken.bytes >= UPLOAD_BYTES) break;
      const claim = claimOf();
      if (typeof claim !== "object" || !run.hasNews) continue;
      last = claim;
      taken.runs++;
      this.#runs.delete(run);
      if (!run.hasEnded) this.#runs.set(run, claimOf);
      for (const { index, ...piece } of run.take()) {
        taken.bytes += piece.bytes.length;
        const chunk = { task: run.task, run: run.id, index, isEnd: piece.end !== undefined };
        chunks.push(encodePiece(run.task, piece, this.#cipher).then((data) => ({ ...chunk, data })));
      }
    }
    return last === undefined ? undefined : { claim: last, chunks: await Promise.all(chunks) };
  }
}
