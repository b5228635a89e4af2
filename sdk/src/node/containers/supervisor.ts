import { existsSync } from "node:fs";
import { HostFailure } from "@conun/vm";
import { read } from "../cgroup-files.ts";
import { type Ending, INTERRUPTED, SIGNALLED } from "./ending.ts";
import type { Launch } from "./launch.ts";
import type { Sentinel } from "./sentinel.ts";

const POLL_MS = { starting: 10, running: 50, paused: 1000 };
const START_TIMEOUT_MS = 300_000;
/** Attempts to pause, resume or remove. Podman refuses them while a container is starting or ending. */
const MAX_ATTEMPTS = 5;

interface Supervised {
  readonly pidFile: string;
  wantsPause(): boolean;
  /** Called regularly, and once more at the exit. */
  onPoll(): void;
  /** Called when its processes begin or cease to run. */
  onRunning(isRunning: boolean): void;
}

/** Follows a container's process from start to exit, and pauses, resumes or removes it. */
export class Supervisor {
  /** Of the container's first process, once that exists. */
  pid: number | undefined;
  hasExited = false;
  isPaused = false;
  /** The first reason to end the container early. */
  stopReason: Ending | Error | undefined;
  readonly #container: Supervised;
  #sentinel: Sentinel | undefined;
  #failedAttempts = 0;
  #isSwitching = false;
  #onSettled: (() => void)[] = [];
  #wake: () => void = () => undefined;

  constructor(container: Supervised) {
    this.#container = container;
  }

  get isAlive(): boolean {
    return this.pid !== undefined && existsSync(`/proc/${this.pid}`);
  }

  get isEnding(): boolean {
    return this.hasExited || this.stopReason !== undefined;
  }

  /** @returns The sentinel's exit code; null if it was killed. */
  async untilExit(launch: Launch, sentinel: Sentinel): Promise<number | null> {
    const { onPoll, onRunning, wantsPause } = this.#container;
    const onExit = (): void => {
      this.findProcess();
      onPoll();
      onRunning(false);
      this.hasExited = true;
      this.#wake();
    };
    this.#sentinel = sentinel;
    const onError = (cause: Error): null => {
      this.stop(new HostFailure("host-broken", `A container could not be started: ${cause.message}`, { cause }));
      return null;
    };
    const status = sentinel.ended.catch(onError).finally(onExit);
    const deadline = performance.now() + START_TIMEOUT_MS;
    while (!this.hasExited) {
      this.findProcess();
      if (this.pid === undefined && performance.now() > deadline) {
        this.stop(new HostFailure("host-timeout", `A container did not start in ${START_TIMEOUT_MS / 1000} s.`));
      }
      onPoll();
      if (this.stopReason !== undefined) await this.#kill(launch, sentinel);
      else if (wantsPause() !== this.isPaused && this.pid !== undefined) await this.#switchPause(launch);
      if (this.#isSettled) this.#settle();
      await this.#nextPoll();
    }
    return status;
  }

  findProcess(): void {
    const { pidFile } = this.#container;
    if (this.pid !== undefined || !existsSync(pidFile)) return;
    const pid = Number(read(pidFile));
    if (!(pid > 0)) return;
    this.pid = pid;
    this.#container.onRunning(true);
  }

  stop(reason: Ending | Error): void {
    if (this.isEnding) return;
    this.stopReason = reason;
    this.#failedAttempts = 0;
    this.#wake();
  }

  /** A container that stays can report its task's end before this process learns of the sentinel's. */
  stopIfSignalled(): void {
    if (this.#sentinel?.wasSignalled()) this.stop(SIGNALLED);
  }

  /** Resolves once the container is paused or running as it is wanted, or has ended. */
  settled(): Promise<void> {
    if (this.#isSettled) return Promise.resolve();
    this.#wake();
    return this.hasExited ? Promise.resolve() : new Promise((resolve) => this.#onSettled.push(resolve));
  }

  close(): void {
    this.hasExited = true;
    this.#settle();
  }

  get #isSettled(): boolean {
    return !this.#isSwitching && this.stopReason === undefined && this.#container.wantsPause() === this.isPaused;
  }

  #nextPoll(): Promise<void> {
    if (this.hasExited) return Promise.resolve();
    const isIdle = this.isPaused && this.#container.wantsPause() && !this.isEnding && this.#onSettled.length === 0;
    const delay = this.pid === undefined ? POLL_MS.starting : POLL_MS[isIdle ? "paused" : "running"];
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, delay);
      this.#wake = () => {
        clearTimeout(timer);
        resolve();
      };
    });
  }

  async #switchPause(launch: Launch): Promise<void> {
    const pauses = this.#container.wantsPause();
    this.#isSwitching = true;
    try {
      await launch.setPaused(pauses);
    } catch {
      if (this.isAlive && ++this.#failedAttempts >= MAX_ATTEMPTS) this.stop(INTERRUPTED);
      return;
    } finally {
      this.#isSwitching = false;
    }
    this.#failedAttempts = 0;
    this.isPaused = pauses;
    this.#container.onRunning(!pauses);
  }

  async #kill(launch: Launch, sentinel: Sentinel): Promise<void> {
    this.#container.onRunning(false);
    try {
      await launch.remove();
      if (!(this.stopReason instanceof HostFailure && this.stopReason.code === "host-timeout")) return;
    } catch (error) {
      if (++this.#failedAttempts < MAX_ATTEMPTS) return;
      this.stopReason = error as HostFailure;
    }
    sentinel.kill();
  }

  #settle(): void {
    for (const resolve of this.#onSettled.splice(0)) resolve();
  }
}
