import { table, timeText } from "@conun/cli-kit/internal";
import { type Office, reachShop, type ShopOrder } from "@conun/pay-node/internal";
import { formatAmount } from "@conun/sdk/pay";
import { cliError } from "../../../errors.ts";
import type { Context } from "../../../globals.ts";
import { confirmSpending } from "../../job/plan/confirm.ts";
import { officeOf } from "./office.ts";

interface Options {
  readonly shop: string;
  readonly all?: boolean;
  readonly amount?: string;
}

const reach = async ({ signal }: Context, { shop }: Options): Promise<Office> =>
  reachShop(await officeOf(shop), signal);

function tableOf(orders: readonly ShopOrder[], { token }: Office): string {
  const told = (amount: bigint): string => `${formatAmount(amount, token)} ${token.symbol}`;
  return table(orders, {
    order: ({ number }) => number,
    time: ({ at }) => timeText(at / 1000),
    item: ({ item, seat, door }) => (seat === undefined ? item : `${item}, seat ${seat}, door ${door}`),
    price: ({ amount }) => told(amount),
    state: ({ state, until = 0, refund }) =>
      state === "held" ? `held until ${timeText(until)}` : refund === undefined ? state : `${state} ${told(refund)}`,
    buyer: ({ payer }) => payer,
    note: ({ note }) => note,
  });
}

/** `conun pay orders list` */
export async function listOrders(context: Context, options: Options): Promise<void> {
  const office = await reach(context, options);
  const orders = await office.orders.list(options.all);
  const none = options.all ? "nothing has been bought" : "no order needs action; --all lists the others";
  context.out.result({ ok: true, orders }, orders.length === 0 ? none : tableOf(orders, office));
}

/** A seller who gives a part back may well think that the buyer still gets in. */
async function confirmEndOfTicket(context: Context, office: Office, number: number): Promise<void> {
  const order = (await office.orders.list(true)).find((one) => one.number === number);
  if (order?.seat === undefined || order.refund !== undefined) return;
  context.out.note(
    "Even a partial refund revokes the ticket, so the door refuses it. An order can be refunded only once.",
  );
  await confirmSpending(context, `Refund order ${number}, and revoke the ticket for seat ${order.seat}?`, false);
}

const acting =
  (act: "capture" | "void" | "refund") =>
  async (context: Context, number: number, options: Options): Promise<void> => {
    if (context.dryRun) throw cliError("USAGE", "This has no dry run: `conun pay orders list --all` shows the order.");
    const office = await reach(context, options);
    if (act === "refund") await confirmEndOfTicket(context, office, number);
    const order = await office.orders[act](number, options.amount);
    context.out.result({ ok: true, order }, tableOf([order], office));
  };

export const captureOrder = acting("capture");
export const voidOrder = acting("void");
export const refundOrder = acting("refund");

/** `conun pay orders refunded` */
export async function refundedTickets(context: Context, options: Options): Promise<void> {
  const list = await (await reach(context, options)).orders.refunded();
  context.out.result(list, JSON.stringify(list));
}
