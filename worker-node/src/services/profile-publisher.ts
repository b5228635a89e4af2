import { isDeepStrictEqual } from "node:util";
import { type Address, describeError, getWorkerProfile, setWorkerProfile } from "@conun/sdk";
import type { WorkerProfile } from "@conun/sdk/internal";
import { backoffDelay, steadyNow } from "@conun/sdk/internal";
import { accountKeyOf } from "@conun/sdk/private";
import { Component } from "../component.ts";
import type { PoolWatch } from "./pool-watch.ts";
import type { Service, Shared } from "./service.ts";
import type { WorkerStatus } from "./status/worker-status.ts";

const PUBLISHED = "published the worker's profile";
const RETRY_MS = { first: 5_000, longest: 1_800_000 } as const;

interface ProfilePublisherParts
  extends Pick<Shared, "account" | "client" | "config" | "directory" | "log" | "outbox" | "signal" | "works"> {
  readonly containers: { readonly status: WorkerStatus["containers"] };
  readonly pools: Pick<PoolWatch, "isMember">;
  readonly recordInDirectory: (profile: WorkerProfile) => Promise<void>;
}

/** Where a profile goes: to the directory of a trusted lab, or to the pools contract under this owner. */
type Place = "directory" | Address;

/**
 * Publishes the worker's key for private jobs, and what it offers to containers, once its owner is in a pool. One profile
 * serves all pools, so strangers who add the owner to theirs cost one transaction in all.
 */
export class ProfilePublisher extends Component<ProfilePublisherParts> implements Service {
  #published: { readonly place: Place; readonly containers: WorkerProfile["containers"] } | undefined;
  #notBefore = 0;
  #failures = 0;

  takeUp(): void {
    this.#published = undefined;
  }

  round(): void {
    const { containers, log, signal, works } = this.parts;
    const { status } = containers;
    const place = this.#place();
    if (!works || place === undefined || status?.state === "testing" || steadyNow() < this.#notBefore) return;
    const offer =
      status?.state === "ready"
        ? {
            platform: status.platform,
            threads: status.threads,
            memory: status.memory,
            disk: status.disk,
            inputs: status.inputs,
            gpus: status.gpus,
            ...(status.nvidia && { nvidia: status.nvidia }),
            ...(status.mounts && { mounts: status.mounts }),
          }
        : undefined;
    const wanted = { place, containers: offer };
    if (isDeepStrictEqual(wanted, this.#published)) return;
    this.#notBefore = Number.POSITIVE_INFINITY;
    this.#publish(place, offer).then(
      () => {
        this.#published = wanted;
        this.#notBefore = 0;
      },
      (error: unknown) => {
        this.#notBefore = steadyNow() + backoffDelay(this.#failures++, RETRY_MS.first, RETRY_MS.longest);
        if (!signal.aborted) log.warn({ error: describeError(error) }, "the worker's profile was not published");
      },
    );
  }

  /** Undefined while the worker needs no profile, or cannot pay for one. */
  #place(): Place | undefined {
    const { account, config, directory, pools } = this.parts;
    if (directory.mayAvoidMarket) return "directory";
    const { owner, gas } = account.state;
    return pools.isMember && gas >= config.gas.min_balance ? owner : undefined;
  }

  async #publish(place: Place, containers: WorkerProfile["containers"]): Promise<void> {
    const { account, client, log, outbox, recordInDirectory, signal } = this.parts;
    const { publicKey } = await accountKeyOf(client);
    const profile = { publicKey, ...(containers && { containers }) };
    if (place === "directory") {
      await recordInDirectory(profile);
      return log.info({ containers }, PUBLISHED);
    }
    if (isDeepStrictEqual(profile, await getWorkerProfile(client, { operator: account.operator, signal }))) return;
    await outbox.send(setWorkerProfile, { profile }, PUBLISHED, { containers });
  }
}
