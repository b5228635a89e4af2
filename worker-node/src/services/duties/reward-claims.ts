import { setTimeout as sleep } from "node:timers/promises";
import { type Address, claimReward, describeError, formatCon, getClaimable, monthOf, unlessDone } from "@conun/sdk";
import { encodeCall } from "@conun/sdk/internal/pools";
import { Component } from "../../component.ts";
import { valueIn } from "../../strategy/funds.ts";
import type { Service, Shared } from "../service.ts";

/** Seconds between two looks at months that were not worth a transaction. */
const AGAIN = 86_400;
/** Months that can still be claimed. */
const CLAIMABLE = 2n;
/** Looks at the chain in which a moment is drawn: a month ends for all workers of an owner at once. */
const LOT_LOOKS = 50;

/** Claims the owner's rewards of past months when they are worth a transaction. The owner gets them, whoever sends it. */
export class RewardClaims
  extends Component<Pick<Shared, "account" | "client" | "clock" | "config" | "log" | "signal">>
  implements Service
{
  #month = 0n;
  #next = 0;

  round(): void {
    const { account, client, clock, log, signal } = this.parts;
    const now = clock.mined();
    const { owner } = account.state;
    if (client.deployment.rewards === undefined || owner === undefined) return;
    if (monthOf(now) === this.#month && now < this.#next) return;
    this.#month = monthOf(now);
    this.#next = now + AGAIN;
    void this.#claim(owner, this.#month).catch((error) => {
      if (!signal.aborted) log.warn({ error: describeError(error) }, "rewards were not claimed");
    });
  }

  async #claim(owner: Address, current: bigint): Promise<void> {
    const { client, log, signal } = this.parts;
    await sleep(Math.random() * LOT_LOOKS * client.pollingMs, undefined, { signal });
    for (let month = current - CLAIMABLE; month < current; month++) {
      const claimable = async (): Promise<bigint> => {
        const { work, base } = await getClaimable(client, { owner, month, signal });
        return work + base;
      };
      const amount = await claimable();
      if (amount === 0n || !(await this.#isWorthIt({ owner, month }, amount, month === current - CLAIMABLE))) continue;
      await unlessDone(client, signal, {
        send: async () => {
          const sent = await claimReward(client, { owner, month, signal });
          log.info(
            { owner, amount: formatCon(amount), tx: sent.receipt.hash },
            "claimed a month's reward for the owner",
          );
          return sent;
        },
        isDone: async () => (await claimable()) === 0n,
      });
    }
  }

  /** In its last month a reward is claimed for less, if what a CON is worth in gas is known: then it lapses. */
  async #isWorthIt(claim: { owner: Address; month: bigint }, amount: bigint, isLast: boolean): Promise<boolean> {
    const { client, config } = this.parts;
    if (amount >= config.pay.withdraw_above) return true;
    const worth = config.watch.coins_per_con;
    if (!isLast || worth === undefined) return false;
    const call = { to: client.deployment.rewards ?? null, data: encodeCall("rewards", "claim", claim) };
    const [gas, { gasPrice, maxFeePerGas }] = await Promise.all([
      client.provider.estimateGas(call),
      client.provider.getFeeData(),
    ]);
    return valueIn(worth)(amount) > gas * (gasPrice ?? maxFeePerGas ?? 0n);
  }
}
