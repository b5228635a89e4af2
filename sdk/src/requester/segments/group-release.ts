import type { Client } from "../../client/client.ts";
import { signing } from "../../client/write.ts";
import { freeMessage } from "../../files/protocol.ts";
import { FileService } from "../../files/service.ts";
import type { JobId } from "../../protocol/primitives.ts";
import type { Storage } from "../../storage/storage.ts";
import type { Chain } from "./chain.ts";
import { obsoleteParts } from "./retention.ts";

/** A service that takes no releases is asked again after this time: it may have been upgraded. */
const ASK_AGAIN_MS = 600_000;

/** Tells a storage group which checkpoints a run no longer needs. After a restart, it repeats them all. */
export class GroupRelease {
  readonly #client: Client;
  readonly #storage: Storage;
  /** By job, the number of parts that the group has accepted. */
  readonly #sent = new Map<JobId, number>();
  #chains: readonly Chain[] | undefined;
  #refusedAt = -Infinity;

  /** @param client Signs with the run key. */
  constructor(client: Client, storage: Storage) {
    this.#client = client;
    this.#storage = storage;
  }

  get isDue(): boolean {
    return this.#chains !== undefined && performance.now() > this.#refusedAt + ASK_AGAIN_MS;
  }

  update(chains: readonly Chain[]): void {
    this.#chains = chains;
  }

  /** After a failure, the next update makes it due again. */
  async send(signal: AbortSignal): Promise<void> {
    const obsolete = obsoleteParts(this.#chains ?? []);
    const due = [...obsolete].filter(([job, parts]) => parts.length > (this.#sent.get(job) ?? 0));
    this.#chains = undefined;
    const endpoint = this.#storage.endpoint?.();
    if (due.length === 0 || endpoint === undefined) return;
    const service = new FileService(endpoint, { signal });
    if (!(await service.status()).takesReleases) {
      this.#refusedAt = performance.now();
      return;
    }
    const { address, signer } = signing(this.#client);
    for (const [job, parts] of due.reverse()) {
      const time = Math.floor(Date.now() / 1000);
      await service.free(address.toLowerCase(), parts, time, await signer.signMessage(freeMessage(parts, time)));
      this.#sent.set(job, parts.length);
    }
  }
}
