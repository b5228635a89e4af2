import { type ChildProcess, spawn } from "node:child_process";
import type { Socket } from "node:net";
import { constants, setPriority } from "node:os";
import type { Duplex } from "node:stream";
import { HostFailure } from "../run/failure.ts";
import { currentSuspender } from "../suspender.ts";
import { ANSWER_SLACK_BYTES, type Frame, FrameParser, HEADER_BYTES, Kind, PROTOCOL } from "./frames.ts";
import type { Command } from "./isolation.ts";

/** The process ended while somebody waited for it. */
export class ProcessGone extends Error {
  override readonly name = "ProcessGone";
}

interface Waiter {
  /** Bytes that the answer may have. */
  readonly maxBytes: number;
  readonly resolve: (frame: Frame) => void;
  readonly reject: (error: Error) => void;
}

/** Time that a process has to start. */
const START_MS = 180_000;
/** End of what a process said on standard error, kept for error messages. */
const NOTE_BYTES = 2000;

const REPLACED = "another version of CONUN was installed while this one was running. Restart the worker or command.";

/** How a process holds a program. */
export interface Held {
  /** Milliseconds for which it has run since a quick start; undefined if it was compiled as usual. */
  quickMs?: number;
  /** The size of what was sent. */
  readonly bytes?: number;
}

/** What a pool needs of a process that runs programs. */
export type Executor = Pick<ExecutorProcess, keyof ExecutorProcess>;

/** One executor process: started, asked one thing at a time, killed. */
export class ExecutorProcess {
  readonly #child: ChildProcess;
  readonly #stream: Duplex;
  readonly #parser = new FrameParser();
  #waiter: Waiter | undefined;
  #gone: Error | undefined;
  #suspended = false;
  #note = "";
  /** Keys of what it holds compiled, least recently used first, and ids of the programs that it holds lowered. */
  readonly programs = { [Kind.load]: new Map<string, Held>(), [Kind.lower]: new Map<string, Held>() } as const;
  /** Settles when it has ended. */
  readonly ended: Promise<void>;

  /** What it was started with. */
  readonly command: Command;

  constructor(command: Command, cwd: string, lowPriority: boolean) {
    const { file, args, env } = command;
    this.command = command;
    this.#child = spawn(file, args, {
      cwd,
      env,
      stdio: ["ignore", "ignore", "pipe", "pipe", "pipe"],
      windowsHide: true,
    });
    this.#stream = this.#child.stdio[3] as Duplex;
    this.#stream.on("data", (chunk: Uint8Array) => this.#receive(chunk));
    const lifeline = this.#child.stdio[4] as Duplex;
    for (const stream of [this.#stream, lifeline]) stream.on("error", () => {});
    this.#child.once("exit", () => lifeline.end("over\n"));
    this.#child.stderr?.on("data", (chunk: Uint8Array) => {
      this.#note = (this.#note + Buffer.from(chunk).toString("utf8")).slice(-NOTE_BYTES);
    });
    this.ended = new Promise((resolve) => {
      this.#child.once("error", (error) => this.#end(error, resolve));
      this.#child.once("close", (code, signal) => {
        this.#end(new ProcessGone(`ended with ${signal ?? code}. ${this.#note}`.trim()), resolve);
      });
    });
    if (lowPriority) this.#lower();
  }

  /** The process id, for people and tests; 0 if it could not be started. */
  get pid(): number {
    return this.#child.pid ?? 0;
  }

  /** Whether it has ended or been killed. */
  get gone(): boolean {
    return this.#gone !== undefined;
  }

  /** Whether it stands still. */
  get suspended(): boolean {
    return this.#suspended;
  }

  /** Has it stand still. Returns whether this system can do so. */
  suspend(): boolean {
    // Windows counts how often a process was suspended.
    this.#suspended ||= this.#stop();
    return this.#suspended;
  }

  #stop(): boolean {
    const suspender = currentSuspender();
    if (suspender !== undefined) return !this.gone && suspender.suspend(this.pid);
    return process.platform !== "win32" && this.#child.kill("SIGSTOP");
  }

  resume(): void {
    const suspender = currentSuspender();
    if (this.#suspended && suspender === undefined) this.#child.kill("SIGCONT");
    else if (this.#suspended && !this.gone) suspender?.resume(this.pid);
    this.#suspended = false;
  }

  /** Sets whether it keeps Node from exiting. */
  keepAlive(keeps: boolean): void {
    const pipes = this.#child.stdio as readonly unknown[] as readonly (Socket | null)[];
    for (const handle of [this.#child, ...pipes]) handle?.[keeps ? "ref" : "unref"]();
  }

  /** Waits until it has loaded its code. Throws HostFailure `host-broken`. */
  async start(): Promise<void> {
    const timer = setTimeout(() => this.kill(new Error("did not start in time")), START_MS);
    try {
      const { kind, payload } = await this.#answer(ANSWER_SLACK_BYTES);
      if (kind !== Kind.ready || new TextDecoder().decode(payload) !== PROTOCOL) throw new Error(REPLACED);
    } catch (error) {
      this.kill();
      throw new HostFailure("host-broken", `No executor could be started: ${(error as Error).message}`, {
        cause: error,
      });
    } finally {
      clearTimeout(timer);
    }
  }

  /** Sends one request and waits for its answer. Rejects with ProcessGone, or with what `kill` was told. */
  ask(frame: Uint8Array | readonly Uint8Array[], maxPayload: number): Promise<Frame> {
    const answer = this.#answer(maxPayload + ANSWER_SLACK_BYTES);
    for (const piece of frame instanceof Uint8Array ? [frame] : frame) this.#stream.write(piece);
    return answer;
  }

  /** Ends it at once; whoever waits is told `reason`. */
  kill(reason: Error = new ProcessGone("was killed")): void {
    this.#gone ??= reason;
    this.#child.kill("SIGKILL");
    this.#waiter?.reject(reason);
    this.#waiter = undefined;
  }

  #answer(maxBytes: number): Promise<Frame> {
    return new Promise((resolve, reject) => {
      if (this.#gone) reject(this.#gone);
      else this.#waiter = { maxBytes, resolve, reject };
    });
  }

  #receive(chunk: Uint8Array): void {
    const waiter = this.#waiter;
    if (!waiter) {
      this.kill(new ProcessGone("spoke without being asked"));
      return;
    }
    this.#parser.push(chunk);
    const frame = this.#parser.next();
    if (frame === undefined) {
      if (this.#parser.expected > HEADER_BYTES + waiter.maxBytes) this.kill(new ProcessGone("answered too much"));
      return;
    }
    this.#waiter = undefined;
    waiter.resolve(frame);
  }

  #end(error: Error, resolve: () => void): void {
    this.#gone ??= error;
    this.#waiter?.reject(this.#gone);
    this.#waiter = undefined;
    resolve();
  }

  #lower(): void {
    try {
      setPriority(this.pid, constants.priority.PRIORITY_LOW);
    } catch {
      // The process has ended already, or the system does not allow it: it runs at normal priority.
    }
  }
}
