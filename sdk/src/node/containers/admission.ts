import { HostFailure } from "@conun/vm";
import type { Resources } from "../../runtimes/runtime.ts";
import { chooseGpus, type Gpu } from "./gpus.ts";

interface Waiter {
  readonly resources: Resources;
  admit(gpus: Gpu[]): void;
  refuse(reason: unknown): void;
}

/** Holds tasks back during a pause and until their GPUs are free. Each GPU goes to one task at a time. */
export class Admission {
  readonly #gpus: readonly Gpu[];
  readonly #free: Set<Gpu>;
  readonly #waiting = new Set<Waiter>();
  readonly #released = new Set<Gpu>();
  #withheld: readonly Gpu[] = [];
  #lost: readonly Gpu[] = [];
  #isPaused = false;
  #closed: Error | undefined;

  constructor(gpus: readonly Gpu[]) {
    this.#gpus = gpus;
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

  /**
   * Gives these to no further task.
   *
   * @param lost Those of them that are not worth waiting for: a task that needs one fails.
   */
  withhold(gpus: readonly Gpu[], lost: readonly Gpu[]): void {
    this.#withheld = gpus;
    this.#lost = lost;
    this.#dispatch();
  }

  withholdsAny(gpus: readonly Gpu[]): boolean {
    return gpus.some((gpu) => this.#withheld.includes(gpu));
  }

  /** The GPUs that tasks have held at any time since the last call. */
  takeUsed(): Gpu[] {
    const used = this.#gpus.filter((gpu) => !this.#free.has(gpu) || this.#released.has(gpu));
    this.#released.clear();
    return used;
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
    for (const gpu of gpus) {
      this.#free.add(gpu);
      this.#released.add(gpu);
    }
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
    const isOffered = (gpu: Gpu): boolean => !this.#withheld.includes(gpu);
    const remaining = this.#gpus.filter((gpu) => !this.#lost.includes(gpu));
    let isBlocked = false;
    for (const waiter of this.#waiting) {
      if (chooseGpus(remaining, waiter.resources) === undefined) {
        this.#waiting.delete(waiter);
        waiter.refuse(new HostFailure("host-broken", "The task's GPUs are broken, or in use by another program."));
        continue;
      }
      const gpus = chooseGpus(isBlocked ? [] : [...this.#free].filter(isOffered), waiter.resources);
      if (gpus === undefined) isBlocked = true;
      else {
        for (const gpu of gpus) this.#free.delete(gpu);
        this.#waiting.delete(waiter);
        waiter.admit(gpus);
      }
    }
  }
}
