import { describeError } from "@conun/sdk";
import { steadyNow, usableWith } from "@conun/sdk/internal";
import { followMembers, servicesOf } from "@conun/sdk/members";
import { Component } from "../component.ts";
import type { WorkerOptions } from "../worker.ts";
import type { Service, Shared } from "./service.ts";

/** Milliseconds between two looks: members change seldom, and the others serve meanwhile. */
const LOOK_MS = 30_000;

/** Follows the members of a network of one's own as they come, go and move. */
export class MemberWatch
  extends Component<
    Pick<Shared, "client" | "log" | "polling" | "storages"> & Pick<WorkerOptions, "members" | "onMembers">
  >
  implements Service
{
  #members = this.parts.members;
  #lookedAt = Number.NEGATIVE_INFINITY;

  round(): void {
    if (steadyNow() < this.#lookedAt + this.parts.polling.every(LOOK_MS)) return;
    this.#lookedAt = Number.POSITIVE_INFINITY;
    void this.#look()
      .catch((error: unknown) =>
        this.parts.log.debug({ error: describeError(error) }, "the validator list could not be read"),
      )
      .finally(() => {
        this.#lookedAt = steadyNow();
      });
  }

  async #look(): Promise<void> {
    const { client, log, onMembers, storages } = this.parts;
    const members = this.#members && (await followMembers(client, this.#members));
    if (members === undefined) return;
    this.#members = members;
    const urls = members.map(({ url }) => url);
    storages.useSpares(servicesOf(usableWith(urls, members)).storage);
    log.info({ members: urls }, "the validators have changed");
    await onMembers?.(members);
  }
}
