import type { Address } from "@conun/sdk";
import { DAY_MS, steadyNow } from "@conun/sdk/internal";
import { Component } from "../../component.ts";
import type { NodeAccounts } from "./accounts.ts";
import type { PublicNode } from "./node.ts";
import type { NodeSlots } from "./node-slots.ts";
import type { NodeShare } from "./pay/store.ts";
import type { FleetOutlook } from "./protocol.ts";

interface OutlookParts {
  readonly accounts: Pick<NodeAccounts, "now" | "standing" | "store">;
  readonly slots: Pick<NodeSlots, "all" | "running" | "taken">;
  readonly sharePercent: number;
}

/** Sums in which the past fades. */
interface Use {
  offeredHours: number;
  busyHours: number;
  /** Wei, before the coordinator's share. */
  pay: number;
}

const HOUR_MS = 3_600_000;
const SAMPLE_MS = 5_000;
/** Thread-hours from which a group's figures are given. */
const LEAST_HOURS = 0.02;
/** New nodes whose wait for a first task is remembered. */
const KEPT_WAITS = 32;

/** How much work and pay the fleet's nodes have had in about the last hour, for those that think of joining. */
export class Outlook extends Component<OutlookParts> {
  readonly #use: Record<"firstDay" | "later", Use> = {
    firstDay: { offeredHours: 0, busyHours: 0, pay: 0 },
    later: { offeredHours: 0, busyHours: 0, pay: 0 },
  };
  /** For how long new nodes have waited while others had tasks. Undefined once they have had one. */
  readonly #waitedMs = new WeakMap<PublicNode, number | undefined>();
  readonly #waitsMs: number[] = [];
  #ongoingWaitsMs: number[] = [];
  #sampledAt = steadyNow();

  get figures(): FleetOutlook {
    const waits = [...this.#waitsMs, ...this.#ongoingWaitsMs].sort((a, b) => a - b);
    const median = waits[Math.floor(waits.length / 2)];
    return {
      waitSeconds: median === undefined ? undefined : Math.round(median / 1000),
      firstDay: this.#figuresOf(this.#use.firstDay),
      later: this.#figuresOf(this.#use.later),
    };
  }

  earned(shares: readonly NodeShare[]): void {
    for (const { node, pay } of shares) this.#useOf(node).pay += Number(pay);
  }

  sample(): void {
    const { slots } = this.parts;
    const now = steadyNow();
    if (now < this.#sampledAt + SAMPLE_MS) return;
    const hours = (now - this.#sampledAt) / HOUR_MS;
    this.#sampledAt = now;
    for (const use of Object.values(this.#use)) {
      for (const key of ["offeredHours", "busyHours", "pay"] as const) use[key] *= Math.exp(-hours);
    }
    this.#ongoingWaitsMs = [];
    for (const node of slots.all) {
      if (node.cores === 0) continue;
      const use = this.#useOf(node.address);
      use.offeredHours += hours * node.cores;
      use.busyHours += hours * Math.min(node.cores, slots.taken(node));
      this.#noteWait(node, slots.running > 0 ? hours * HOUR_MS : 0);
    }
    this.#waitsMs.splice(0, this.#waitsMs.length - KEPT_WAITS);
  }

  #noteWait(node: PublicNode, moreMs: number): void {
    const { accounts, slots } = this.parts;
    const isNew = accounts.standing(node.address).checksPassed === 0;
    if (!this.#waitedMs.has(node)) this.#waitedMs.set(node, isNew ? 0 : undefined);
    const waited = this.#waitedMs.get(node);
    if (waited === undefined) return;
    const isWaiting = isNew && slots.taken(node) === 0;
    (isWaiting ? this.#ongoingWaitsMs : this.#waitsMs).push(waited);
    this.#waitedMs.set(node, isWaiting ? waited + moreMs : undefined);
  }

  #useOf(node: Address): Use {
    const { now, store } = this.parts.accounts;
    const since = store.accounts.get(node)?.earnsSince;
    return this.#use[since === undefined || now() < since + DAY_MS ? "firstDay" : "later"];
  }

  #figuresOf({ busyHours, offeredHours, pay }: Use): FleetOutlook["later"] {
    if (offeredHours < LEAST_HOURS) return undefined;
    const hourlyPay = (pay * (1 - this.parts.sharePercent / 100)) / offeredHours;
    return { busyPercent: Math.round((100 * busyHours) / offeredHours), hourlyPay: `${BigInt(Math.round(hourlyPay))}` };
  }
}
