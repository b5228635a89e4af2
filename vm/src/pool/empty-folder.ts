import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

/** The folder in which executors run. It is there only while one does: systems clear away old temporary files. */
export class EmptyFolder {
  #path: Promise<string> | undefined;
  #users = 0;
  #removed: Promise<unknown> = Promise.resolve();

  /** Its path, for a process that is about to start; `leave` follows, also where this throws. */
  enter(): Promise<string> {
    this.#users++;
    this.#path ??= mkdtemp(join(tmpdir(), "conun-executor-"));
    return this.#path;
  }

  leave(): void {
    if (--this.#users === 0) void this.remove();
  }

  async remove(): Promise<void> {
    // One that could not be made, or cannot be removed, is nothing to fail for.
    const removed = this.#path?.then((path) => rm(path, { recursive: true, force: true })).catch(() => undefined);
    this.#path = undefined;
    this.#removed = Promise.all([this.#removed, removed]).then(() => undefined);
    await this.#removed;
  }
}
