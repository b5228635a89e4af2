import { describeError } from "@conun/sdk";
import type { Sale, Till, TillStatus } from "@conun/sdk/pay";
import type { Context } from "../../../globals.ts";
import { count, pairs, type Row, table, timeText } from "../../../output/output.ts";
import { Device } from "../device.ts";
import { amountText, feeText, merchantText, momentText, quotedText } from "../shown.ts";
import { findTill, saleText, type TillChoice } from "./find.ts";

const STATES = {
  open: "open",
  ending: "closing: it accepts no more payments; `conun pay till close` closes it",
  closed: "closed",
};

export function statusRows({ id, line, name, token, hubUrl }: Till, status: TillStatus): Row[] {
  const { state, sales, total, takings, room, until, collectBy } = status;
  const safe = takings === 0n ? "" : `; if the hub does not pay it, collect by ${timeText(collectBy)}`;
  return [
    ["state", STATES[state]],
    ["merchant", merchantText({ merchant: line.merchant, name })],
    ["taken", `${amountText(total, token)} in ${count(sales, "sale")}, less the fee`],
    ["not paid out", amountText(takings, token) + safe],
    [
      "covered",
      state === "open"
        ? `it can take ${amountText(room, token)} now, also offline until ${timeText(until)}`
        : undefined,
    ],
    ["hub", `${hubUrl}, which keeps ${feeText(line.feeBps)}`],
    ["terminal", id],
  ];
}

/** `conun pay till status` */
export async function statusCommand(context: Context, options: TillChoice & { readonly limit: number }): Promise<void> {
  await using device = new Device(context, options);
  const till = await findTill(device, options);
  const synced = await device.refresh(till);
  const status = await till.status();
  const { limit } = options;
  const last = await till.sales({ after: Math.max(0, status.sales - limit), limit });
  const { id, line, token, hubUrl: hub } = till;
  const refunds = ({ refunds }: Sale) =>
    refunds.map(({ amount, state }) => amountText(amount, token) + (state === "open" ? " (not sent yet)" : ""));
  const rows = table(last, {
    sale: ({ number }) => number,
    time: ({ at }) => momentText(at),
    amount: ({ order }) => amountText(order.amount, token),
    customer: ({ payer }) => payer,
    for: ({ order }) => quotedText(order.text),
    refunded: (sale) => refunds(sale).join(", "),
  });
  const text = [pairs(statusRows(till, status)), ...(last.length === 0 ? [] : [rows])].join("\n\n");
  context.out.result({ ok: true, till: id, hub, line, token, synced, ...status, last }, text);
}

/** `conun pay till day [DAY]` */
export async function dayCommand(
  context: Context,
  day: string | undefined,
  options: TillChoice & { readonly timeZone?: string },
): Promise<void> {
  await using device = new Device(context, options);
  const till = await findTill(device, options);
  const synced = await device.refresh(till);
  const csv = await till.csv({ day, timeZone: options.timeZone });
  if (context.out.format === "json") context.out.result({ ok: true, synced, csv }, "");
  else await context.out.raw(Buffer.from(csv));
}

/** `conun pay till watch` */
export async function watchCommand(context: Context, options: TillChoice & { readonly after?: number }): Promise<void> {
  const { out } = context;
  await using device = new Device(context);
  const { signal } = device;
  const till = await findTill(device, options);
  let told = "";
  const onProblem = (error: unknown): void => {
    const { message } = describeError(error);
    if (message !== told) out.note(`${message} Retrying.`);
    told = message;
  };
  const after = options.after ?? (await till.status()).sales;
  out.note(`waiting for sales after number ${after}; press Ctrl-C to stop`);
  try {
    for await (const sale of till.watch({ after, signal, onProblem })) {
      told = "";
      out.result({ ok: true, sale, token: till.token }, `${momentText(sale.at)} paid ${saleText(till, sale)}`);
    }
  } catch (error) {
    if (!signal.aborted) throw error;
  }
}
