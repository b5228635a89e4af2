import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import type { Readable } from "node:stream";

/** The X server of a seat, which ends when its customer logs out. */
export class Display {
  #number: string | undefined;
  #server: ChildProcess | undefined;

  /** Undefined where there is no Xvfb. */
  static async open(): Promise<Display | undefined> {
    if (spawnSync("which", ["Xvfb"]).status !== 0) return undefined;
    const display = new Display();
    process.once("exit", () => display.#server?.kill());
    await display.start();
    return display;
  }

  /** As `DISPLAY` has it. */
  get name(): string {
    return `:${this.#number}`;
  }

  /** The first time it chooses its number. */
  async start(): Promise<void> {
    const same = this.#number === undefined ? [] : [this.name];
    const args = [...same, "-displayfd", "3", "-screen", "0", "640x480x24", "-nolisten", "tcp"];
    this.#server = spawn("Xvfb", args, { stdio: ["ignore", "ignore", "ignore", "pipe"] });
    const said = String(await (this.#server.stdio[3] as Readable).toArray()).replace(/\D/g, "");
    if (said === "") throw new Error("Xvfb does not start");
    this.#number = said;
  }

  async stop(): Promise<void> {
    const server = this.#server;
    this.#server = undefined;
    if (server?.kill()) await once(server, "exit");
  }
}
