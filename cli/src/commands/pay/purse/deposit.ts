import { withHint } from "@conun/cli-kit/internal";
import { address } from "@conun/sdk";
import { hasCode } from "@conun/sdk/internal";
import { getHubInfo, getPayToken, Purse } from "@conun/sdk/pay";
import type { Context } from "../../../globals.ts";
import { Device, isAway } from "../device.ts";
import { amountOf, amountText, goesAhead } from "../shown.ts";
import { type PurseChoice, purseFile } from "./find.ts";

/** `conun pay deposit AMOUNT`: fills a purse, which may be a new one. */
export async function depositCommand(context: Context, given: string, options: PurseChoice): Promise<void> {
  await using device = new Device(context);
  const { signal } = device;
  const file = await purseFile(device, options);
  const stored = await device.existing(file);
  const before = stored && (await Purse.load({ store: stored, client: device.reader, hub: options.hub }));
  // A deposit that has arrived meanwhile must not be taken for this one.
  if (before !== undefined) await device.refresh(before);
  const kept = (await before?.status())?.state === "closed" ? undefined : before;
  const hub = kept?.hubUrl ?? (await device.hub(options.hub));
  const named = options.token === undefined ? before?.token.address : address(options.token, "--token");
  const token = await getPayToken(await device.reader(), named, { signal });
  const amount = amountOf(given, token);
  const { address: receiver } = await getHubInfo({ hub, signal });
  const what = `deposit ${amountText(amount, token)} in a payment channel with the hub at ${hub} (${receiver})`;
  if (!(await goesAhead(context, what, { amount, token, hub }, true))) return;

  const wallet = await device.wallet();
  const store = stored ?? (await device.store(file));
  const purse = await Purse.open({ store, client: wallet, hub, token: token.address, signal });
  context.out.note("waiting for the deposit to be confirmed on chain");
  const status = await purse.deposit(wallet, amount, { signal }).catch((error: unknown) => {
    if (!isAway(error) && !hasCode(error, "INTERRUPTED")) throw error;
    throw withHint(error, "It may still arrive: check `conun pay balance` before you deposit again.");
  });
  context.out.result(
    { ok: true, purse: purse.id, file, hub, token, amount, ...status },
    `deposited ${amountText(amount, token)}; the payment channel holds ${amountText(status.balance, token)}`,
  );
}
