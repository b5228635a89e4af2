import { withHint } from "@conun/cli-kit/internal";
import type { PayToken, Withdrawal } from "@conun/sdk/pay";
import type { Context } from "../../../globals.ts";
import { timeText } from "../../../output/output.ts";
import { Device, isAway } from "../device.ts";
import { amountText, goesAhead } from "../shown.ts";
import { findPurse, type PurseChoice } from "./find.ts";

export const BY_CHAIN = "on chain without the hub, which costs gas and takes 30 days";

/** `conun pay withdraw`: ends a purse. */
export async function withdrawCommand(
  context: Context,
  { withoutHub = false, ...choice }: PurseChoice & { readonly withoutHub?: boolean },
): Promise<void> {
  await using device = new Device(context);
  const { signal } = device;
  const purse = await findPurse(device, choice);
  const { id, token, channel } = purse;
  const { balance, reserved } = await purse.status();
  const open = reserved === 0n ? "" : `; open payments of ${amountText(reserved, token)} may then be refused`;
  const what = `close the payment channel and return its ${amountText(balance, token)} to ${channel.payer}`;
  const value = { purse: id, token };
  if (!(await goesAhead(context, `${what}${withoutHub ? `, ${BY_CHAIN}` : ""}${open}`, value, !withoutHub))) return;
  const byHub = async (): Promise<Withdrawal> => ({ returned: await purse.close({ signal }), readyAt: undefined });
  const withdrawal = withoutHub
    ? await purse.withdraw(await device.wallet(), { signal })
    : await byHub().catch((error: unknown) => {
        throw isAway(error) ? withHint(error, "Try again; if the hub stays unreachable, add --without-hub.") : error;
      });
  context.out.result({ ok: true, ...value, ...withdrawal }, withdrawalText(withdrawal, token));
}

export function withdrawalText({ returned, readyAt }: Withdrawal, token: PayToken): string {
  const back = `${amountText(returned, token)} went back to the wallet`;
  if (readyAt === undefined) return `${back}; the payment channel is closed`;
  const later = `the withdrawal has started: run this again from ${timeText(readyAt)}`;
  return returned === 0n ? later : `${back}; for the rest ${later}`;
}
