import { type Address, getDefender, getMarketCap, sameAddress } from "@conun/sdk";
import { Component } from "../../component.ts";
import type { Shared } from "../service.ts";

export interface Holder {
  readonly owner: Address;
  readonly operator: Address;
}

/** Knows whose results this worker answers for. */
export class Defence extends Component<Pick<Shared, "account" | "client" | "config" | "log" | "resolvers" | "signal">> {
  covers({ owner, operator }: Holder): boolean {
    const { account, config } = this.parts;
    return sameAddress(operator, account.operator) || config.defend.for.includes(owner.toLowerCase());
  }

  /** The owners that have named this key as their defender at one of these resolvers, and have stake or bonds there. */
  async stakedOwners(isAsked: (resolver: Address) => boolean): Promise<Address[]> {
    const { account, client, config, resolvers, signal } = this.parts;
    const staked = new Set<Address>();
    for (const owner of config.defend.for as readonly Address[]) {
      for (const resolver of resolvers.filter(isAsked)) {
        const [key, { allottedUnits }] = await Promise.all([
          getDefender(client, { owner, resolver, signal }),
          getMarketCap(client, { owner, market: resolver, signal }),
        ]);
        if (allottedUnits > 0n && sameAddress(key, account.operator)) staked.add(owner);
      }
    }
    return [...staked];
  }

  /** Owners that are to be defended have to say so themselves: warns where one has not. */
  async check(): Promise<void> {
    const { account, client, config, log, resolvers, signal } = this.parts;
    const { operator } = account;
    for (const owner of config.defend.for as readonly Address[]) {
      for (const resolver of resolvers) {
        const key = await getDefender(client, { owner, resolver, signal });
        if (sameAddress(key, operator)) continue;
        const todo = `the owner runs: conun-worker stake defender ${operator}`;
        log.warn({ owner, resolver, defender: key }, `this key may not defend an owner listed in defend.for; ${todo}`);
      }
    }
  }
}
