import { type ChildProcessByStdio, spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface, type Interface } from "node:readline";
import type { Readable, Writable } from "node:stream";
import { fileURLToPath } from "node:url";

const SEATS = fileURLToPath(new URL("./seats.ts", import.meta.url));

/** What the seats of a process say together. */
export interface Said {
  /** When the last of them had its first task, in Unix milliseconds. */
  readonly lastFirstAt: number;
  /** That are done. */
  readonly tasks: number;
}

/** A process with many seats. */
export class SeatHost {
  readonly #child: ChildProcessByStdio<Writable, Readable, null>;
  readonly #lines: Interface;

  /** @param display Of an X server that the first seat watches; that one is in the group `desk`. */
  constructor(joinCode: string, first: number, count: number, taskSeconds: number, display = "") {
    const args = ["--conditions=conun-source", SEATS, joinCode, first, count, taskSeconds, display].map(String);
    this.#child = spawn(process.execPath, args, { stdio: ["pipe", "pipe", "inherit"] });
    this.#child.stdin.on("error", () => undefined); // it was killed
    this.#lines = createInterface({ input: this.#child.stdout });
  }

  async ask(): Promise<Said> {
    const answer = once(this.#lines, "line");
    this.#child.stdin.write("\n");
    return JSON.parse((await answer)[0]) as Said;
  }

  /** From now on the seats with these numbers compute wrongly, and all others rightly. */
  setFaulty(seats: readonly number[]): void {
    this.#child.stdin.write(`${JSON.stringify(seats)}\n`);
  }

  stop(): void {
    this.#child.kill("SIGKILL");
  }
}

/** Adds up what all processes say. */
export async function askAll(hosts: readonly SeatHost[]): Promise<Said> {
  const said = await Promise.all(hosts.map((host) => host.ask()));
  return {
    lastFirstAt: Math.max(...said.map(({ lastFirstAt }) => lastFirstAt)),
    tasks: said.reduce((sum, { tasks }) => sum + tasks, 0),
  };
}
