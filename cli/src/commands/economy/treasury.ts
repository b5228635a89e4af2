import { createHash } from "node:crypto";
import type { Address, Hex } from "@conun/sdk";
import {
  announcePayment,
  COIN,
  cancelPayment,
  getAsset,
  getBudgets,
  getHolding,
  getPayments,
  makePayment,
} from "@conun/sdk/economy";
import type { Budget } from "@conun/sdk/internal/economy";
import { connect } from "../../connect.ts";
import { cliError } from "../../errors.ts";
import { readNamed } from "../../files.ts";
import type { Context } from "../../globals.ts";
import { table, timeText } from "../../output/output.ts";
import { act, amountText, lineOf } from "./act.ts";
import { amountOf } from "./sale.ts";

/** `conun treasury show`: what the foundation has, who may spend how much, and which payments come. */
export async function treasuryShow(context: Context): Promise<void> {
  await using conun = await connect(context, { signer: "optional" });
  const { client } = conun;
  const read = { signal: context.signal };
  const [budgets, payments] = await Promise.all([getBudgets(client, read), getPayments(client, read)]);
  const addresses = new Set([client.deployment.token, COIN, ...budgets.map(({ asset }) => asset.address)]);
  const account = client.deployment.treasury as Address;
  const held = await Promise.all(
    [...addresses].map(async (address) => ({
      asset: await getAsset(client, { address, ...read }),
      amount: await getHolding(client, { asset: address, account, ...read }),
    })),
  );
  const byId = new Map(budgets.map((budget) => [budget.id, budget]));
  const shown = payments.map((payment) => ({ ...payment, asset: byId.get(payment.budget)?.asset }));
  const sections = [
    table(held, { holds: ({ asset, amount }) => amountText(asset, amount) }),
    budgets.length === 0
      ? "no budgets"
      : table(budgets, {
          budget: ({ id }) => id,
          for: ({ purpose }) => purpose,
          spent: describeBudget,
          until: ({ until }) => timeText(until),
          spender: ({ spender }) => spender,
        }),
    shown.length === 0
      ? "no payments"
      : table(shown, {
          payment: ({ id }) => id,
          status: ({ status }) => status,
          amount: ({ amount, asset }) => (asset === undefined ? amount : amountText(asset, amount)),
          to: ({ to }) => to,
          "payable from": ({ readyAt }) => timeText(readyAt),
          document: ({ digest, hint }) => `${lineOf(hint)} (${digest})`,
        }),
  ];
  context.out.result({ ok: true, held, budgets, payments: shown }, sections.join("\n\n"));
}

const describeBudget = ({ asset, limit, spent }: Budget): string =>
  limit === 0n ? `${amountText(asset, spent)}, closed` : `${amountText(asset, spent)} of ${amountText(asset, limit)}`;

export interface AnnounceOptions {
  readonly document: string;
  readonly hint: string;
}

/** `conun treasury announce BUDGET TO AMOUNT`: announces a payment, with the digest of its document. */
export function treasuryAnnounce(
  context: Context,
  budget: number,
  [to]: readonly [Address],
  text: string,
  { document, hint }: AnnounceOptions,
): Promise<void> {
  const { signal } = context;
  return act(context, { would: `a payment of ${text} to ${to} would be announced` }, async ({ client }) => {
    const digest = `0x${createHash("sha256")
      .update(await readNamed("document", document))
      .digest("hex")}` as Hex;
    const from = (await getBudgets(client, { signal })).find(({ id }) => id === BigInt(budget));
    if (from === undefined)
      throw cliError("USAGE", `There is no budget ${budget}.`, { hint: "`conun treasury show` lists them." });
    const amount = amountOf(text, from.asset);
    const { id } = await announcePayment(client, { budget: from.id, to, amount, digest, hint, signal });
    const said = `payment ${id} is announced: anyone can execute it in a week\ndocument ${digest} (SHA-256)`;
    return { value: { id, digest }, text: said };
  });
}

/** `conun treasury pay PAYMENT`: makes a payment that was announced a week ago. */
export function treasuryPay(context: Context, payment: number): Promise<void> {
  return act(context, { would: `payment ${payment} would be made` }, async ({ client }) => {
    await makePayment(client, { id: BigInt(payment), signal: context.signal });
    return { value: { id: payment }, text: `payment ${payment} was made` };
  });
}

/** `conun treasury cancel PAYMENT`: takes back a payment that was not made. */
export function treasuryCancel(context: Context, payment: number): Promise<void> {
  return act(context, { would: `payment ${payment} would be cancelled` }, async ({ client }) => {
    await cancelPayment(client, { id: BigInt(payment), signal: context.signal });
    return { value: { id: payment }, text: `payment ${payment} is cancelled` };
  });
}
