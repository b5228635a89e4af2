import { withHint } from "@conun/cli-kit/internal";
import { ConunError, type Hex } from "@conun/sdk";
import { hasCode } from "@conun/sdk/internal";
import { payError, type Sale, type Till } from "@conun/sdk/pay";
import type { Context } from "../../../globals.ts";
import { confirmSpending } from "../../job/plan/confirm.ts";
import { Device, isAway } from "../device.ts";
import { amountOf, amountText, goesAhead } from "../shown.ts";
import { findTill, saleText, type TillChoice } from "./find.ts";

interface Options extends TillChoice {
  readonly amount?: string;
  readonly ref?: string;
  readonly withoutHub?: boolean;
}

const NOT_SIGNED = "Nothing was refunded. Run the same command again, with --without-hub if necessary.";

/** `conun pay till refund SALE` */
export async function refundCommand(context: Context, named: string, options: Options): Promise<void> {
  await using device = new Device(context);
  const till = await findTill(device, options);
  const { token } = till;
  if (!options.withoutHub) await device.refresh(till);
  const sale = await saleOf(till, named);
  const amount = options.amount === undefined ? undefined : amountOf(options.amount, token);
  const part = amount === undefined ? (sale.refunds.length === 0 ? "all" : "the rest") : amountText(amount, token);
  const earlier = sale.refunds.map((one) => amountText(one.amount, token)).join(", ");
  const action = `refund ${part} of ${saleText(till, sale)}${earlier && ` (already refunded: ${earlier})`}`;
  if (!(await goesAhead(context, action, { sale, amount, token }))) return;

  const sender = options.withoutHub ? await device.wallet() : undefined;
  const terms = { amount, ref: options.ref, sender, signal: device.signal };
  const { repeated, ...refund } = await till
    .refund(sale.id, terms)
    .catch(async (error: unknown) => {
      if (!hasCode(error, "PAY_TAKINGS_SHORT")) throw error;
      await confirmSpending(context, "The terminal's unpaid takings do not cover the refund. Pay it from the wallet?");
      return till.refund(sale.id, { ...terms, wallet: await device.wallet() });
    })
    .catch(async (error: unknown) => {
      if (!(error instanceof ConunError)) throw error;
      const open = (await till.sale(sale.id))?.refunds.find(({ state }) => state === "open");
      if (open === undefined) throw isAway(error) ? withHint(error, NOT_SIGNED) : error;
      const hint = `The refund of ${amountText(open.amount, token)} is signed and will be paid: do not pay it in cash. To send it now, repeat its command, with --without-hub if necessary.`;
      throw withHint(error, hint);
    });
  const what = `${amountText(refund.amount, token)} to ${refund.to}`;
  const text = repeated ? `already refunded: ${what}; another refund of this amount needs --ref` : `refunded ${what}`;
  context.out.result({ ok: true, sale: sale.id, refund, repeated, token }, text);
}

async function saleOf(till: Till, named: string): Promise<Sale> {
  const [sale] = /^[1-9]\d{0,14}$/.test(named)
    ? await till.sales({ after: Number(named) - 1, limit: 1 })
    : [await till.sale(named.toLowerCase() as Hex)];
  if (sale !== undefined) return sale;
  throw payError("PAY_UNKNOWN", "The terminal has no such sale.", {
    hint: "`conun pay till status` lists their numbers, `conun pay till day` their ids.",
  });
}
