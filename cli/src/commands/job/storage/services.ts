import { FILE_REQUEST, FileService, freeMessage, type HeldStorage } from "@conun/sdk/internal/pools";
import type { Signer } from "ethers";

const largest = (values: readonly number[]): number => Math.max(0, ...values);

/** All storage services of a network. Each has its own copies, so a size is that at the service with the most. */
export class StorageServices {
  /** By URL: why a service was left out. */
  readonly failures: Map<string, unknown> = new Map();
  readonly #urls: Set<string>;
  readonly #owner: string;
  readonly #signal: AbortSignal;

  constructor(urls: readonly string[], owner: string, signal: AbortSignal) {
    this.#urls = new Set(urls);
    this.#owner = owner.toLowerCase();
    this.#signal = signal;
  }

  /** Also finds the rest of their groups. */
  async list(): Promise<HeldStorage> {
    const lists = await this.#askEach(async (service) => {
      const { others } = await service.status();
      for (const other of others) this.#urls.add(other.url);
      return service.list(this.#owner);
    });
    const rows = lists.flatMap(({ jobs }) => jobs);
    const jobs = [...Map.groupBy(rows, ({ job }) => job)].map(([job, copies]) => ({
      job,
      bytes: largest(copies.map(({ bytes }) => bytes)),
      until: largest(copies.map(({ until }) => until)),
    }));
    return { jobs, bytes: largest(lists.map(({ bytes }) => bytes)) };
  }

  /** @returns The bytes that were deleted. */
  async free(all: readonly string[], signer: Signer): Promise<number> {
    let bytes = 0;
    for (let first = 0; first < all.length; first += FILE_REQUEST.items) {
      const jobs = all.slice(first, first + FILE_REQUEST.items);
      const time = Math.floor(Date.now() / 1000);
      const signature = await signer.signMessage(freeMessage(jobs, time));
      bytes += largest(await this.#askEach((service) => service.free(this.#owner, jobs, time, signature)));
    }
    return bytes;
  }

  /** Throws only if all fail. */
  async #askEach<T>(ask: (service: FileService, url: string) => Promise<T>): Promise<T[]> {
    const answers: T[] = [];
    for (const url of this.#urls) {
      try {
        if (!this.failures.has(url)) answers.push(await ask(new FileService({ url }, { signal: this.#signal }), url));
      } catch (error) {
        this.#signal.throwIfAborted();
        this.failures.set(url, error);
      }
    }
    if (answers.length === 0 && this.failures.size > 0) throw [...this.failures.values()][0];
    return answers;
  }
}
