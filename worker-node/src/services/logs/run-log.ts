import { randomBytes } from "node:crypto";
import { type LogPiece, type TaskEnd, WarningScanner } from "@conun/sdk/internal/pools";

/** Bytes that are kept of the start, and of the end, of what a run writes between two uploads. */
export const KEPT_BYTES: number = 64 * 1024;

/** A run that has been silent for so long uploads an empty piece, which tells when it began. */
const SILENT_SECONDS = 5;

/** What one run of a task has written and is not uploaded yet. It never waits, and drops the middle of a flood. */
export class RunLog {
  readonly task: number;
  readonly id: string = randomBytes(8).toString("hex");
  readonly #scanner = new WarningScanner();
  readonly #startedAt = Date.now() / 1000;
  #endedAt: number | undefined;
  #keptBytes = KEPT_BYTES;
  /** Set once something has been dropped after it. */
  #head: LogPiece | undefined;
  #tail: Uint8Array[] = [];
  #tailBytes = 0;
  #written = 0;
  #pieces = 0;
  #end: TaskEnd | undefined;

  constructor(task: number) {
    this.task = task;
  }

  get bytes(): number {
    return (this.#head?.bytes.length ?? 0) + this.#tailBytes;
  }

  get hasEnded(): boolean {
    return this.#end !== undefined;
  }

  get hasNews(): boolean {
    const isOverdue = this.#pieces === 0 && Date.now() / 1000 >= this.#startedAt + SILENT_SECONDS;
    return this.bytes > 0 || this.hasEnded || isOverdue;
  }

  /** Known once it has ended. */
  get warnings(): TaskEnd["warnings"] {
    return this.#end?.warnings;
  }

  /** @param skipped Bytes before these that were not read. */
  write(bytes: Uint8Array, skipped = 0): void {
    if (this.hasEnded) return;
    this.#scanner.write(bytes);
    if (skipped > 0) this.#cut(0);
    this.#tail.push(bytes);
    this.#tailBytes += bytes.length;
    this.#written += skipped + bytes.length;
    if (this.#tailBytes > 4 * this.#keptBytes) this.#cut(this.#keptBytes);
  }

  end(end: TaskEnd): void {
    this.#endedAt = Date.now() / 1000;
    this.#end = { ...end, warnings: this.#scanner.finish() };
  }

  /** Keeps only so much of the start and of the end, until the next upload. */
  shrink(keptBytes: number): void {
    if (keptBytes >= this.#keptBytes) return;
    this.#keptBytes = keptBytes;
    this.#head &&= { ...this.#head, bytes: Uint8Array.from(this.#head.bytes.subarray(0, keptBytes)) };
    this.#cut(keptBytes);
  }

  /** Empties it. A piece with the run's end has no text. */
  take(): (LogPiece & { readonly index: number })[] {
    this.#cut(this.#keptBytes);
    const tail = { offset: this.#written - this.#tailBytes, bytes: Buffer.concat(this.#tail) };
    const pieces: LogPiece[] = [this.#head ?? [], tail].flat().filter(({ bytes }) => bytes.length > 0);
    if (this.#end !== undefined) pieces.push({ offset: this.#written, bytes: new Uint8Array(0), end: this.#end });
    if (pieces.length + this.#pieces === 0) pieces.push(tail);
    this.#head = undefined;
    this.#tail = [];
    this.#tailBytes = 0;
    this.#keptBytes = KEPT_BYTES;
    const times = { startedAt: this.#startedAt, endedAt: this.#endedAt };
    return pieces.map((piece) => ({ ...piece, ...times, index: this.#pieces++ }));
  }

  /** Copies what stays, because a view would hold on to all of it. */
  #cut(tailBytes: number): void {
    if (this.#tailBytes <= tailBytes) return;
    const all = Buffer.concat(this.#tail);
    const headBytes = this.#head === undefined ? this.#keptBytes : 0;
    this.#head ??= { offset: this.#written - all.length, bytes: new Uint8Array(all.subarray(0, headBytes)) };
    const tail = new Uint8Array(all.subarray(Math.max(headBytes, all.length - tailBytes)));
    this.#tail = [tail];
    this.#tailBytes = tail.length;
  }
}
