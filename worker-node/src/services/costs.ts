import { type Client, getGasTariff } from "@conun/sdk";
import type { GasTariff } from "@conun/sdk/internal";
import { steadyNow } from "@conun/sdk/internal";
import { hasMembers } from "@conun/sdk/protocol";
import type { Follower } from "../chain/follower.ts";
import { Component } from "../component.ts";
import { type CostBasis, countsCosts } from "../strategy/reckoning.ts";

/** Looks at the chain for which a price of gas is good enough to go on waiting by it. */
const WAITING_LOOKS = 30;

interface CostsParts {
  readonly client: Client;
  readonly follower: Pick<Follower, "state">;
  readonly basis: CostBasis;
}

/** Knows what the worker's costs are counted with, and what gas costs. Where that is not counted, nothing is asked. */
export class Costs extends Component<CostsParts> {
  #tariff: GasTariff | undefined;
  #read: { readonly at: number; readonly block: number; readonly done: Promise<void> } | undefined;

  get basis(): CostBasis {
    return this.parts.basis;
  }

  /** As it was read last; undefined before that, and where gas is not counted. */
  get tariff(): GasTariff | undefined {
    return this.#tariff;
  }

  /** Milliseconds after which whoever waits for cheaper gas may find another price. */
  get lookMs(): number {
    return WAITING_LOOKS * this.parts.client.pollingMs;
  }

  /** Has {@link tariff} be good enough for choosing among jobs. */
  look(): Promise<void> {
    return this.#readAfter(this.lookMs);
  }

  /** Has {@link tariff} be that of the newest block. On a validators' chain, gas is too cheap for that to be worth a request. */
  now(): Promise<void> {
    return hasMembers(this.parts.client.deployment) ? this.look() : this.#readAfter(0);
  }

  /** Whether something is sent at the price of now. A no is taken from an older price: waiting takes few requests. */
  async allow(isWorthIt: (tariff: GasTariff) => boolean): Promise<boolean> {
    const isAllowed = () => this.#tariff === undefined || isWorthIt(this.#tariff);
    await this.look();
    if (!isAllowed()) return false;
    await this.now();
    return isAllowed();
  }

  async #readAfter(ms: number): Promise<void> {
    const { basis, client, follower } = this.parts;
    if (!countsCosts(basis) || basis.coinsPerCon === undefined) return;
    const { block } = follower.state;
    const age = steadyNow() - (this.#read?.at ?? Number.NEGATIVE_INFINITY);
    // A worker with nothing in hand does not learn of each block.
    const isOld = age >= this.lookMs || (age >= ms && block !== this.#read?.block);
    if (isOld) {
      const done = getGasTariff(client, basis.coinsPerCon).then(
        (tariff) => {
          this.#tariff = tariff;
        },
        (error: unknown) => {
          this.#read = undefined;
          throw error;
        },
      );
      this.#read = { at: steadyNow(), block, done };
    }
    await this.#read?.done;
  }
}
