import type { Context } from "../../../globals.ts";
import { pairs, table } from "../../../output/output.ts";
import { Device } from "../device.ts";
import { amountText, momentText, quotedText } from "../shown.ts";
import { findPurse, type PurseChoice } from "./find.ts";

interface Options extends PurseChoice {
  readonly offline?: boolean;
}

const STATES = { open: undefined, closing: "closing: `conun pay withdraw` returns its balance", closed: "closed" };

/** `conun pay balance` */
export async function balanceCommand(context: Context, options: Options): Promise<void> {
  await using device = new Device(context, options);
  const purse = await findPurse(device, options);
  const synced = await device.refresh(purse);
  const { id, token, hubUrl: hub, channel } = purse;
  const status = await purse.status();
  const unlessZero = (amount: bigint, more: string) => (amount === 0n ? undefined : amountText(amount, token) + more);
  context.out.result(
    { ok: true, purse: id, wallet: channel.payer, hub, token, synced, ...status },
    pairs([
      ["balance", amountText(status.balance, token)],
      ["state", STATES[status.state]],
      ["reserved", unlessZero(status.reserved, " in addition, for signed payments that may still arrive")],
      ["depositing", unlessZero(status.depositing, ", not available yet")],
      ["overcharged", unlessZero(status.overcharged, " by the hub: withdraw the rest with `conun pay withdraw`")],
      ["spent", amountText(status.spent, token)],
      ["wallet", channel.payer],
      ["hub", hub],
      ["channel", id],
    ]),
  );
}

/** `conun pay history` */
export async function historyCommand(context: Context, options: Options & { readonly limit: number }): Promise<void> {
  await using device = new Device(context, options);
  const purse = await findPurse(device, options);
  const synced = await device.refresh(purse);
  const payments = await purse.history({ limit: options.limit });
  const rows = table(payments, {
    number: ({ number }) => number,
    time: ({ at }) => momentText(at),
    amount: ({ order }) => amountText(order.amount, purse.token),
    state: ({ state }) => state,
    merchant: ({ order }) => order.merchant,
    name: ({ order }) => quotedText(order.name),
    for: ({ order }) => quotedText(order.text),
  });
  context.out.result({ ok: true, token: purse.token, synced, payments }, payments.length === 0 ? "no payments" : rows);
}
