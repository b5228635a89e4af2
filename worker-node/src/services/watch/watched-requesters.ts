import type { Address } from "@conun/sdk";
import { Component } from "../../component.ts";
import type { JobView } from "../../strategy/view.ts";
import type { Service, Shared } from "../service.ts";

interface WatchedRequestersParts extends Pick<Shared, "config" | "log" | "market"> {
  /** Called for each job of an account that is watched from now on. */
  readonly onFound: (job: JobView) => void;
}

/** The accounts of `watch.requesters`, and those that these have named on chain to post the segments of their long runs. */
export class WatchedRequesters extends Component<WatchedRequestersParts> implements Service {
  /** In lower case. */
  #all: readonly string[] = this.parts.config.watch.requesters;

  get all(): readonly string[] {
    return this.#all;
  }

  includes(account: Address): boolean {
    return this.#all.includes(account.toLowerCase());
  }

  round(): void {
    const { config, log, market, onFound } = this.parts;
    for (const { spec, runOwner } of config.watch.enabled ? market.jobs : []) {
      const { requester } = spec;
      if (!runOwner || !config.watch.requesters.includes(runOwner) || this.includes(requester)) continue;
      this.#all = [...this.#all, requester.toLowerCase()];
      log.info({ account: requester }, "watching the account of a long run");
      for (const other of market.jobs) if (other.spec.requester === requester) onFound(other);
    }
  }
}
