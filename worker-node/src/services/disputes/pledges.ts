import {
  type AssignmentRef,
  claimRefutation,
  describeError,
  getRestingRewards,
  type Hex,
  type JobId,
  pledgeRoot,
} from "@conun/sdk";
import type { MarketEvent } from "@conun/sdk/internal";
import { Component } from "../../component.ts";
import type { Service, Shared } from "../service.ts";
import type { Rewards } from "./rewards.ts";

/** A result that may bring something once its batch is settled: one that was pledged against, or a refuted one of ours. */
interface Awaited {
  readonly job: JobId;
  readonly batch: string;
  readonly slot: number;
  readonly turn: number;
  /** A block before its refutation. */
  readonly fromBlock: number | undefined;
  /** Unix seconds before which there is no use in looking at it. */
  readonly notBefore: number;
}

const KEY = "pledges";
/** Seconds between two looks at a result about which nothing is heard. */
const AGAIN = 600;

const isSame = (a: Awaited, b: Awaited): boolean =>
  a.job === b.job && a.batch === b.batch && a.slot === b.slot && a.turn === b.turn;

/**
 * Pledges the right root against wrong results, and shows what the worker knew when their batches are settled. Only which
 * results these are is kept: all else follows from the chain.
 */
export class Pledges
  extends Component<
    Pick<Shared, "account" | "client" | "clock" | "ledger" | "log" | "market" | "notes" | "signal" | "wake"> & {
      readonly rewards: Rewards;
    }
  >
  implements Service
{
  /** The result that is looked at, and whether its batch was settled meanwhile. */
  #looking: { readonly at: Awaited; isStale: boolean } | undefined;

  /** Never fails: a lie is challenged without a pledge too. */
  async pledge(ref: AssignmentRef, root: Hex): Promise<void> {
    const { client, ledger, log, signal } = this.parts;
    const facts = { job: ref.jobId, batch: `${ref.batch}`, slot: ref.slot };
    this.expect(ref);
    try {
      const receipt = await pledgeRoot(client, { ...ref, root, signal });
      if (receipt === undefined) return;
      ledger.spent(receipt.hash, "pledge", receipt.cost);
      log.info({ ...facts, tx: receipt.hash }, "sent a challenger commitment to the correct result");
    } catch (error) {
      if (!signal.aborted)
        log.warn({ ...facts, error: describeError(error) }, "the challenger commitment was not sent");
    }
  }

  /** Has a result looked at until its batch has told what it brings. */
  expect({ jobId: job, batch, slot, turn }: AssignmentRef): void {
    const { market, notes } = this.parts;
    const one = { job, batch: `${batch}`, slot, turn, fromBlock: market.job(job)?.postedBlock, notBefore: 0 };
    notes.set(KEY, [...this.#others(one), one]);
  }

  see(events: readonly MarketEvent[]): void {
    for (const event of events) {
      if (event.name !== "BatchSettled") continue;
      const isMeant = ({ job, batch }: Awaited): boolean => job === event.jobId && batch === `${event.batch}`;
      if (this.#looking !== undefined && isMeant(this.#looking.at)) this.#looking.isStale = true;
      const all = this.#awaited;
      if (!all.some(isMeant)) continue;
      this.parts.notes.set(
        KEY,
        all.map((one) => (isMeant(one) ? { ...one, notBefore: 0 } : one)),
      );
    }
  }

  round(): void {
    const { clock, log, notes, signal, wake } = this.parts;
    const due = this.#awaited.find(({ notBefore }) => notBefore <= clock.mined());
    if (due === undefined || this.#looking !== undefined) return;
    const looking = { at: due, isStale: false };
    this.#looking = looking;
    void this.#look(due)
      .catch((error) => {
        if (!signal.aborted) log.warn({ error: describeError(error) }, "a reward was not claimed; trying again");
        return clock.mined() + AGAIN;
      })
      .then((notBefore) => {
        if (signal.aborted) return;
        const again = notBefore === undefined ? [] : [{ ...due, notBefore: looking.isStale ? 0 : notBefore }];
        notes.set(KEY, [...this.#others(due), ...again]);
        this.#looking = undefined;
        wake();
      });
  }

  /** @returns When to look again; undefined: never. */
  async #look({ job, batch, slot, turn, fromBlock }: Awaited): Promise<number | undefined> {
    const { account, client, clock, ledger, log, rewards, signal } = this.parts;
    const ref = { jobId: job, batch: BigInt(batch), slot, turn };
    const { kind, releaseAt, receipt } = await claimRefutation(client, { ...ref, signal });
    if (kind === "waiting") return clock.mined() + AGAIN;
    if (receipt !== undefined) {
      ledger.spent(receipt.hash, kind === "pledged" ? "openPledge" : "vindicate", receipt.cost);
      if (kind === "pledged") ledger.pledged(ref, await rewards.book(receipt.hash, account.operator));
      const what =
        kind === "pledged"
          ? "revealed a challenger commitment"
          : "an overturned result of ours was correct: its price is paid";
      log.info({ job, batch, slot, tx: receipt.hash }, what);
    }
    // Until then others may open pledges, and change under which number our part rests.
    if (releaseAt > clock.mined()) return releaseAt;
    const accounts = [account.operator, account.state.owner].filter((one) => one !== undefined);
    rewards.add(await getRestingRewards(client, { accounts, fromBlock, signal }));
    return undefined;
  }

  #others(one: Awaited): readonly Awaited[] {
    return this.#awaited.filter((other) => !isSame(one, other));
  }

  /** Whether a pledge still has to be opened. */
  get isWaiting(): boolean {
    return this.#awaited.length > 0;
  }

  get #awaited(): readonly Awaited[] {
    return this.parts.notes.get<Awaited[]>(KEY)?.value ?? [];
  }
}
