import { closeSync, openSync, readSync } from "node:fs";
import { read } from "../cgroup-files.ts";

const scratch = Buffer.allocUnsafe(16_384);

/** A small file of a cgroup or a process. Opening one costs several times as much as reading it, so it can be kept open. */
export class KernelFile {
  readonly path: string;
  #descriptor: number | undefined;

  constructor(path: string) {
    this.path = path;
  }

  /** Until {@link close}. */
  keepOpen(): void {
    try {
      this.#descriptor ??= openSync(this.path, "r");
    } catch {
      // Each reading then tries the path.
    }
  }

  /** Its present text; empty once the group or the process is gone. */
  read(): string {
    if (this.#descriptor === undefined) return read(this.path);
    try {
      return scratch.toString("latin1", 0, readSync(this.#descriptor, scratch, 0, scratch.length, 0));
    } catch {
      return "";
    }
  }

  close(): void {
    if (this.#descriptor !== undefined) closeSync(this.#descriptor);
    this.#descriptor = undefined;
  }
}
