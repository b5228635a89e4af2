import { StorageError, storageError } from "@conun/sdk/internal/storage";

export interface GateLimits {
  /** Most at once for one client. While half of `total` is in use, an eighth of this. */
  readonly client: number;
  readonly total: number;
}

/** Most that wait at one gate; more are refused. */
export const WAITING: GateLimits = { client: 512, total: 1024 };

/** A refusal that the client should retry. Its code is one that all released clients know. */
export class BusyError extends StorageError {
  /** 429 if the client has too many requests, 503 if the service has. */
  readonly status: 429 | 503;

  constructor(status: 429 | 503) {
    const message = status === 429 ? "Too many requests from this address." : "The storage service is overloaded.";
    const { code, hint, exitCode } = storageError("STORAGE_UNREACHABLE", message, undefined, "Try again soon.");
    super({ code, message, hint, exitCode });
    this.status = status;
  }
}

interface Client {
  running: number;
  /** What starts each waiting piece of work, oldest first. */
  readonly waiting: Set<() => void>;
}

/** Limits concurrent work per client and in total. A free place goes to the waiting client that has the fewest. */
export class Gate {
  readonly #limits: GateLimits;
  readonly #clients = new Map<string, Client>();
  #running = 0;
  #waiting = 0;

  constructor(limits: GateLimits) {
    this.#limits = limits;
  }

  /**
   * Runs work when the client has a place.
   *
   * @throws BusyError if too many wait; the reason of `signal` if it fires while this one waits.
   */
  async run<T>(name: string, work: () => Promise<T>, signal?: AbortSignal): Promise<T> {
    signal?.throwIfAborted();
    const client = this.#clients.get(name) ?? { running: 0, waiting: new Set() };
    if (client.waiting.size >= WAITING.client) throw new BusyError(429);
    if (this.#waiting >= WAITING.total && !this.#hasPlace(client)) throw new BusyError(503);
    this.#clients.set(name, client);
    const { promise: started, resolve: start, reject } = Promise.withResolvers<void>();
    const giveUp = (): void => {
      if (!client.waiting.delete(start)) return;
      this.#waiting--;
      this.#admit();
      reject(signal?.reason);
    };
    signal?.addEventListener("abort", giveUp, { once: true });
    client.waiting.add(start);
    this.#waiting++;
    this.#admit();
    await started;
    try {
      return await work();
    } finally {
      client.running--;
      this.#running--;
      this.#admit();
    }
  }

  #hasPlace({ running }: Client): boolean {
    const { client, total } = this.#limits;
    return this.#running < total && running < (this.#running < total / 2 ? client : client / 8);
  }

  /** Starts what may start, and forgets idle clients. */
  #admit(): void {
    for (;;) {
      let next: [string, Client] | undefined;
      for (const [name, client] of this.#clients) {
        if (client.running + client.waiting.size === 0) this.#clients.delete(name);
        const isDue = client.waiting.size > 0 && this.#hasPlace(client);
        if (isDue && client.running < (next?.[1].running ?? Number.POSITIVE_INFINITY)) next = [name, client];
      }
      if (next === undefined) return;
      const [name, client] = next;
      const start = client.waiting.values().next().value as () => void;
      client.waiting.delete(start);
      client.running++;
      this.#running++;
      this.#waiting--;
      // To the back, so that clients with equally many take turns.
      this.#clients.delete(name);
      this.#clients.set(name, client);
      start();
    }
  }
}
