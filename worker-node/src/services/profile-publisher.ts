import { isDeepStrictEqual } from "node:util";
import { type Address, describeError, getWorkerProfile, setWorkerProfile } from "@conun/sdk";
import type { WorkerProfile } from "@conun/sdk/internal";
import { backoffDelay, steadyNow } from "@conun/sdk/internal";
import { accountKeyOf } from "@conun/sdk/private";
import { Component } from "../component.ts";
import type { PoolWatch } from "./pool-watch.ts";
import type { Service, Shared } from "./service.ts";
import type { WorkerStatus } from "./status/worker-status.ts";

const RETRY_MS = { first: 5_000, longest: 1_800_000 } as const;

interface ProfilePublisherParts
  extends Pick<Shared, "account" | "client" | "config" | "log" | "outbox" | "signal" | "works"> {
  readonly containers: { readonly status: WorkerStatus["containers"] };
  readonly pools: Pick<PoolWatch, "isMember">;
}

/**
 * Publishes the worker's key for private jobs, and what it offers to containers, once its owner is in a pool. One profile
 * serves all pools, so strangers who add the owner to theirs cost one transaction in all.
 */
export class ProfilePublisher extends Component<ProfilePublisherParts> implements Service {
  #published: { readonly owner: Address; readonly containers: WorkerProfile["containers"] } | undefined;
  #notBefore = 0;
  #failures = 0;

  takeUp(): void {
    this.#published = undefined;
  }

  round(): void {
    const { account, config, containers, log, pools, signal, works } = this.parts;
    const { owner, gas } = account.state;
    if (!works || !pools.isMember || owner === undefined || gas < config.gas.min_balance) return;
    const { status } = containers;
    if (status?.state === "testing" || steadyNow() < this.#notBefore) return;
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
    const wanted = { owner, containers: offer };
    if (isDeepStrictEqual(wanted, this.#published)) return;
    this.#notBefore = Number.POSITIVE_INFINITY;
    this.#publish(offer).then(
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

  async #publish(containers: WorkerProfile["containers"]): Promise<void> {
    const { account, client, outbox, signal } = this.parts;
    const { publicKey } = await accountKeyOf(client);
    const profile = { publicKey, ...(containers && { containers }) };
    if (isDeepStrictEqual(profile, await getWorkerProfile(client, { operator: account.operator, signal }))) return;
    await outbox.send(setWorkerProfile, { profile }, "published the worker's profile", { containers });
  }
}
