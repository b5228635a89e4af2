import type { Context } from "../../../globals.ts";
import { timeText } from "../../../output/output.ts";
import { lineOf } from "../../economy/act.ts";
import { Device } from "../device.ts";
import { amountOf, amountText, codeText, isDryRun, orderText } from "../shown.ts";
import { findTill, type TillChoice } from "./find.ts";

const STYLE =
  "display:inline-block;padding:.6em 1.2em;border-radius:.4em;background:#14532d;color:#fff;text-decoration:none";

const html = (text: string): string => text.replace(/[&<>"']/g, (sign) => `&#${sign.charCodeAt(0)};`);

/** `conun pay till link AMOUNT [TEXT]`: a standing order. */
export async function linkCommand(
  context: Context,
  given: string,
  text: string | undefined,
  options: TillChoice & { readonly app: string; readonly days: number },
): Promise<void> {
  await using device = new Device(context);
  const till = await findTill(device, options);
  const { token } = till;
  const amount = amountOf(given, token);
  if (isDryRun(context, `make a link for ${amountText(amount, token)}`, { amount, token })) return;
  const seconds = options.days * 86_400;
  const order = await till.order({ amount, text, standing: true, seconds, signal: device.signal });
  const link = till.link(order, options.app);
  const label = `Pay ${amountText(amount, token)}${order.text === "" ? "" : `: ${lineOf(order.text)}`}`;
  const button = `<a href="${html(link)}" style="${STYLE}">${html(label)}</a>`;
  const lasts = `Anybody can pay ${orderText(order, token)} until ${timeText(order.expires)}.`;
  const lines = [codeText(context, link), "", button, "", `${lasts} \`conun pay till watch\` reports each sale.`];
  context.out.result({ ok: true, order, link, button, token }, lines.join("\n"));
}
