import { sleep } from "../../abort.ts";
import type { Client } from "../../client/client.ts";
import { failure } from "../../errors/failure.ts";
import { hasCode } from "../../errors/has-code.ts";
import type { Hex } from "../../protocol/primitives.ts";
import { pollUntilFound } from "../../rpc/poll.ts";
import { readChannel } from "../chain.ts";
import { payError } from "../errors.ts";
import { MOST_AMOUNT } from "../messages.ts";
import { formatAmount } from "../token.ts";
import { requireUsable } from "./book.ts";
import { isDeposited, signDeposit } from "./deposit.ts";
import { amend, headOf, hearHub, type PurseParts } from "./sync.ts";

/** Has the hub send a deposit, and waits until it counts it. One of this amount that was begun is taken up. */
export async function fill(purse: PurseParts, wallet: Client, amount: bigint, signal?: AbortSignal): Promise<void> {
  if (amount <= 0n || amount > MOST_AMOUNT) throw failure("ARGUMENT_INVALID", `amount: ${amount} cannot be deposited.`);
  const head = await headOf(purse);
  requireUsable(head);
  const look = () => readChannel(wallet, head.id, signal);
  const begun = head.deposit;
  const hasArrived = begun !== undefined && (await isDeposited(wallet, head, begun, signal));
  const canArrive = begun !== undefined && !hasArrived && begun.deadline > (await look()).time;
  if (canArrive && begun.amount !== amount) {
    const signed = formatAmount(begun.amount, head.token);
    throw payError("PAY_PENDING", `A deposit of ${signed} is already signed, and can arrive for up to an hour.`);
  }
  const isResumed = begun?.amount === amount && (hasArrived || canArrive);
  const deposit = isResumed ? begun : await signDeposit(wallet, head, amount, signal);
  const keep = (kept: typeof begun) => amend(purse, () => ({ deposit: kept }));
  await keep(deposit);
  const isThere = async () => (await isDeposited(wallet, head, deposit, signal)) || undefined;
  const { hub, key } = purse.device;
  const request = {
    channel: head.channel,
    publicKey: key.publicKey as Hex,
    amount,
    by: deposit.by,
    data: deposit.data,
  };
  for (;;) {
    // Also where a reorganisation has undone it.
    if (!(await isThere())) {
      const refusal = await hub.ask("/purse/deposit", request, signal).then(
        () => undefined,
        (error: unknown) => error,
      );
      signal?.throwIfAborted();
      if (!(await (refusal === undefined ? pollUntilFound(isThere, wallet.pollingMs, signal) : isThere()))) {
        if (hasCode(refusal, "PAY_HUB_REFUSED")) await keep(undefined);
        throw refusal ?? payError("PAY_HUB_BUSY", "The hub says that it has sent the deposit, and the chain lacks it.");
      }
    }
    const { balance, withdrawing } = await look();
    await hearHub(purse, [], signal);
    const { funds, state } = await headOf(purse);
    if (state !== "open" || (funds >= balance - withdrawing && (await isThere()))) return keep(undefined);
    await sleep(wallet.pollingMs, signal);
  }
}

/** Forgets a deposit that has arrived while nobody waited for it: the next one of its amount is a new one. */
export async function forgetArrived(purse: PurseParts, client: Client, signal?: AbortSignal): Promise<void> {
  const head = await headOf(purse);
  if (head.deposit === undefined || !(await isDeposited(client, head, head.deposit, signal))) return;
  const { balance, withdrawing } = await readChannel(client, head.id, signal);
  if (head.funds < balance - withdrawing) return;
  await amend(purse, ({ deposit }) => (deposit?.nonce === head.deposit?.nonce ? { deposit: undefined } : {}));
}
