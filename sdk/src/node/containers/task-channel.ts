// How a running container gets further tasks: docs/design/containers.md, "Reuse".
import { constants, openSync, unlinkSync } from "node:fs";
import { chmod, mkdir } from "node:fs/promises";
import { Socket } from "node:net";
import { join } from "node:path";
import { execute } from "./host.ts";
import { writeStdin } from "./input-folder.ts";

/** An image that sets this variable can use the channel. With the value `process`, tasks leave state behind. */
export const REUSE_VARIABLE = "CONUN_REUSE";
/** Where the container finds the channel, read-only. */
export const CHANNEL_FOLDER = "/run/conun";
/** The exit code of a container that was killed from outside. A task can also end with it, as a shell does whose child was killed. */
export const KILLED: number = 128 + 9;
/** A container that sends this byte after an exit code takes a small input in its next request. */
export const TAKES_INLINE_INPUT = 1;
/** Creating and deleting a file on disk costs more than a short task. */
const INLINE_INPUT_BYTES = 32_768;

/** What differs between the tasks of a program, besides standard input. */
export interface TaskRequest {
  readonly args: readonly string[];
  readonly seed: string;
}

export class TaskChannel {
  readonly folder: string;
  readonly #requests: Socket;
  readonly #replies: Socket;
  #onReply: ((code: number | undefined) => void) | undefined;
  #takesInlineInput = false;
  #hasInputFile = false;

  private constructor(folder: string, onError: (error: Error) => void) {
    // With both ends open here, neither side waits for the other to open a pipe.
    const open = (name: string): number => openSync(join(folder, name), constants.O_RDWR | constants.O_NONBLOCK);
    this.folder = folder;
    this.#requests = new Socket({ fd: open("requests"), readable: false }).on("error", onError);
    const buffer = Buffer.alloc(64);
    const onread = { buffer, callback: (length: number) => this.#receive(buffer.subarray(0, length)) };
    this.#replies = new Socket({ fd: open("replies"), writable: false, onread }).on("error", onError);
  }

  static async create(folder: string, onError: (error: Error) => void): Promise<TaskChannel> {
    await mkdir(folder);
    await chmod(folder, 0o755);
    await execute("mkfifo", ["-m", "666", "requests", "replies"], { cwd: folder });
    return new TaskChannel(folder, onError);
  }

  /** Whether a request is stuck because the container does not read it. */
  get isBlocked(): boolean {
    return this.#requests.writableLength > 0;
  }

  async send(request: TaskRequest, stdin: Uint8Array | string): Promise<void> {
    const isInline = this.#takesInlineInput && typeof stdin !== "string" && stdin.length <= INLINE_INPUT_BYTES;
    this.#hasInputFile = !isInline;
    if (!isInline) await writeStdin(join(this.folder, "stdin"), stdin);
    const input = isInline ? Buffer.from(stdin).toString("base64") : undefined;
    this.#requests.write(`${JSON.stringify({ ...request, input })}\n`);
  }

  forgetTask(): void {
    if (this.#hasInputFile) unlinkSync(join(this.folder, "stdin"));
  }

  /** The exit code of the running task, or undefined if the container ends with the task. */
  async reply(): Promise<number | undefined> {
    if (this.#replies.destroyed) return undefined;
    this.#replies.resume();
    return new Promise((resolve) => {
      this.#onReply = resolve;
    });
  }

  destroy(): void {
    this.#requests.destroy();
    this.#replies.destroy();
    this.#onReply?.(undefined);
  }

  /** @returns Whether to read on. A container that writes between tasks must not keep this process busy. */
  #receive([code, feature]: Buffer): boolean {
    if (this.#onReply === undefined) return false;
    this.#takesInlineInput = feature === TAKES_INLINE_INPUT;
    this.#onReply(code);
    this.#onReply = undefined;
    return true;
  }
}
