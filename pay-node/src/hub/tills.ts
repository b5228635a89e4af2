import { once } from "node:events";
import { max, min, sum } from "@conun/sdk/internal";
import {
  type AnswerOf,
  closeMessage,
  decodeGuarantee,
  decodeOrder,
  encodeTakings,
  heightsOf,
  isKeyOf,
  isSignedBy,
  lineMessage,
  linesContract,
  PAGE,
  readLines,
  WAIT_SECONDS,
} from "@conun/sdk/internal/pay";
import type { Line } from "@conun/sdk/pay";
import { payError } from "@conun/sdk/pay";
import { hasSigned, isDevice, requireOwner } from "./access.ts";
import { type Handlers, type HubParts, limitsOf, requireOpen, tillOf } from "./parts.ts";
import { boundBy, claimableOf, coversFor } from "./plan.ts";
import { hasEnded, isTillOpen, roomOf, spareOf, type TillRow, totalOf } from "./rows.ts";
import { DAY_SECONDS } from "./settings.ts";

/** Requests of one till that wait for a payment at the same time. */
const MOST_WAITING = 32;

export function stateOf({ venue }: HubParts, till: TillRow): AnswerOf<"/till/stop"> {
  const takings = till.best && encodeTakings({ ...till.line, chainId: venue.chainId, ...till.best });
  return { total: totalOf(till), room: roomOf(till), takings, stopped: !isTillOpen(till) };
}

export function stopTill({ journal }: HubParts, till: TillRow): void {
  till.stopped = true;
  journal.putTill(till);
}

/** Throws unless the owner's limits, and so much free money, allow one more. */
function admit(hub: HubParts, line: Line, free: bigint): void {
  const { journal, settings } = hub;
  requireOpen(hub);
  const limits = limitsOf(hub, line.token);
  const all = [...journal.tills.values()];
  if (all.filter(({ openedAt }) => openedAt > settings.now() - DAY_SECONDS * 1000).length >= settings.tillsPerDay) {
    throw payError("PAY_HUB_REFUSED", `It opens ${settings.tillsPerDay} POS terminals in a day, and has done so.`);
  }
  const tills = all.filter((till) => till.line.token === line.token);
  const due = sum([...journal.purses.values()].filter(({ channel }) => channel.token === line.token).map(claimableOf));
  const promised =
    sum(coversFor(tills, limits).values()) + limits.cover * BigInt(tills.filter(({ seen }) => !seen).length);
  if (boundBy(tills, limits) + limits.cover > limits.totalCover || free + due < promised + limits.cover) {
    throw payError("PAY_HUB_REFUSED", "It has no collateral left for another POS terminal.");
  }
}

/** The largest sale that a terminal can get collateral for, within the operator's limits for one and for all. */
function saleLimit(hub: HubParts, till: TillRow): bigint {
  const limits = limitsOf(hub, till.line.token);
  const own = hub.settings.merchants.has(till.line.merchant) ? limits.mostCover : limits.cover;
  const others = [...hub.journal.tills.values()].filter(
    ({ id, line }) => id !== till.id && line.token === till.line.token,
  );
  return max(spareOf(till), min(own, max(limits.cover, limits.totalCover - boundBy(others, limits))));
}

/** Has the next round add cover for one order, as far as the till may have it for the asking. */
export function askRoom(hub: HubParts, till: TillRow, need: bigint): void {
  const { merchant } = till.line;
  if (
    need > max(spareOf(till), till.need ?? 0n) &&
    need <= saleLimit(hub, till) &&
    hub.allowances.merchants.allows(merchant)
  ) {
    hub.allowances.merchants.use(merchant);
    till.need = need;
  }
}

