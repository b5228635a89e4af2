import { id as hashText } from "ethers";
import type { Client } from "../../client/client.ts";
import { failure } from "../../errors/failure.ts";
import { sum } from "../../protocol/amounts.ts";
import type { Hex } from "../../protocol/primitives.ts";
import { pollUntilFound } from "../../rpc/poll.ts";
import { heightsOf, linesContract, onChain } from "../chain.ts";
import { payError } from "../errors.ts";
import type { Abortable } from "../hub/client.ts";
import { allow, requireTokens, signWith, walletOf } from "../hub/wallet.ts";
import { type RefundTerms, refundMessage, typedData } from "../messages.ts";
import { change } from "../store/records.ts";
import { formatAmount } from "../token.ts";
import {
  HEAD,
  headOf,
  loadSale,
  type Refund,
  type Sale,
  type StoredSale,
  saleKey,
  type TillHead,
  type TillParts,
  timeKey,
} from "./book.ts";
import { takingsOf } from "./rule.ts";
import { catchUp, look } from "./sales.ts";

export interface RefundOptions extends Abortable {
  /** All that is not refunded yet if left out. The hub keeps its fee: the merchant bears it. */
  readonly amount?: bigint | undefined;
  /** Names it among the sale's refunds; each name is paid once. If left out, the same `amount` again is the same refund. */
  readonly ref?: string | undefined;
  /** The merchant's wallet, which signs and pays where takings do not reach. It needs no coins. */
  readonly wallet?: Client | undefined;
  /** An account with coins that sends it in place of the hub. */
  readonly sender?: Client | undefined;
}

const MOST_REFUNDS = 20;

/** The sale's refund of this id, which may be a new one. */
function planned(till: TillParts, sale: Sale, id: Hex, amount: bigint | undefined, at: number): Refund {
  const known = sale.refunds.find((one) => one.id === id);
  if (known !== undefined && (amount ?? known.amount) === known.amount) return known;
  const open = sale.refunds.find(({ state }) => state === "open");
  if (open !== undefined) {
    const signed = formatAmount(open.amount, till.first.token);
    throw payError("PAY_PENDING", `A refund of ${signed} for this sale is already signed, and will be paid.`);
  }
  if (known !== undefined) throw failure("ARGUMENT_INVALID", "ref: it names a refund of another amount.");
  if (amount !== undefined && amount <= 0n) throw failure("ARGUMENT_INVALID", `amount: ${amount} cannot be refunded.`);
  const left = sale.order.amount - sum(sale.refunds.map((one) => one.amount));
  if (left === 0n || (amount ?? left) > left || sale.refunds.length >= MOST_REFUNDS) {
    throw payError("PAY_REFUND_EXCEEDS", "This exceeds the refundable amount.", { details: { left } });
  }
  return { id, to: sale.payer, amount: amount ?? left, at, state: "open" };
}

/** Changes a sale's refunds, and has it looked after. */
function record(till: TillParts, { id, order }: Sale, next: (sale: Sale) => Refund): Promise<Refund> {
  return change(till.store, [HEAD, saleKey(id)], (one) => {
    const [head, sale] = [one.get(HEAD) as TillHead, one.get(saleKey(id)) as StoredSale];
    const refund = next({ ...sale, order });
    const refunds = new Map([...sale.refunds, refund].map((each) => [each.id, each]));
    one.put(saleKey(id), { ...sale, refunds: [...refunds.values()] });
    one.put(timeKey(refund.at, refund.id), saleKey(id));
    one.put(HEAD, { ...head, refunding: [...new Set([...head.refunding, id])] });
    return refund;
  });
}

async function isPaid(till: TillParts, { id }: RefundTerms, signal?: AbortSignal, block?: number): Promise<boolean> {
  return (await linesContract(await till.client()).read("refunded", [till.first.id, id], { signal, block }))[0];
}

