import type { Container } from "./container.ts";
import type { Gpu } from "./gpus.ts";
import type { ContainerLimits } from "./run-arguments.ts";

/** Nobody pays for what a container does between tasks. */
const FREEZE_AFTER_MS = 2000;
const REMOVE_AFTER_MS = 60_000;

/** A container with what it occupies. */
export interface Allocation {
  readonly container: Container;
  readonly gpus: readonly Gpu[];
  /** The program and the requester whose tasks it may run. */
  readonly scope: string;
}

/** Containers that wait for another task, the oldest first. */
export class IdleContainers {
  readonly #timers = new Map<Allocation, NodeJS.Timeout>();
  readonly #remove: (allocation: Allocation) => Promise<void>;

  /** @param remove Never rejects. */
  constructor(remove: (allocation: Allocation) => Promise<void>) {
    this.#remove = remove;
  }

  get containers(): Container[] {
    return [...this.#timers.keys()].map(({ container }) => container);
  }

  add(allocation: Allocation): void {
    const freeze = (): void => {
      void allocation.container.freeze();
      this.#timers.set(
        allocation,
        setTimeout(() => this.evict((one) => one === allocation), REMOVE_AFTER_MS - FREEZE_AFTER_MS),
      );
    };
    this.#timers.set(allocation, setTimeout(freeze, FREEZE_AFTER_MS));
  }

  /** The one that was used last, so that surplus containers expire. */
  take(scope: string, limits: ContainerLimits): Allocation | undefined {
    const found = [...this.#timers.keys()].findLast((one) => one.scope === scope && one.container.canRun(limits));
    if (found !== undefined) this.#forget(found);
    return found;
  }

  async evict(isUnwanted: (allocation: Allocation) => boolean = () => true): Promise<void> {
    const unwanted = [...this.#timers.keys()].filter(isUnwanted);
    for (const allocation of unwanted) this.#forget(allocation);
    await Promise.all(unwanted.map(this.#remove));
  }

  /** Evicts the oldest containers until the memory limits of the others fit in `bytes`. */
  shrinkTo(bytes: number): Promise<void> {
    let excess = reservedBytes(this.containers) - bytes;
    return this.evict(({ container }) => {
      if (excess <= 0) return false;
      excess -= container.limits.memoryBytes;
      return true;
    });
  }

  #forget(allocation: Allocation): void {
    clearTimeout(this.#timers.get(allocation));
    this.#timers.delete(allocation);
  }
}

export const reservedBytes = (containers: readonly Container[]): number =>
  containers.reduce((sum, { limits }) => sum + limits.memoryBytes, 0);
