import { X402_ADDRESSES } from "@conun/contracts";
import { channelId, channelsContract, isKeyOf, WITHDRAW_DELAY } from "@conun/sdk/internal/pay";
import { payError } from "@conun/sdk/pay";
import { isDevice, requireOwner } from "./access.ts";
import { type Handlers, isWindingDown, limitsOf, purseOf, requireOpen } from "./parts.ts";
import { noteSync } from "./retention.ts";
import { fundsOf, isPurseOpen, restOf } from "./rows.ts";

const COLLECTORS = { eip3009: X402_ADDRESSES.channelCollector3009, permit2: X402_ADDRESSES.channelCollectorPermit2 };

/** A cancellation must be kept while its channel is open. A channel with more is closed, which refunds its balance. */
const MAX_CANCELLATIONS = 10_000;

export const purseRoutes: Handlers<"/purse/deposit" | "/purse/sync" | "/purse/close"> = {
  async "/purse/deposit"(hub, { channel, publicKey, amount, by, data }) {
    const { journal, address } = hub;
    requireOpen(hub);
    const isHubs = channel.receiver === address && channel.receiverAuthorizer === address;
    if (!isHubs || channel.withdrawDelay !== WITHDRAW_DELAY || !isKeyOf(publicKey, channel.payerAuthorizer)) {
      throw payError(
        "PAY_HUB_REFUSED",
        "A payment channel must be to this hub, with a delay of 30 days and its own key.",
      );
    }
    const { leastDeposit } = limitsOf(hub, channel.token);
    if (amount < leastDeposit) {
      throw payError(
        "PAY_HUB_REFUSED",
        `It sends no deposit of less than ${leastDeposit} of the token's smallest units.`,
      );
    }
    const id = channelId(hub.venue.chainId, channel);
    if (journal.purses.get(id)?.closed) throw payError("PAY_CLOSED", "The payment channel is closed.");
    await hub.relay.send({
      contract: channelsContract(hub.client),
      name: "deposit",
      args: [channel, amount, COLLECTORS[by], data],
      account: channel.payer,
      allowance: hub.allowances.payers,
      // The payer's signature is right, and no money comes into a channel that the hub would not know after a kill.
      before: () => {
        const empty = { charged: 0n, ceiling: 0n, signature: "0x", closed: isWindingDown(hub) } as const;
        if (!journal.purses.has(id)) journal.putPurse({ id, channel, publicKey, ...empty });
        return journal.durable();
      },
    });
    await hub.watcher.look([purseOf(hub, id)]);
    return {};
  },

  async "/purse/sync"(hub, { channel: id, ask, cancel }, asker) {
    const { journal, allowances } = hub;
    const purse = purseOf(hub, id);
    await requireOwner(hub, purse, asker);
    const found = [...new Set([...ask, ...cancel])].map((one) => journal.payment(one));
    const guarantees = Object.fromEntries(found.flatMap((one) => (one?.purse === id ? [[one.id, one.guarantee]] : [])));
    const lapsed = cancel.filter((one) => !purse.closed && !(one in guarantees) && !journal.isCancelled(id, one));
    if (lapsed.length > 0) {
      if (!allowances.cancellations.allows(purse.channel.payer)) {
        throw payError("PAY_HUB_BUSY", "It has cancelled as many payments as it does in a day.");
      }
      allowances.cancellations.use(purse.channel.payer, lapsed.length);
      for (const one of lapsed) journal.cancel(id, one);
      if (journal.cancellationsOf(id) > MAX_CANCELLATIONS) {
        purse.closed = true;
        journal.putPurse(purse);
      }
    }
    if (isDevice(asker)) noteSync(hub, id, { open: ask });
    return { funds: fundsOf(purse), charged: purse.charged, closed: !isPurseOpen(purse), guarantees };
  },

  async "/purse/close"(hub, { channel: id }, asker) {
    const purse = purseOf(hub, id);
    await requireOwner(hub, purse, asker);
    await hub.watcher.look([purse]);
    purse.closed = true;
    hub.journal.putPurse(purse);
    const returned = restOf(purse);
    await hub.keeper.run();
    if (restOf(purse) > 0n)
      throw payError("PAY_HUB_BUSY", "The payment channel is closed. The hub refunds its balance as soon as it can.");
    return { returned };
  },
};
