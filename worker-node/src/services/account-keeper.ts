import { LOCAL_CHAIN_ID, sameAddress } from "@conun/sdk";
import type { MarketEvent } from "@conun/sdk/internal";
import { steadyNow } from "@conun/sdk/internal";
import type { AccountState } from "../chain/account.ts";
import { Component } from "../component.ts";
import type { DisputeBudget } from "./disputes/dispute-budget.ts";
import type { Disputes } from "./disputes/disputes.ts";
import type { Service, Shared } from "./service.ts";

const ACCOUNT_MS = 10_000;
/** Milliseconds between two looks at the coins of who has too few, or plays. */
const SHORT_MS = 300_000;
const DECISIONS = new Set<MarketEvent["name"]>(["ResolverClosed", "ResolverVoided", "ClaimsStopped"]);

/** Reads the operator's account again when something happened to it, and from time to time. */
export class AccountKeeper
  extends Component<
    Pick<Shared, "account" | "client" | "polling" | "signal"> & {
      readonly budget: DisputeBudget;
      readonly disputes: Disputes;
    }
  >
  implements Service
{
  #readAt = 0;
  #gasAt = 0;
  #changed = true;

  see(events: readonly MarketEvent[]): void {
    const { state } = this.parts.account;
    this.#changed ||= state.owner === undefined || events.some((event) => concerns(event, state));
    if (events.some(({ name }) => DECISIONS.has(name))) this.takeUp();
  }

  /** Has all of it read with the next round: others changed it, or blocks were undone. */
  takeUp(): void {
    this.#readAt = 0;
  }

  async round(): Promise<void> {
    const { account, budget, client, disputes, polling, signal } = this.parts;
    const now = steadyNow();
    // Coins arrive without a log, and games spend them.
    const changes = disputes.running || disputes.shortage !== undefined;
    const every = changes ? Math.min(SHORT_MS, polling.every(ACCOUNT_MS)) : polling.every(ACCOUNT_MS);
    const due = now >= this.#readAt + every;
    if (!this.#changed && !due) {
      // On a development chain coins are set without any block.
      if (client.chainId !== LOCAL_CHAIN_ID || now < Math.max(this.#readAt, this.#gasAt) + ACCOUNT_MS) return;
      this.#gasAt = now;
      return account.updateGas(signal);
    }
    // Before the request: what happens during it has to be read again.
    this.#changed = false;
    if (due) this.#readAt = now;
    try {
      if (due) await Promise.all([account.refresh(signal), budget.refresh(signal)]);
      else await account.update(signal);
    } catch (error) {
      if (due) this.#readAt = 0;
      else this.#changed = true;
      throw error;
    }
  }
}

/** Whether an event changes what the operator has reserved, or its owner is credited. */
function concerns(event: MarketEvent, { allocations, owner }: AccountState): boolean {
  if (event.name === "ResultCommitted" || event.name === "ResultRevealed") return false;
  if ("allotmentId" in event && [...allocations.values()].some(({ self }) => event.allotmentId === self.allotmentId))
    return true;
  return "owner" in event && owner !== undefined && sameAddress(event.owner, owner);
}
