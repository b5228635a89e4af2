/** How guarantees become sales. */
import { abortable } from "../../abort.ts";
import type { Hex } from "../../protocol/primitives.ts";
import { readLine } from "../chain.ts";
import { decodeGuarantee, decodeOrder, decodeTakings } from "../codes/codes.ts";
import { payError } from "../errors.ts";
import { type AnswerOf, PAGE, type RequestOf } from "../hub/routes.ts";
import { guaranteeMessage, isSignedBy, type LineTotal, lessFee, paymentId } from "../messages.ts";
import { change, read } from "../store/records.ts";
import { formatAmount } from "../token.ts";
import {
  amend,
  HEAD,
  headOf,
  numberKey,
  orderKey,
  type Sale,
  type StoredOrder,
  type StoredSale,
  saleKey,
  type TillHead,
  type TillParts,
  timeKey,
} from "./book.ts";
import { isEnding, whyShort, whyUnpaid } from "./rule.ts";

/** A sale; `repeated` if the till had it before, so that nothing is handed over twice. */
export type Taken = Sale & { readonly repeated: boolean };

/** Milliseconds for which a customer waits for the chain to answer, where the hub has. */
const GLANCE_MS = 10_000;

export const secondsOf = ({ now }: TillParts): number => Math.floor(now() / 1000);

/** Looks at the line on the chain. */
export async function look(till: TillParts, signal?: AbortSignal): Promise<TillHead> {
  const before = secondsOf(till);
  const { time, ...view } = await readLine(
    await abortable(till.client(), signal),
    till.first.id,
    till.confirmations,
    signal,
  );
  return amend(till, () => ({ seen: { ...view, at: Math.min(before, time) } }));
}

/** The same if the chain answers soon. */
export function glance(till: TillParts, signal?: AbortSignal): Promise<TillHead> {
  const soon = AbortSignal.any([AbortSignal.timeout(GLANCE_MS), ...(signal === undefined ? [] : [signal])]);
  return look(till, soon).catch(() => {
    signal?.throwIfAborted();
    return headOf(till);
  });
}

function requireHubs({ first }: TillParts, { total, payment, signature }: LineTotal): void {
  if (isSignedBy(first.line.hub, guaranteeMessage(first, first.id, total, payment), signature)) return;
  throw payError("PAY_GUARANTEE_INVALID", "The guarantee does not match this terminal, order, payer and amount.");
}

const better = ({ best }: TillHead, other: LineTotal): LineTotal => (best && best.total >= other.total ? best : other);

/** @throws ConunError `PAY_ORDER_FOREIGN`. */
export async function ownOrder({ store }: TillParts, id: Hex): Promise<StoredOrder> {
  const stored = await read(store, orderKey(id));
  if (stored === undefined) throw payError("PAY_ORDER_FOREIGN", "The code is for another terminal's order.");
  return stored;
}

/**
 * Checks a guarantee, keeps its total, and makes it a sale if the rule allows, after a look at the chain if need be.
 *
 * @param said When the hub says that it was paid.
 */
export async function takeGuarantee(
  till: TillParts,
  code: string,
  signal?: AbortSignal,
  said?: number,
): Promise<Taken> {
  const { store, first } = till;
  const { order: orderId, payer, nonce, total, signature } = decodeGuarantee(code);
  const made = await ownOrder(till, orderId);
  const order = decodeOrder(made.code);
  const id = paymentId(first.id, order, payer, nonce);
  const known = await read(store, saleKey(id));
  if (known?.guarantee === code) return { ...known, order, repeated: true };
  requireHubs(till, { total, payment: id, signature });
  const net = lessFee(order.amount, order.feeBps);
  const at = Math.min(till.now(), Math.max(made.at, said ?? Infinity));
  const book = () =>
    change(store, [HEAD, saleKey(id), orderKey(orderId)], (one): Taken | Error => {
      const [was, earlier] = [one.get(HEAD) as TillHead, one.get(saleKey(id))];
      if (earlier !== undefined) return { ...earlier, order, repeated: true };
      const head = { ...was, best: better(was, { total, payment: id, signature }) };
      const refusal = whyUnpaid(head, net, secondsOf(till));
      one.put(HEAD, refusal === undefined ? { ...head, shown: head.shown + net, sales: head.sales + 1 } : head);
      if (refusal !== undefined) return refusal;
      const terms = { order: order.code, payer, fee: order.amount - net, at };
      const sale: StoredSale = { id, number: head.sales + 1, ...terms, guarantee: code, refunds: [] };
      one.put(saleKey(id), sale);
      one.put(numberKey(sale.number), saleKey(id));
      one.put(timeKey(at, id), saleKey(id));
      if (one.get(orderKey(orderId))?.sale === undefined) one.put(orderKey(orderId), { ...made, sale: id });
      return { ...sale, order, repeated: false };
    });
  let taken = await book();
  if (taken instanceof Error) taken = await glance(till, signal).then(book);
  if (taken instanceof Error) throw taken;
  return taken;
}