/** Signs a refund out of takings, or else the wallet. @returns What sends it. */
async function sign(till: TillParts, sale: Sale, { id, to, amount }: Refund, options: RefundOptions) {
  const { wallet, sender, signal } = options;
  const head = await headOf(till);
  const lines = sender && linesContract(onChain(sender, head.chainId));
  const refund = { id, to, amount };
  const message = refundMessage(head, head.id, refund);
  const byMerchant = wallet !== undefined && amount > takingsOf(head);
  const permit = byMerchant
    ? await allow(wallet, head.token, { spender: head.lines, value: amount, signal })
    : undefined;
  const signature = byMerchant
    ? await signWith(wallet, typedData(message), signal)
    : (till.device.key.sign(message.digest).serialized as Hex);
  return (): Promise<unknown> => {
    if (lines === undefined) {
      return till.device.hub.ask(
        "/till/refund",
        { line: head.id, payment: sale.id, refund, signature, permit },
        signal,
      );
    }
    return byMerchant
      ? lines.write("refundFromMerchant", [head.line, refund, signature, permit], { signal })
      : lines.write("refund", [head.line, head.best, refund, signature], { signal });
  };
}

/** Throws unless takings or the wallet reach. */
async function requireMeans(till: TillParts, amount: bigint, { wallet, sender, signal }: RefundOptions): Promise<void> {
  if (amount <= takingsOf(await look(till, signal))) return;
  if (sender === undefined) await catchUp(till, signal).catch(() => signal?.throwIfAborted());
  const head = await headOf(till);
  const takings = takingsOf(head);
  if (amount <= takings) return;
  if (wallet !== undefined) return requireTokens(wallet, head.token, amount, signal);
  throw payError("PAY_TAKINGS_SHORT", "Unsettled revenue is too low for this refund.", { details: { takings } });
}

/** Gives a customer money back. It is in the books before anybody sees a signature, and the contract pays its id once. */
export async function refundSale(till: TillParts, saleId: Hex, options: RefundOptions) {
  const { amount, ref = `amount ${amount ?? "left"}`, wallet, signal } = options;
  if (wallet !== undefined) walletOf(wallet, till.first.chainId, till.first.line.merchant);
  const sale = await loadSale(till, saleId);
  const id = hashText(`${saleId} ${ref}`) as Hex;
  let refund = planned(till, sale, id, amount, till.now());
  const repeated = await isPaid(till, refund, signal);
  if (!repeated) {
    await requireMeans(till, refund.amount, options);
    // First, since a wallet that declines wants no refund.
    const send = await sign(till, sale, refund, options);
    // A recorded refund cannot be withdrawn, so none is recorded while the hub is away or after the caller has given up.
    if (options.sender === undefined) await till.device.hub.ask("/info", {}, signal);
    signal?.throwIfAborted();
    refund = await record(till, sale, (now) => planned(till, now, id, refund.amount, refund.at));
    await send().catch(async (error: unknown) => {
      // Another tab may have been quicker, or the answer was lost.
      if (signal?.aborted || !(await isPaid(till, refund, signal))) throw error;
    });
    const arrived = async () => (await isPaid(till, refund, signal)) || undefined;
    if (!(await pollUntilFound(arrived, (await till.client()).pollingMs, signal))) {
      throw payError("PAY_HUB_BUSY", "The refund is said to be sent, and the chain lacks it.");
    }
    await look(till, signal);
  }
  return { ...(await record(till, sale, () => ({ ...refund, state: "paid" }))), repeated };
}

/** Follows refunds until they are at a safe depth, and sends again those that never arrived or were undone. */
export async function followRefunds(till: TillParts, signal?: AbortSignal): Promise<void> {
  for (const id of (await headOf(till)).refunding) {
    const { safe } = await heightsOf(await till.client(), till.confirmations, signal);
    const sale = await loadSale(till, id);
    let isOver = true;
    for (const refund of sale.refunds) {
      if (!(await isPaid(till, refund, signal)) && refund.amount <= takingsOf(await look(till, signal))) {
        const send = await sign(till, sale, refund, { signal });
        // It stays open, and is sent again the next time.
        await send().catch(() => signal?.throwIfAborted());
      }
      const state = (await isPaid(till, refund, signal)) ? "paid" : "open";
      if (state !== refund.state) await record(till, sale, () => ({ ...refund, state }));
      isOver &&= await isPaid(till, refund, signal, safe);
    }
    if (!isOver) continue;
    await change(till.store, [HEAD, saleKey(id)], (one) => {
      const head = one.get(HEAD) as TillHead;
      if (one.get(saleKey(id))?.refunds.length !== sale.refunds.length) return;
      one.put(HEAD, { ...head, refunding: head.refunding.filter((other) => other !== id) });
    });
  }
}
