import { steadyNow } from "@conun/sdk/internal";
import { Component } from "../../component.ts";
import { doneLoad, isTimeToSettle } from "../../strategy/putting-off.ts";
import { countsCosts } from "../../strategy/reckoning.ts";
import { batchKey, type JobView } from "../../strategy/view.ts";
import type { Shared } from "../service.ts";
import type { BatchClocks } from "./batch-clocks.ts";
import type { OpenCommitment } from "./open-commitments.ts";

const keyOf = ({ job, batch }: OpenCommitment): string => batchKey(job.id, batch.batch);

/** Puts settlements off that only bring pay, until gas is cheaper or more batches of their job are due. */
export class SettleTiming extends Component<
  Pick<Shared, "account" | "clock" | "costs"> & { readonly clocks: BatchClocks }
> {
  /** By batch: when the price is looked at again, in steady time. */
  readonly #putOff = new Map<string, number>();

  /** Whether a batch was put off when it was looked at last. */
  isPutOff(key: string): boolean {
    return this.#putOff.has(key);
  }

  /** Whether all of them were put off a moment ago. */
  rests(items: readonly OpenCommitment[]): boolean {
    return items.every((item) => steadyNow() < (this.#putOff.get(keyOf(item)) ?? 0));
  }

  /**
   * Whether batches are settled now. Never put off is what ends a batch in another way than by its pay.
   *
   * @param due All of the job that are due: those for later transactions wait with them.
   */
  async isTime({ spec }: JobView, items: readonly OpenCommitment[], due: readonly OpenCommitment[]): Promise<boolean> {
    const { account, clock, clocks, costs } = this.parts;
    const isPlain = ({ batch, mine }: OpenCommitment) => batch.status === "revealed" && mine.status === "revealed";
    if (!countsCosts(costs.basis) || !items.every(isPlain) || account.isDisabled(spec)) return true;
    const deal = { spec, providerFee: (await account.terms(spec)).providerFee, claimsFirst: false };
    const loads = items.map(({ batch, mine }) => doneLoad(spec, batch, mine.totalSteps));
    const now = clock.now();
    const waited = now - Math.min(...items.map((item) => clocks.get(keyOf(item), item.batch)?.windowEnd ?? now));
    const isTime = await costs.allow((tariff) => isTimeToSettle(deal, loads, waited, tariff));
    for (const item of due) {
      if (isTime) this.forget(keyOf(item));
      else this.#putOff.set(keyOf(item), steadyNow() + costs.lookMs);
    }
    return isTime;
  }

  forget(key: string): void {
    this.#putOff.delete(key);
  }
}
