import type { Resources } from "../../runtimes/runtime.ts";
import { chooseGpus, type Gpu } from "./gpus.ts";

interface Waiter {
  readonly resources: Resources;
  admit(gpus: Gpu[]): void;
  refuse(reason: unknown): void;
}

/** Holds tasks back during a pause and until their GPUs are free. Each GPU goes to one task at a time. */
export class Admission {
  readonly #free: Set<Gpu>;
  readonly #waiting = new Set<Waiter>();
  #isPaused = false;
  #closed: Error | undefined;

  constructor(gpus: readonly Gpu[]) {
    this.#free = new Set(gpus);
  }

  get isPaused(): boolean {
    return this.#isPaused;
  }

  /** Whether a task waits for a GPU. */
  get needsGpus(): boolean {
    return [...this.#waiting].some(({ resources }) => resources.gpus > 0);
  }

  setPaused(isPaused: boolean): void {
    this.#isPaused = isPaused;
    this.#dispatch();
  }

  /** @returns The task's GPUs, to be given to {@link release}. */
  async enter(resources: Resources, signal?: AbortSignal): Promise<Gpu[]> {
    signal?.throwIfAborted();
    if (this.#closed !== undefined) throw this.#closed;
    let onAbort = (): void => undefined;
    return new Promise<Gpu[]>((admit, refuse) => {
      const waiter = { resources, admit, refuse };
      onAbort = () => {
        this.#waiting.delete(waiter);
        refuse(signal?.reason);
        this.#dispatch();
      };
      signal?.addEventListener("abort", onAbort);
      this.#waiting.add(waiter);
      this.#dispatch();
    }).finally(() => signal?.removeEventListener("abort", onAbort));
  }

  release(gpus: readonly Gpu[]): void {
    for (const gpu of gpus) this.#free.add(gpu);
    this.#dispatch();
  }

  close(reason: Error): void {
    this.#closed = reason;
    for (const waiter of this.#waiting) waiter.refuse(reason);
    this.#waiting.clear();
  }

  /** GPU tasks start in order, so that one that needs several is not overtaken for ever. */
  #dispatch(): void {
    if (this.#isPaused) return;
    let isBlocked = false;
    for (const waiter of this.#waiting) {
      const gpus = chooseGpus(isBlocked ? [] : [...this.#free], waiter.resources);
      if (gpus === undefined) isBlocked = true;
      else {
        for (const gpu of gpus) this.#free.delete(gpu);
        this.#waiting.delete(waiter);
        waiter.admit(gpus);
      }
    }
  }
}
