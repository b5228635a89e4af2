/** What a wallet can do about its purses by the chain alone. */
import { X402_ADDRESSES } from "@conun/contracts";
import type { Client } from "../../client/client.ts";
import { logRanges } from "../../client/events/logs.ts";
import { signing, type WriteOptions } from "../../client/write.ts";
import { type Hex, sameAddress } from "../../protocol/primitives.ts";
import { type ChannelView, channelsContract, readChannel } from "../chain.ts";
import type { Abortable } from "../hub/client.ts";
import { walletOf } from "../hub/wallet.ts";
import { type Channel, channelId } from "../messages.ts";

/** A channel in which a wallet has money. */
export interface FoundPurse {
  readonly id: Hex;
  /** Its `receiver` is the hub. */
  readonly channel: Channel;
  /** What the receiver has not claimed; it may still claim payments of it. */
  readonly rest: bigint;
  /** Unix seconds from which on a withdrawal that was begun can be ended. */
  readonly readyAt: number | undefined;
}

/** Where a withdrawal stands. */
export interface Withdrawal {
  /** What went back to the wallet just now. */
  readonly returned: bigint;
  /** Unix seconds from which on to ask again; undefined when nothing is left. */
  readonly readyAt: number | undefined;
}

const readyAtOf = ({ withdrawingSince }: ChannelView, { withdrawDelay }: Channel): number | undefined =>
  withdrawingSince === 0 ? undefined : withdrawingSince + withdrawDelay;

/**
 * The channels in which the client's account has money, whatever their hub or seller. It reads the logs of everybody's
 * channels: a hub that answers is quicker, by `HubAccount`.
 */
export async function findPurses(
  client: Client,
  { fromBlock = client.deployment.block, signal }: Abortable & { readonly fromBlock?: number } = {},
): Promise<FoundPurse[]> {
  const { address } = signing(client);
  const { codec } = channelsContract(client);
  const topics = [[codec.getEvent("ChannelCreated")?.topicHash as Hex]];
  const own = new Map<Hex, Channel>();
  const queries = [{ addresses: [X402_ADDRESSES.channels], topics }];
  for await (const { logs } of logRanges(client, queries, { fromBlock, signal })) {
    for (const log of logs) {
      const config = codec.decodeEventLog("ChannelCreated", log.data, log.topics)[1].toObject();
      const channel: Channel = { ...config, withdrawDelay: Number(config.withdrawDelay) };
      if (sameAddress(channel.payer, address)) own.set(channelId(client.chainId, channel), channel);
    }
  }
  const found: FoundPurse[] = [];
  for (const [id, channel] of own) {
    const view = await readChannel(client, id, signal);
    const rest = view.balance - view.claimed;
    if (rest > 0n) found.push({ id, channel, rest, readyAt: readyAtOf(view, channel) });
  }
  return found;
}

/**
 * Takes a channel's rest back without its hub, by transactions of the wallet, which needs coins: the first call begins it,
 * one from `readyAt` on ends it, and those between do nothing.
 */
export async function withdrawPurse(wallet: Client, channel: Channel, options: WriteOptions = {}): Promise<Withdrawal> {
  const contract = channelsContract(walletOf(wallet, wallet.chainId, channel.payer));
  const look = () => readChannel(wallet, channelId(wallet.chainId, channel), options.signal);
  let view = await look();
  let returned = 0n;
  const readyAt = readyAtOf(view, channel);
  // The next block is not older than the clock, though the newest may be.
  if (readyAt !== undefined && readyAt <= Math.max(view.time, Date.now() / 1000)) {
    await contract.write("finalizeWithdraw", [channel], options);
    const before = view.balance;
    view = await look();
    returned = before - view.balance;
  }
  if (view.withdrawingSince === 0 && view.balance > view.claimed) {
    await contract.write("initiateWithdraw", [channel, view.balance - view.claimed], options);
    view = await look();
  }
  return { returned, readyAt: readyAtOf(view, channel) };
}
