import { appendFileSync, closeSync, openSync, readSync, rmSync } from "node:fs";
import type { ContainerLimits } from "./run-arguments.ts";

export type OutputLimits = Pick<ContainerLimits, "outputBytes" | "storedBytes">;

/** A task's standard output: its start in memory, and all of it in a file once it is too large for a result. */
export class OutputSpool {
  /** Bytes that the task has written, also beyond its limits. */
  bytes = 0;
  /** Bytes in the file. */
  fileBytes = 0;
  readonly #path: string;
  readonly #limits: OutputLimits;
  readonly #chunks: Buffer[] = [];
  #descriptor: number | undefined;
  #isClosed = false;

  constructor(path: string, limits: OutputLimits) {
    this.#path = path;
    this.#limits = limits;
  }

  /** As much as fits in a result. */
  get start(): Buffer {
    return Buffer.concat(this.#chunks);
  }

  /** Writing blocks, so that a task waits for a slow disk instead of filling the memory. */
  write(chunk: Buffer): void {
    if (this.#isClosed) return;
    const { outputBytes, storedBytes = 0 } = this.#limits;
    const room = outputBytes - this.bytes;
    this.bytes += chunk.length;
    if (this.bytes > outputBytes && this.bytes <= storedBytes) {
      appendFileSync(this.#descriptor ?? this.#open(), chunk);
      this.fileBytes = this.bytes;
    }
    if (room > 0) this.#chunks.push(chunk.subarray(0, room));
  }

  /** A part of it, as far as that is within its limits. */
  read(start: number, end: number): Buffer {
    if (this.fileBytes === 0) {
      if (this.#chunks.length > 1) this.#chunks.splice(0, Infinity, this.start);
      return this.#chunks[0]?.subarray(start, end) ?? Buffer.alloc(0);
    }
    const bytes = Buffer.alloc(Math.max(0, end - start));
    const descriptor = openSync(this.#path, "r");
    try {
      return bytes.subarray(0, readSync(descriptor, bytes, 0, bytes.length, start));
    } finally {
      closeSync(descriptor);
    }
  }

  /** The path of a file with all of it, once it is closed. */
  toFile(): string {
    if (this.#descriptor === undefined) closeSync(this.#open());
    return this.#path;
  }

  /** Discards what follows {@link start}, once it is closed. */
  keepStart(): void {
    this.remove();
    this.#descriptor = undefined;
    this.bytes = this.start.length;
    this.fileBytes = 0;
  }

  /** Later writes are dropped. */
  close(): void {
    if (!this.#isClosed && this.#descriptor !== undefined) closeSync(this.#descriptor);
    this.#isClosed = true;
  }

  remove(): void {
    this.close();
    if (this.#descriptor !== undefined) rmSync(this.#path, { force: true });
  }

  #open(): number {
    this.#descriptor = openSync(this.#path, "w");
    appendFileSync(this.#descriptor, this.start);
    return this.#descriptor;
  }
}