/** Keeps the total that the hub names, if it is signed and higher, and whether it has stopped the till. */
export async function hearState(till: TillParts, { takings, stopped }: AnswerOf<"/till/stop">): Promise<void> {
  const head = await headOf(till);
  if (stopped && !head.stopped) await amend(till, () => ({ stopped }));
  if (takings === undefined) return;
  const { total, payment, signature } = decodeTakings(takings);
  if (total <= (head.best?.total ?? 0n)) return;
  requireHubs(till, { total, payment, signature });
  await amend(till, (was) => ({ best: better(was, { total, payment, signature }) }));
}

/**
 * Takes the payments that the hub has after so many. One that cannot be called paid yet is asked for again the next time.
 *
 * @returns What the hub would still guarantee, and its limit for one sale if the request has a `need`.
 */
export async function hearHub(
  till: TillParts,
  request: Omit<RequestOf<"/till/sync">, "line">,
  signal?: AbortSignal,
): Promise<Pick<AnswerOf<"/till/sync">, "room" | "limit">> {
  const said = await till.device.hub.ask("/till/sync", { line: till.first.id, ...request }, signal);
  let heard = request.after;
  try {
    for (const { guarantee, at } of said.payments) {
      // A store that was put back from a copy lacks orders. Their money is in the total all the same.
      const isOwn = (await read(till.store, orderKey(decodeGuarantee(guarantee).order))) !== undefined;
      if (isOwn) await takeGuarantee(till, guarantee, signal, at);
      heard++;
    }
  } finally {
    if (heard > request.after) await amend(till, (head) => ({ heard: Math.max(head.heard, heard) }));
    await hearState(till, said);
  }
  return said.payments.length < PAGE ? said : { ...(await hearHub(till, { after: heard }, signal)), limit: said.limit };
}

/**
 * Sees to it that there is room for so much more, less the fee: by the chain, else by asking the hub for cover.
 *
 * @param room What of it the till has.
 * @throws ConunError `PAY_COVER_SHORT`, `PAY_TILL_STALE`, `PAY_CLOSED`.
 */
export async function requireRoom(
  till: TillParts,
  need: bigint,
  room: (head: TillHead, now: number) => bigint,
  signal?: AbortSignal,
): Promise<TillHead> {
  const isShort = (head: TillHead): boolean => need > room(head, secondsOf(till));
  let head = await headOf(till);
  if (isShort(head)) head = await glance(till, signal);
  if (isShort(head) && !isEnding(head)) {
    const said = await hearHub(till, { after: head.heard, need }, signal).catch(() => signal?.throwIfAborted());
    head = await glance(till, signal);
    if (isShort(head) && said?.limit !== undefined && need > said.limit) throw aboveLimit(till.first, said.limit);
  }
  if (isShort(head)) throw whyShort(head, secondsOf(till));
  return head;
}

function aboveLimit({ token }: TillHead, limit: bigint): Error {
  const most = `${formatAmount(limit, token)} ${token.symbol}`;
  return payError("PAY_COVER_SHORT", `The hub covers at most ${most} in one sale at this terminal, after its fee.`, {
    hint: "Waiting does not help. Split the sale, or ask the hub's operator to list you with --merchant and to raise --most-cover or --total-cover.",
    details: { room: limit, limit, limitText: most },
  });
}

/** Takes all that the hub has and the till has not had. */
export const catchUp = async (till: TillParts, signal?: AbortSignal): Promise<bigint> =>
  (await hearHub(till, { after: (await headOf(till)).heard }, signal)).room;
