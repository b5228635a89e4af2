import { createInterface } from "node:readline";
import { withHint } from "@conun/cli-kit/internal";
import { describeError } from "@conun/sdk";
import { hasCode } from "@conun/sdk/internal";
import type { Order, Sale, Till } from "@conun/sdk/pay";
import type { Context } from "../../../globals.ts";
import { timeText } from "../../../output/output.ts";
import { Device } from "../device.ts";
import { amountOf, amountText, codeText, isDryRun, momentText, orderText } from "../shown.ts";
import { findTill, saleText, type TillChoice } from "./find.ts";

interface Options extends TillChoice {
  readonly app?: string;
  readonly seconds: number;
  readonly wait: boolean;
}

/** `conun pay till charge AMOUNT [TEXT]` */
export async function chargeCommand(
  context: Context,
  given: string,
  text: string | undefined,
  options: Options,
): Promise<void> {
  const { out } = context;
  await using device = new Device(context, options);
  const { signal } = device;
  const till = await findTill(device, options);
  const { token } = till;
  const amount = amountOf(given, token);
  if (isDryRun(context, `ask for ${amountText(amount, token)}`, { amount, token })) return;
  const order = await till.order({ amount, text, seconds: options.seconds, signal });
  const link = options.app === undefined ? undefined : till.link(order, options.app);
  const shown = codeText(context, link ?? order.code);
  if (!options.wait) return out.result({ ok: true, order, link, token }, shown);

  out.note(shown);
  out.note(`waiting for ${orderText(order, token)}; if the phone shows a code, scan or type it here`);
  // While the customer pays: the newer the cover that it has seen, the more it can take when the connection goes.
  till.sync({ signal }).catch(() => undefined);
  using scanner = scanFor(context, till, order, signal);
  let isTold = false;
  const onProblem = (error: unknown): void => {
    if (!isTold) out.note(`${describeError(error).message} Scan the code that the phone shows when it has paid.`);
    isTold = true;
  };
  const sale = await till.wait(order, { signal, onProblem }).catch((error: unknown) => {
    if (!hasCode(error, "INTERRUPTED", "PAY_ORDER_EXPIRED")) throw error;
    const until = timeText(order.expires);
    throw withHint(error, `A payment that reaches the hub before ${until} counts: \`conun pay till status\` shows it.`);
  });
  tell(context, till, { ...sale, repeated: false }, scanner.wasUsed());
}

/** `conun pay till take CODE` */
export async function takeCommand(context: Context, code: string, options: TillChoice): Promise<void> {
  await using device = new Device(context, options);
  const till = await findTill(device, options);
  if (isDryRun(context, "accept the code", {})) return;
  tell(context, till, await till.take(code, { signal: device.signal }), true);
}

/** Takes each line of standard input as a phone's code: scanners type like keyboards. A bad one does not end the wait. */
function scanFor({ out }: Context, till: Till, order: Order, signal: AbortSignal) {
  const lines = createInterface({ input: process.stdin, terminal: false });
  let wasUsed = false;
  lines.on("line", (line) => {
    if (line.trim() === "") return;
    wasUsed = true;
    till.take(line, { order, signal }).catch((error: unknown) => {
      const { message, hint } = describeError(error);
      if (!signal.aborted) out.note(`not accepted: ${message} ${hint}`);
    });
  });
  return { wasUsed: () => wasUsed, [Symbol.dispose]: () => lines.close() };
}

/** @param isAwaited Whether the phone may have no other way to learn of it. */
function tell(context: Context, till: Till, taken: Sale & { readonly repeated: boolean }, isAwaited: boolean): void {
  const { repeated, ...sale } = taken;
  const forPhone = isAwaited ? ["for a phone that is offline:", codeText(context, sale.guarantee)] : [];
  const paid = repeated ? `already recorded at ${momentText(sale.at)}:` : "paid";
  const text = [...forPhone, `${paid} ${saleText(till, sale)}`].join("\n");
  context.out.result({ ok: true, sale, repeated, token: till.token }, text);
}
