import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type Program, start } from "../../lib/process.ts";
import type { WorkerProcess } from "../../lib/worker.ts";

/** One line of the hub's log. */
export interface LogLine {
  readonly level: number;
  readonly msg?: string;
  readonly error?: { readonly code: string; readonly message: string; readonly hint: string };
  readonly [fact: string]: unknown;
}

/** For whom a hub works that takes nothing on. */
const NOBODY = "0x000000000000000000000000000000000000dEaD";
const MOST_TRIES = 5;
const PAUSE_MS = 3000;

/** The hub as a process that ends and comes back, with one log for all its lives. */
export class Hub {
  readonly worker: WorkerProcess;
  readonly #folder: string;
  readonly #clock: string;
  readonly #config: string;
  #program: Program | undefined;
  #before = "";
  #lives = 0;
  #joinCode = "";
  #stopping = false;
  /** Ends that nobody asked for. */
  readonly accidents: string[] = [];

  /** @param worker Its key, configuration and folder. */
  constructor(folder: string, worker: WorkerProcess) {
    this.#folder = folder;
    this.worker = worker;
    this.#config = join(folder, `${worker.name}.toml`);
    this.#clock = join(folder, `${worker.name}.clock`);
  }

  get joinCode(): string {
    return this.#joinCode;
  }

  get log(): string {
    return this.#before + (this.#program?.log ?? "");
  }

  /** What it logged beyond a length of its log. */
  since(length: number): readonly LogLine[] {
    const lines = this.log.slice(length).split("\n");
    return lines.flatMap((line) => (line.startsWith("{") && line.endsWith("}") ? [JSON.parse(line) as LogLine] : []));
  }

  /**
   * Starts it, again and again if it ends before it works: a service would do the same. Only a full disk may keep it from
   * starting.
   */
  async start(): Promise<void> {
    for (let tries = 1; ; tries++) {
      try {
        return await this.#begin();
      } catch (error) {
        const isFull = String(error).includes("DISK_FULL");
        if (!isFull) this.accidents.push(`the hub did not start: ${String(error)}`);
        await this.stop();
        if (tries === MOST_TRIES) throw error;
        await sleep(PAUSE_MS);
      }
    }
  }

  async #begin(): Promise<void> {
    const args = [this.#clock, "start", "--config", this.#config, "--output", "json"];
    const name = `${this.worker.name}-${++this.#lives}`;
    const program = start("test/chaos/fleet/hub-main.ts", args, { name, folder: this.#folder });
    this.#program = program;
    const { joinCode = "" } = JSON.parse(await program.line()) as { joinCode?: string };
    this.#joinCode = joinCode;
    void program.ended.then((how) => {
      if (how !== "SIGKILL" && !this.#stopping) this.accidents.push(`the hub ended by itself: ${how}\n${program.out}`);
    });
  }

  async stop(signal: NodeJS.Signals = "SIGTERM"): Promise<number | string | undefined> {
    const program = this.#program;
    this.#stopping = true;
    const how = await program?.end(signal);
    this.#stopping = false;
    this.#before += program?.log ?? "";
    this.#program = undefined;
    return how;
  }

  /** Kills it at once; {@link stop} says when it has ended. */
  kill(): void {
    this.#program?.signal("SIGKILL");
  }

  /** Sets its machine's clock wrong. */
  setClock(seconds: number): void {
    if (seconds === 0) rmSync(this.#clock, { force: true });
    else writeFileSync(this.#clock, String(seconds * 1000));
  }

  /** Starts it again without seats: it finishes what it began by itself, and takes nothing on. */
  async retire(): Promise<void> {
    const alone = readFileSync(this.#config, "utf8").replace("enabled = true", "enabled = false");
    const finishing = alone.replace('mode = "never"', 'mode = "always"');
    writeFileSync(this.#config, `${finishing}\n[accept]\nrequesters = ["${NOBODY}"]\n`);
    await this.start();
  }

  /** Has it forget the code with which machines join, as `conun-worker fleet --new-code` does. */
  forgetCode(): Promise<void> {
    return this.#fleet("--new-code");
  }

  /** Lets a seat in again; where it is not out, that is said and nothing happens. */
  admit(seat: string): Promise<void> {
    return this.#fleet("--admit", seat);
  }

  async #fleet(...flags: readonly string[]): Promise<void> {
    const args = ["fleet", ...flags, "--config", this.#config, "--output", "json"];
    const program = start("worker-node/src/main.ts", args, { name: "fleet", folder: this.#folder });
    await program.ended;
  }
}
