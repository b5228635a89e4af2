import {
  burnQuarantined,
  ContractError,
  describeError,
  eventsOf,
  formatCon,
  fromUnits,
  type Hex,
  isContractError,
  sameAddress,
} from "@conun/sdk";
import type { RestingReward } from "@conun/sdk/internal";
import { sleep, steadyNow } from "@conun/sdk/internal";
import type { TransactionReceipt } from "ethers";
import { Component } from "../../component.ts";
import type { Service, Shared } from "../service.ts";

/** CON that are somebody's once a quarantine is over. */
interface Reward {
  /** The quarantine's number. */
  readonly id: string;
  /** Wei. */
  readonly amount: string;
  /** Unix seconds before which there is no use in asking for it. */
  readonly notBefore: number;
}

const KEY = "rewards";
/** Seconds until it is tried again where the chain did not say when. */
const AGAIN = 600;
/** Milliseconds in which every node has a mined transaction. */
const RECEIPT_MS = 120_000;

/** Has rewards for refuted results paid out when their quarantine is over: that takes a call, and anybody may make it. */
export class Rewards
  extends Component<Pick<Shared, "client" | "clock" | "log" | "notes" | "signal" | "wake">>
  implements Service
{
  #asking = false;

  /**
   * Takes in what a transaction assigned to an account: the reward for a refuted result, as things stand.
   *
   * @returns Wei of CON.
   */
  async book(transaction: Hex, beneficiary: string): Promise<bigint> {
    const events = eventsOf(this.parts.client, "registry", await this.#receiptOf(transaction));
    const assigned = events.flatMap((event) => {
      if (event.name !== "RewardAssigned" || !sameAddress(event.beneficiary, beneficiary)) return [];
      return [{ quarantineId: event.quarantineId, amount: fromUnits(event.units) }];
    });
    // A later one replaces an earlier one of its number.
    const found = [...new Map(assigned.map((one) => [one.quarantineId, one])).values()];
    this.add(found);
    return found.reduce((sum, { amount }) => sum + amount, 0n);
  }

  /** Has rewards paid out when they are due. */
  add(rewards: readonly Pick<RestingReward, "quarantineId" | "amount">[]): void {
    const known = this.#open;
    const found = rewards.map(({ quarantineId, amount }) => ({
      id: `${quarantineId}`,
      amount: `${amount}`,
      notBefore: 0,
    }));
    this.parts.notes.set(KEY, [...known, ...found.filter(({ id }) => known.every((one) => one.id !== id))]);
  }

  round(): void {
    const due = this.#open.find(({ notBefore }) => notBefore <= this.parts.clock.mined());
    if (due === undefined || this.#asking) return;
    this.#asking = true;
    void this.#ask(due).finally(() => {
      this.#asking = false;
      this.parts.wake();
    });
  }

  /** A node that lags has none yet. If a request fails, ethers' `waitForTransaction` causes an unhandled rejection. */
  async #receiptOf(transaction: Hex): Promise<TransactionReceipt> {
    const { client, signal } = this.parts;
    const deadline = steadyNow() + RECEIPT_MS;
    while (steadyNow() < deadline) {
      const receipt = await client.provider.getTransactionReceipt(transaction).catch(() => null);
      if (receipt !== null) return receipt;
      await sleep(client.pollingMs, signal);
    }
    throw new Error(`The receipt of transaction ${transaction} could not be read.`);
  }

  async #ask(reward: Reward): Promise<void> {
    const { client, clock, log, notes, signal } = this.parts;
    const others = () => this.#open.filter(({ id }) => id !== reward.id);
    try {
      const { receipt, events } = await burnQuarantined(client, { quarantineId: BigInt(reward.id), signal });
      notes.set(KEY, others());
      // Somebody else may have shown a better claim meanwhile.
      for (const event of events) {
        if (event.name !== "RewardPaid") continue;
        const amount = `${formatCon(fromUnits(event.units))} CON`;
        log.info({ amount, to: event.beneficiary, tx: receipt.hash }, "a reward was paid out");
      }
    } catch (error) {
      if (signal.aborted) return;
      // Somebody else had it paid out, or the slash was undone.
      if (isContractError(error, "QuarantineUnknown")) return notes.set(KEY, others());
      const releaseAt = error instanceof ContractError ? Number(error.values.releaseAt ?? 0) : 0;
      notes.set(KEY, [...others(), { ...reward, notBefore: releaseAt || clock.mined() + AGAIN }]);
      if (releaseAt === 0) log.warn({ error: describeError(error) }, "a reward was not paid out; trying again");
    }
  }

  get #open(): readonly Reward[] {
    return this.parts.notes.get<Reward[]>(KEY)?.value ?? [];
  }
}
