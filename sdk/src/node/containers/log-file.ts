import {
  closeSync,
  constants,
  fstatSync,
  ftruncateSync,
  lstatSync,
  openSync,
  readSync,
  type Stats,
  unlinkSync,
} from "node:fs";
import { join } from "node:path";
import type { Execution } from "../../runtimes/runtime.ts";

const NAME = ".conun-stderr";
/** Of the start and of the end of what is new at one reading. */
const READ_BYTES = 65_536;
/** A file beyond `atBytes` is cut, so that a flood does not use up the task's disk. The task may still need its start. */
const CUT = { atBytes: 8 * 2 ** 20, toBytes: 2 ** 20 } as const;

export type LogSink = NonNullable<Execution["onLog"]>;

/** The file in /tmp to which a task may redirect its standard error: docs/design/containers.md, "Logs". It never throws. */
export class LogFile {
  readonly #path: string;
  readonly #onLog: LogSink;
  #position = 0;

  constructor(tmp: string, onLog: LogSink) {
    this.#path = join(tmp, NAME);
    this.#onLog = onLog;
  }

  /** Passes on what is new. @param ifComplete Only if the task has made the file read-only. */
  read({ ifComplete = false }: { readonly ifComplete?: boolean } = {}): void {
    try {
      const stats = lstatSync(this.#path, { throwIfNoEntry: false });
      if (!stats?.isFile() || stats.size === this.#position) return;
      if (isComplete(stats) || !ifComplete) this.#readNew(!isComplete(stats) && stats.size > CUT.atBytes);
    } catch {
      // The task may delete or replace it at any time.
    }
  }

  /** So that the container's next task does not repeat it. An empty file that can be written stays, which saves creating one. */
  clear(): void {
    try {
      const stats = lstatSync(this.#path, { throwIfNoEntry: false });
      const isClear = stats === undefined || (stats.isFile() && stats.size === 0 && !isComplete(stats));
      if (!isClear) unlinkSync(this.#path);
    } catch {
      // The task may delete or replace it at any time.
    }
    this.#position = 0;
  }

  #readNew(cuts: boolean): void {
    const access = cuts ? constants.O_RDWR : constants.O_RDONLY;
    const file = openSync(this.#path, access | constants.O_NOFOLLOW | constants.O_NONBLOCK);
    try {
      const { size } = fstatSync(file);
      const start = size < this.#position ? 0 : this.#position;
      const headEnd = Math.min(size, start + READ_BYTES);
      const tailStart = Math.max(headEnd, size - READ_BYTES);
      const head = readRange(file, start, headEnd);
      const tail = readRange(file, tailStart, size);
      if (cuts) ftruncateSync(file, CUT.toBytes);
      this.#position = cuts ? CUT.toBytes : size;
      this.#onLog(head);
      if (tail.length > 0) this.#onLog(tail, tailStart - headEnd);
    } finally {
      closeSync(file);
    }
  }
}

const isComplete = ({ mode }: Stats): boolean => (mode & constants.S_IWUSR) === 0;

function readRange(file: number, start: number, end: number): Uint8Array {
  const buffer = Buffer.alloc(end - start);
  return buffer.subarray(0, readSync(file, buffer, { position: start }));
}
