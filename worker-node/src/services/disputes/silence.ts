import { type AllotmentId, describeError, requirePledges } from "@conun/sdk";
import { Component } from "../../component.ts";
import type { Service, Shared } from "../service.ts";

/** Seconds until it is tried again. */
const AGAIN = 600;

/**
 * Sees to it that nobody earns by finding this worker away: for each allocation that a resolver judges it has the market
 * reward its silence only to those who knew a better result. That takes one transaction, ever.
 */
export class Silence
  extends Component<Pick<Shared, "account" | "client" | "clock" | "log" | "resolvers" | "signal" | "works">>
  implements Service
{
  /** Unix seconds before which an allocation is not looked at again. */
  readonly #notBefore = new Map<AllotmentId, number>();

  round(): void {
    const { account, clock, resolvers, works } = this.parts;
    if (!works || account.state.gas === 0n) return;
    for (const resolver of resolvers) {
      const allotmentId = account.state.allocations.get(resolver.toLowerCase())?.self.allotmentId;
      if (allotmentId === undefined || clock.mined() < (this.#notBefore.get(allotmentId) ?? 0)) continue;
      this.#notBefore.set(allotmentId, Number.POSITIVE_INFINITY);
      void this.#require(allotmentId);
    }
  }

  async #require(allotmentId: AllotmentId): Promise<void> {
    const { client, clock, log, signal } = this.parts;
    try {
      const receipt = await requirePledges(client, { allotmentId, signal });
      if (receipt === undefined) return;
      log.info(
        { allotmentId, tx: receipt.hash },
        "registered that a challenger must commit to the right result to earn a reward",
      );
    } catch (error) {
      if (signal.aborted) return;
      this.#notBefore.set(allotmentId, clock.mined() + AGAIN);
      log.warn(
        { allotmentId, error: describeError(error) },
        "challenger commitments could not be made mandatory; trying again",
      );
    }
  }
}