export const tillRoutes: Handlers<"/till/open" | "/till/sync" | "/till/refund" | "/till/stop" | "/till/close"> = {
  async "/till/open"(hub, { line, publicKey, approval }) {
    const { journal, settings, client, signal } = hub;
    const message = lineMessage(hub.venue, line);
    const id = message.digest;
    if (!journal.tills.has(id)) {
      if (line.hub !== hub.address || line.feeBps !== settings.feeBps || !isKeyOf(publicKey, line.till)) {
        throw payError(
          "PAY_HUB_REFUSED",
          `A line must name this hub, its fee of ${settings.feeBps}, and the POS terminal's key.`,
        );
      }
      if (!settings.open && !settings.merchants.has(line.merchant)) {
        const message = `This merchant is not on its owner's list. The owner adds it with --merchant ${line.merchant}.`;
        throw payError("PAY_HUB_REFUSED", message);
      }
      limitsOf(hub, line.token);
      if (!(await hasSigned(hub, line.merchant, message, approval))) {
        throw payError("PAY_DENIED", "The merchant has not approved this POS terminal.");
      }
      const [seen] = await readLines(client, [id], await heightsOf(client, 0, signal), signal);
      const free = await hub.keeper.free(line.token);
      if (!journal.tills.has(id)) {
        // Its totals would begin anew, below those that were signed.
        if (seen?.covered !== 0n || seen.endsAt !== 0) throw payError("PAY_CLOSED", "It has lost this line's books.");
        admit(hub, line, free);
        const empty = { payments: 0, best: undefined, stopped: false, consent: undefined };
        journal.putTill({ id, line, publicKey, openedAt: Math.floor(settings.now()), ...empty });
      }
    }
    const till = tillOf(hub, id);
    await hub.watcher.look([till]);
    await hub.keeper.run();
    if (till.seen?.covered === 0n)
      throw payError("PAY_HUB_BUSY", "It has registered the POS terminal, but cannot provide collateral yet.");
    return {};
  },

  async "/till/sync"(hub, { line: id, after, wait, need }, asker) {
    const till = tillOf(hub, id);
    await requireOwner(hub, till, asker);
    // The till has heard of more than the journal holds: that is an old copy, and the till would refuse its totals.
    if (after > till.payments && isDevice(asker)) stopTill(hub, till);
    if (need !== undefined && isTillOpen(till)) {
      askRoom(hub, till, need);
      await hub.keeper.run();
    }
    if (wait && till.payments <= after) {
      if (hub.paid.listenerCount(id) >= MOST_WAITING)
        throw payError("PAY_HUB_BUSY", "Too many requests are waiting for this POS terminal.");
      const signal = AbortSignal.any([hub.signal, asker.gone()]);
      const timer = setTimeout(() => hub.paid.emit(id), WAIT_SECONDS * 1000);
      await once(hub.paid, id, { signal }).catch(() => undefined);
      clearTimeout(timer);
    }
    const limit = need === undefined || !isTillOpen(till) ? undefined : saleLimit(hub, till);
    return { ...stateOf(hub, till), limit, payments: hub.journal.paymentsOf(id, after, PAGE) };
  },

  async "/till/refund"(hub, { line: id, payment, refund, signature, permit }, asker) {
    const till = tillOf(hub, id);
    await requireOwner(hub, till, asker);
    const paid = hub.journal.payment(payment);
    const isBack = paid?.till === id && decodeGuarantee(paid.guarantee).payer === refund.to;
    if (!isBack || refund.amount > decodeOrder(paid.order).amount) {
      throw payError(
        "PAY_HUB_REFUSED",
        `It sends refunds of this POS terminal's payments of the last ${hub.settings.keepDays} days, to their payers.`,
      );
    }
    const { line, best } = till;
    await hub.journal.durable();
    await hub.relay.send({
      contract: linesContract(hub.client),
      ...(permit === undefined
        ? { name: "refund", args: [line, best, refund, signature] }
        : { name: "refundFromMerchant", args: [line, refund, signature, permit] }),
      account: line.merchant,
      allowance: hub.allowances.merchants,
    });
    return {};
  },

  async "/till/stop"(hub, { line: id }, asker) {
    const till = tillOf(hub, id);
    await requireOwner(hub, till, asker);
    stopTill(hub, till);
    return stateOf(hub, till);
  },

  async "/till/close"(hub, { line: id, total, consent }, asker) {
    const till = tillOf(hub, id);
    await requireOwner(hub, till, asker);
    if (!till.stopped || total !== totalOf(till)) {
      throw payError(
        "PAY_HUB_REFUSED",
        `A POS terminal is stopped first, and closed at its total of ${totalOf(till)}.`,
      );
    }
    const message = closeMessage(hub.venue, id, total);
    if (
      !isSignedBy(till.line.till, message, consent) &&
      !(await hasSigned(hub, till.line.merchant, message, consent))
    ) {
      throw payError("PAY_DENIED", "Neither the POS terminal nor its merchant has signed this.");
    }
    till.consent = consent;
    hub.journal.putTill(till);
    await hub.keeper.run();
    if (!hasEnded(till))
      throw payError("PAY_HUB_BUSY", "The POS terminal is stopped. Its line is closed as soon as the hub can.");
    return {};
  },
};
