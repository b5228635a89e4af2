import type { MarketEvent } from "@conun/sdk/internal";
import type { Follower } from "../chain/follower.ts";
import { Component } from "../component.ts";
import type { Service } from "./service.ts";

interface RoundsParts {
  readonly follower: Follower;
  /** In the order of their turns. */
  readonly services: readonly Service[];
  /** Those of them that also run before the worker follows the market. */
  readonly independent: readonly Service[];
}

/** One look at the world and what follows from it, again and again. */
export class Rounds extends Component<RoundsParts> implements Service {
  /** Set once the worker has read the market, and has taken up its obligations there. */
  isOnMarket = false;

  see(events: readonly MarketEvent[]): void {
    for (const service of this.parts.services) service.see?.(events);
  }

  takeUp(): void {
    for (const service of this.parts.services) service.takeUp?.();
  }

  async round(): Promise<void> {
    const { follower, independent, services } = this.parts;
    const { isOnMarket } = this;
    for (const service of isOnMarket ? services : independent) {
      // A fork may come while one has its turn: the market is empty then until it was read again.
      if (isOnMarket && !follower.ready) return;
      await service.round?.();
    }
  }
}
