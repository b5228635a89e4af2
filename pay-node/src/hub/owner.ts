import { chainError, type Hex } from "@conun/sdk";
import { max, sum } from "@conun/sdk/internal";
import type { HubStatus } from "@conun/sdk/internal/pay";
import { payError } from "@conun/sdk/pay";
import { requireWallet } from "./access.ts";
import { type Handlers, type HubParts, isWindingDown, tillOf } from "./parts.ts";
import { claimableOf, takingsOf } from "./plan.ts";
import { isPurseOpen, isTillOpen, restOf, roomOf, spareOf, totalOf } from "./rows.ts";
import { stateOf, stopTill } from "./tills.ts";

export async function statusOf(hub: HubParts): Promise<HubStatus> {
  const { journal, keeper, address, client } = hub;
  const [purses, tills] = [[...journal.purses.values()], [...journal.tills.values()]];
  const { head } = await hub.watcher.look();
  const used = [...purses.map(({ channel }) => channel.token), ...tills.map(({ line }) => line.token)];
  const tokens = [...new Set([...hub.settings.tokens.keys(), ...used])].map(async (token) => {
    const lines = tills.filter(({ line }) => line.token === token);
    return {
      address: token,
      held: await keeper.held(token).catch(() => 0n),
      unclaimed: sum(purses.filter(({ channel }) => channel.token === token).map(claimableOf)),
      uncollected: sum(lines.map(takingsOf)),
      bound: sum(lines.map((till) => max(0n, spareOf(till)))),
    };
  });
  return {
    tokens: await Promise.all(tokens),
    address,
    windingDown: isWindingDown(hub),
    payments: tills.reduce((count, till) => count + till.payments, 0),
    purses: purses.filter(isPurseOpen).length,
    block: head.number,
    settlesAt: keeper.settlesAt,
    coins: await client.provider.getBalance(address).catch((error: unknown) => {
      throw chainError(error, "Reading the hub's gas balance");
    }),
    problems: keeper.batches.problems(),
    tills: tills
      .filter((till) => isTillOpen(till) || till.seen?.covered !== till.seen?.paid)
      .map((till) => {
        const [{ id, line }, endsAt] = [till, till.seen?.endsAt ?? 0];
        return { id, line, total: totalOf(till), room: roomOf(till), stopped: !isTillOpen(till), endsAt };
      }),
  };
}

export async function settle(hub: HubParts): Promise<HubStatus> {
  await hub.keeper.run("all");
  return statusOf(hub);
}

export async function giveNotice(hub: HubParts, till: Hex): Promise<HubStatus> {
  stopTill(hub, tillOf(hub, till));
  return settle(hub);
}

export async function windDown(hub: HubParts): Promise<HubStatus> {
  const { journal } = hub;
  journal.putNote("windingDown", Math.floor(hub.settings.now() / 1000));
  for (const till of journal.tills.values()) stopTill(hub, till);
  for (const purse of journal.purses.values()) {
    purse.closed = true;
    journal.putPurse(purse);
  }
  return settle(hub);
}

export const ownerRoutes: Handlers<"/info" | "/account" | "/owner"> = {
  "/info": (hub) => ({
    version: 1,
    chainId: hub.venue.chainId,
    address: hub.address,
    publicKey: hub.key.publicKey,
    feeBps: hub.settings.feeBps,
    open: !isWindingDown(hub),
    tokens: [...hub.settings.tokens.values()].map(({ address, leastDeposit, leastPayment, cover }) => {
      return { address, leastDeposit, leastPayment, cover };
    }),
  }),

  async "/account"(hub, { account }, asker) {
    await requireWallet(hub, account, asker);
    const purses = [...hub.journal.purses.values()].filter(({ channel }) => channel.payer === account);
    const tills = [...hub.journal.tills.values()].filter(({ line }) => line.merchant === account);
    return {
      purses: purses.map((one) => ({ id: one.id, channel: one.channel, rest: restOf(one), closed: !isPurseOpen(one) })),
      tills: tills.map((one) => ({ id: one.id, line: one.line, ...stateOf(hub, one) })),
    };
  },

  async "/owner"(hub, { action, line }, asker) {
    await requireWallet(hub, hub.address, asker);
    if (action !== "notice") return { status: statusOf, settle, windDown }[action](hub);
    if (line === undefined) throw payError("PAY_REQUEST_INVALID", "A notice needs its line.");
    return giveNotice(hub, line);
  },
};
