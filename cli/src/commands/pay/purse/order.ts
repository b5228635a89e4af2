import { withHint } from "@conun/cli-kit/internal";
import { hasCode } from "@conun/sdk/internal";
import { type Payment, type Purse, payError, readOrder } from "@conun/sdk/pay";
import type { Context } from "../../../globals.ts";
import { Device, isAway } from "../device.ts";
import { amountText, codeText, goesAhead, isDryRun, merchantText, momentText, orderText } from "../shown.ts";
import { findPurse, type PurseChoice } from "./find.ts";

interface Options extends PurseChoice {
  readonly offline?: boolean;
  readonly again?: boolean;
}

/** `conun pay order LINK`: pays an order. */
export async function orderCommand(context: Context, given: string, options: Options): Promise<void> {
  const { offline = false, again = false } = options;
  const read = readOrder(given);
  await using device = new Device(context, options);
  const deposit = ` --token ${read.token}${read.hubUrl === undefined ? "" : ` --hub ${read.hubUrl}`}`;
  const purse = await findPurse(device, { ...options, token: read.token }, deposit);
  const order = purse.review(read);
  const { token } = purse;
  if (!(await goesAhead(context, `pay ${orderText(order, token)} to ${merchantText(order)}`, { order, token }))) return;

  const signed = await purse.sign(order, { again }).catch((error: unknown) => {
    // With a connection the purse first asks the hub whether it has more than it knows.
    if (offline || !hasCode(error, "PAY_FUNDS_SHORT", "PAY_TOO_MANY_OPEN")) throw error;
  });
  if (signed !== undefined && (offline || signed.state === "paid")) {
    return tell(context, purse, signed, signed.state === "paid");
  }
  const payment = await purse.pay(order, { again: again && !signed, signal: device.signal }).catch((error: unknown) => {
    if (signed === undefined || !(isAway(error) || hasCode(error, "INTERRUPTED"))) throw error;
    context.out.note(`for a terminal that is online:\n${codeText(context, signed.code)}`);
    const hint = `The payment is signed and may still go through. Show its code to the terminal, or retry${again ? " without --again" : ""}, which never pays twice. \`conun pay cancel ${signed.number}\` cancels it.`;
    throw withHint(error, hint);
  });
  await tell(context, purse, payment);
}

/** `conun pay confirm CODE` */
export async function confirmCommand(context: Context, code: string, options: PurseChoice): Promise<void> {
  await using device = new Device(context, { offline: true });
  const purse = await findPurse(device, options);
  if (!isDryRun(context, "verify and save the guarantee", {})) await tell(context, purse, await purse.confirm(code));
}

/** `conun pay cancel NUMBER` */
export async function cancelCommand(context: Context, number: number, options: PurseChoice): Promise<void> {
  await using device = new Device(context);
  const purse = await findPurse(device, options);
  const [found] = await purse.history({ before: number + 1, limit: 1 });
  if (found?.number !== number) {
    throw payError("PAY_UNKNOWN", `The payment channel has no payment ${number}.`, {
      hint: "See `conun pay history`.",
    });
  }
  const what = orderText(found.order, purse.token);
  if (isDryRun(context, `cancel the payment of ${what}`, { payment: found })) return;
  const payment = await purse.cancel(found.id, { signal: device.signal });
  if (payment.state === "paid") {
    throw payError("PAY_ORDER_PAID", `The payment of ${what} has arrived.`, { hint: "Ask the merchant for a refund." });
  }
  context.out.result({ ok: true, payment, token: purse.token }, `cancelled: ${what}`);
}

async function tell(context: Context, purse: Purse, payment: Payment, repeated = false): Promise<void> {
  const { order, guarantee, code, at } = payment;
  const { token } = purse;
  const { balance } = await purse.status();
  const what = `${orderText(order, token)} to ${merchantText(order)}`;
  const holds = `the payment channel holds ${amountText(balance, token)}`;
  const once = `nothing more was charged${order.standing ? "; --again pays it once more" : ""}`;
  const lines =
    guarantee === undefined
      ? ["show this to the terminal:", codeText(context, code), `signed, not paid yet: ${what}`, holds]
      : [
          "for a terminal that is offline:",
          codeText(context, guarantee),
          ...(repeated ? [`already paid at ${momentText(at)}: ${what}`, once] : [`paid ${what}`, holds]),
        ];
  context.out.result({ ok: true, payment, repeated, token, balance }, lines.join("\n"));
}
