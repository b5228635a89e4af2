import type { MarketEvent } from "@conun/sdk/internal";
import type { Follower } from "../chain/follower.ts";
import { Component } from "../component.ts";
import type { Service } from "./service.ts";

interface RoundsParts {
  readonly follower: Follower;
  /** In the order of their turns. */
  readonly services: readonly Service[];
}

/** One look at the world and what follows from it, again and again. */
export class Rounds extends Component<RoundsParts> implements Service {
  see(events: readonly MarketEvent[]): void {
    for (const service of this.parts.services) service.see?.(events);
  }

  takeUp(): void {
    for (const service of this.parts.services) service.takeUp?.();
  }

  async round(): Promise<void> {
    const { follower, services } = this.parts;
    for (const service of services) {
      // A fork may come while one has its turn: the market is empty then until it was read again.
      if (!follower.ready) return;
      await service.round?.();
    }
  }
}
