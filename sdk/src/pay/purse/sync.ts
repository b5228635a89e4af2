import type { Client } from "../../client/client.ts";
import { hasCode } from "../../errors/has-code.ts";
import { min } from "../../protocol/amounts.ts";
import type { Hex } from "../../protocol/primitives.ts";
import { readChannel } from "../chain.ts";
import { payError } from "../errors.ts";
import type { Device } from "../hub/client.ts";
import { type Change, change, read } from "../store/records.ts";
import type { PayStore } from "../store/store.ts";
import {
  audited,
  endPayment,
  HEAD,
  isGuaranteeOf,
  type Payment,
  type PurseHead,
  paymentKey,
  paymentOf,
} from "./book.ts";

/** What the parts of a purse work with. */
export interface PurseParts {
  readonly store: PayStore;
  readonly device: Device;
  /** As it was when the purse was loaded: for what never changes. */
  readonly first: PurseHead;
  readonly now: () => number;
}

function stillThis({ first }: PurseParts, head: PurseHead | undefined): PurseHead {
  if (head?.id === first.id) return head;
  throw payError("PAY_CLOSED", "This channel is closed; its store has a new one.", { hint: "Load it again." });
}

export const headOf = async (purse: PurseParts): Promise<PurseHead> => stillThis(purse, await read(purse.store, HEAD));

/** One step in the purse's store. */
export function step<R>(purse: PurseParts, likely: string[], work: (change: Change, head: PurseHead) => R): Promise<R> {
  return change(purse.store, [HEAD, ...likely], (one) => work(one, stillThis(purse, one.get(HEAD))));
}

export function amend(purse: PurseParts, changes: (head: PurseHead) => Partial<PurseHead>): Promise<void> {
  return step(purse, [], (one, head) => one.put(HEAD, { ...head, ...changes(head) }));
}

/** @throws ConunError `PAY_UNKNOWN`. */
export async function loadPayment({ store }: PurseParts, id: Hex): Promise<Payment> {
  const stored = await read(store, paymentKey(id));
  if (stored === undefined) throw payError("PAY_UNKNOWN", "This channel has no such payment.");
  return paymentOf(stored);
}

/** Learns from the hub what the purse holds and what became of open payments; cancels these, and those that have lapsed. */
export async function hearHub(purse: PurseParts, cancelled: readonly Hex[], signal?: AbortSignal): Promise<void> {
  const before = await headOf(purse);
  const ask = before.open.map(({ id }) => id);
  const isOver = ({ id, lapses }: PurseHead["open"][number]) => cancelled.includes(id) || lapses * 1000 <= purse.now();
  const cancel = before.open.filter(isOver).map(({ id }) => id);
  const said = await purse.device.hub.ask("/purse/sync", { channel: before.id, ask, cancel }, signal).catch((error) => {
    // The hub hears of a purse with its first deposit.
    if (!hasCode(error, "PAY_UNKNOWN") || before.funds > 0n || before.spent > 0n) throw error;
  });
  if (said === undefined) return;
  const outcomes = (await Promise.all(ask.map((id) => loadPayment(purse, id)))).map((payment) => {
    const code = said.guarantees[payment.id];
    return { payment, code: code !== undefined && isGuaranteeOf(before, payment, code) ? code : undefined };
  });
  const ended = outcomes.filter(
    ({ payment, code }) => code !== undefined || said.closed || cancel.includes(payment.id),
  );
  await step(purse, ask.map(paymentKey), (one) => {
    for (const { payment, code } of ended) endPayment(one, payment, code);
    const head = audited(one.get(HEAD) as PurseHead, said.charged, ask);
    one.put(HEAD, { ...head, funds: said.funds, state: said.closed && head.state === "open" ? "closing" : head.state });
  });
}

/** Holds what the hub has claimed against the purse's books, and sees whether a closing purse is empty. */
export async function seeChain(purse: PurseParts, client: Client, signal?: AbortSignal): Promise<void> {
  const { balance, claimed, withdrawing } = await readChannel(client, purse.first.id, signal);
  await step(purse, [], (one, was) => {
    const head = audited(was, claimed, []);
    const state = head.state === "open" ? "open" : balance === claimed ? "closed" : "closing";
    one.put(HEAD, { ...head, state, funds: min(head.funds, balance - withdrawing) });
  });
}
