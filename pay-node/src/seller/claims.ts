import { batchSettlementAbi, X402_ADDRESSES } from "@conun/contracts";
import { EventReader, type Hex } from "@conun/sdk";
import type { LogPlace } from "@conun/sdk/internal";
import { DAY_MS, min } from "@conun/sdk/internal";
import { PayContract } from "@conun/sdk/pay";
import type { Channel } from "@x402/evm/batch-settlement/server";
import type { Desk } from "./desk.ts";
import { inToken } from "./tokens.ts";

/** Channels in one reading, and in one transaction. */
const AT_ONCE = 100;
/** A channel is claimed when it owes so many times what that costs; less waits for its payer's withdrawal or refund. */
const CLAIM_TIMES_GAS = 20n;

/** A channel that is used up and fully claimed is forgotten so long after its last request. The chain has its total. */
const IDLE_MS = 30 * DAY_MS;

const claimable = ({ chargedCumulativeAmount, balance }: Channel): bigint =>
  min(BigInt(chargedCumulativeAmount), BigInt(balance));
/** What a channel owes and holds, and is not claimed yet. */
const unclaimed = (channel: Channel): bigint => claimable(channel) - BigInt(channel.totalClaimed);

/** Brings what channels owe into the seller's account. One of its functions runs at a time. */
export class Claims {
  readonly #desk: Desk;
  readonly #contract: PayContract;
  readonly #withdrawals: EventReader<{ readonly channelId: Hex; readonly log: LogPlace }>;

  /** @param fromBlock From which on withdrawals are watched for; {@link all} finds earlier ones. */
  constructor(desk: Desk, fromBlock: number) {
    this.#desk = desk;
    this.#contract = new PayContract(desk.client, X402_ADDRESSES.channels, batchSettlementAbi);
    const topic = this.#contract.codec.getEvent("WithdrawInitiated")?.topicHash as Hex;
    this.#withdrawals = new EventReader(
      desk.client,
      {
        queries: [{ addresses: [X402_ADDRESSES.channels], topics: [[topic]] }],
        decode: ({ topics, index, address, blockNumber, blockHash, transactionHash }) => ({
          channelId: topics[1] as Hex,
          log: { address, blockNumber, blockHash, transactionHash, logIndex: index } as LogPlace,
        }),
      },
      { fromBlock },
    );
  }

  /** Claims of the channels whose payers have begun to withdraw. */
  async urgent(signal: AbortSignal): Promise<void> {
    const { channels } = this.#desk;
    for await (const { events } of this.#withdrawals.read(signal)) {
      const ours = await Promise.all(events.map(({ channelId }) => channels.get(channelId)));
      await this.#claim(ours.filter((one) => one !== undefined));
    }
    await this.#claim(channels.endangered());
  }

  /** Claims all that is worth its gas, and has what refunds have claimed paid out. */
  async all(): Promise<void> {
    await this.#claim(await this.#desk.channels.list());
    for (const token of this.#desk.tokens) {
      const args = [this.#desk.address, token.address];
      const [claimed, settled] = await this.#contract.read("receivers", args);
      if (claimed - settled >= this.#worthClaiming(token.address)) await this.#contract.write("settle", args);
    }
  }

  #worthClaiming(at: string): bigint {
    const token = this.#desk.tokens.find(({ address }) => address === at);
    // One that the seller has ceased to take has no rate any more.
    return token === undefined ? 1n : inToken(CLAIM_TIMES_GAS * this.#desk.offers.gas.claim, token) || 1n;
  }

  async #claim(channels: readonly Channel[]): Promise<void> {
    const contract = this.#contract;
    for (let from = 0; from < channels.length; from += AT_ONCE) {
      const due = (await this.#readAnew(channels.slice(from, from + AT_ONCE))).filter(
        (one) => unclaimed(one) >= (one.withdrawRequestedAt > 0 ? 1n : this.#worthClaiming(one.channelConfig.token)),
      );
      if (due.length === 0) continue;
      const rows = due.map((one) => ({
        voucher: { channel: one.channelConfig, maxClaimableAmount: one.signedMaxClaimable },
        signature: one.signature,
        totalClaimed: claimable(one),
      }));
      const tokens = new Set(due.map(({ channelConfig }) => channelConfig.token));
      const payOut = [...tokens].map((token) => contract.encode("settle", [this.#desk.address, token]));
      await contract.write("multicall", [[contract.encode("claim", [rows]), ...payOut]]);
      await this.#readAnew(due);
    }
  }

  /** The channels with what the chain says of them, which is written down too. */
  async #readAnew(channels: readonly Channel[]): Promise<Channel[]> {
    const contract = this.#contract;
    const views = ["channels", "pendingWithdrawals"] as const;
    const calls = channels.flatMap(({ channelId }) => views.map((view) => contract.encode(view, [channelId])));
    const [answers] = await contract.read("multicall", [calls]);
    const read: Channel[] = [];
    for (const [i, { channelId, balance: known }] of channels.entries()) {
      const [balance, claimed] = contract.codec.decodeFunctionResult(views[0], answers[2 * i]).map(String);
      const [, since] = contract.codec.decodeFunctionResult(views[1], answers[2 * i + 1]);
      const found = { balance: String(balance), totalClaimed: String(claimed), withdrawRequestedAt: Number(since) };
      const isIdle = !(await this.#desk.channels.locks.isHeld(channelId));
      const { channel } = await this.#desk.channels.updateChannel(channelId, (now) => {
        // A deposit or a refund has come meanwhile, and knows better.
        if (now === undefined || now.balance !== known) return now;
        const isVoid = balance === "0" && now.chargedCumulativeAmount === "0" && isIdle;
        if (isVoid) return undefined;
        const isSame = Object.entries(found).every(([name, value]) => now[name as keyof Channel] === value);
        const isUsedUp = balance === claimed && claimed === now.chargedCumulativeAmount && isIdle;
        // Only at a later look than the one that saw the claim, which a reorganisation may still undo.
        if (isSame && isUsedUp && now.lastRequestTimestamp < Date.now() - IDLE_MS) return undefined;
        // With that time x402 asks the chain itself before it takes the next voucher.
        return isSame ? now : { ...now, ...found, ...(balance !== known && { onchainSyncedAt: 0 }) };
      });
      if (channel !== undefined) read.push(channel);
    }
    return read;
  }
}
