// How a running container gets further tasks: docs/design/containers.md, "Reuse".
import { constants, openSync } from "node:fs";
import { chmod, mkdir, rm } from "node:fs/promises";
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

/** What differs between the tasks of a program, besides standard input. */
export interface TaskRequest {
  readonly args: readonly string[];
  readonly seed: string;
}

export class TaskChannel {
  readonly folder: string;
  readonly #requests: Socket;
  readonly #replies: Socket;

  private constructor(folder: string, onError: (error: Error) => void) {
    // With both ends open here, neither side waits for the other to open a pipe.
    const open = (name: string): number => openSync(join(folder, name), constants.O_RDWR | constants.O_NONBLOCK);
    this.folder = folder;
    this.#requests = new Socket({ fd: open("requests"), readable: false }).on("error", onError);
    this.#replies = new Socket({ fd: open("replies"), writable: false }).on("error", onError);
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
    await writeStdin(join(this.folder, "stdin"), stdin);
    this.#requests.write(`${JSON.stringify(request)}\n`);
  }

  async forgetTask(): Promise<void> {
    await rm(join(this.folder, "stdin"), { force: true });
  }

  /** The exit code of the running task. It never comes if the container ends with the task. */
  reply(): Promise<number> {
    return new Promise((resolve) => {
      this.#replies.resume().once("data", (chunk: Buffer) => {
        this.#replies.pause();
        resolve(chunk.readUInt8(0));
      });
    });
  }

  destroy(): void {
    this.#requests.destroy();
    this.#replies.destroy();
  }
}
