import { withHint } from "@conun/cli-kit/internal";
import { decodeTakings } from "@conun/sdk/internal/pay";
import { collectTakings, getPayToken, payError, type Till } from "@conun/sdk/pay";
import type { Context } from "../../../globals.ts";
import { timeText } from "../../../output/output.ts";
import { Device, isAway } from "../device.ts";
import { amountText, codeText, goesAhead } from "../shown.ts";
import { findTill, type TillChoice } from "./find.ts";

/** `conun pay till export` */
export async function exportCommand(context: Context, options: TillChoice): Promise<void> {
  await using device = new Device(context, options);
  const till = await findTill(device, options);
  await device.refresh(till);
  const code = await takingsOf(till);
  const { takings, collectBy } = await till.status();
  const due = `${amountText(takings, till.token)} is not paid out yet, and is safe until ${timeText(collectBy)}`;
  context.out.note(`${due}. \`conun pay till collect CODE\` pays only the merchant.`);
  context.out.result({ ok: true, code, takings, collectBy, token: till.token }, codeText(context, code));
}

/** `conun pay till collect [CODE]` */
export async function collectCommand(context: Context, given: string | undefined, options: TillChoice): Promise<void> {
  await using device = new Device(context);
  const { signal } = device;
  const till = given === undefined ? await findTill(device, options) : undefined;
  if (till !== undefined) await device.refresh(till);
  const code = given ?? (await takingsOf(till as Till));
  const { merchant, token: at } = decodeTakings(code);
  if (!(await goesAhead(context, `pay the gas to send the takings to ${merchant}`, { merchant }, true))) return;
  const sender = await device.wallet();
  const collected = await (till?.collect(sender, { signal }) ?? collectTakings(sender, code, { signal }));
  const token = till?.token ?? (await getPayToken(sender, at, { signal }));
  const text =
    collected === 0n
      ? `${merchant} has already received everything`
      : `${amountText(collected, token)} went to ${merchant}`;
  context.out.result({ ok: true, merchant, collected, token }, text);
}

/** `conun pay till close` */
export async function closeCommand(context: Context, options: TillChoice): Promise<void> {
  await using device = new Device(context);
  const till = await findTill(device, options);
  const { id, token, line } = till;
  if (!(await goesAhead(context, "close the terminal permanently, with all its links", { till: id }))) return;
  const status = await till.close({ signal: device.signal }).catch((error: unknown) => {
    if (!isAway(error)) throw error;
    throw withHint(error, "Try again; `conun pay till collect` collects the takings without the hub.");
  });
  const text = `the terminal is closed; all its takings, ${amountText(status.total, token)}, are paid out to ${line.merchant}`;
  context.out.result({ ok: true, till: id, token, ...status }, text);
}

async function takingsOf(till: Till): Promise<string> {
  const code = await till.exportTakings();
  if (code !== undefined) return code;
  throw payError("PAY_UNKNOWN", "The terminal has no takings yet.", { hint: "There is nothing to collect." });
}
