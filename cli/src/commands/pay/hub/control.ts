import { coinName, roughAmount } from "@conun/cli-kit/internal";
import type { Client } from "@conun/sdk";
import type { HubStatus } from "@conun/sdk/internal/pay";
import { getPayToken, HubAccount } from "@conun/sdk/pay";
import type { Context } from "../../../globals.ts";
import { count, pairs, type Row, timeText } from "../../../output/output.ts";
import { idOf, lineOf } from "../../economy/act.ts";
import { Device } from "../device.ts";
import { amountText, goesAhead } from "../shown.ts";

interface Options {
  readonly hub: string;
}

/** `conun pay hub status` */
export const statusCommand = (context: Context, options: Options): Promise<void> =>
  control(context, options, { action: "status" });

/** `conun pay hub settle` */
export async function settleCommand(context: Context, options: Options): Promise<void> {
  const what = "pay the gas to claim from all payment channels and to pay all merchants now";
  if (await goesAhead(context, what, {}, true)) await control(context, options, { action: "settle" });
}

/** `conun pay hub notice TILL` */
export async function noticeCommand(context: Context, till: string, options: Options): Promise<void> {
  const line = idOf(till, "terminal");
  const what = `permanently stop accepting payments for the terminal ${line}`;
  if (await goesAhead(context, what, { till: line })) await control(context, options, { action: "notice", line });
}

/** `conun pay hub wind-down` */
export async function windDownCommand(context: Context, options: Options): Promise<void> {
  const what = "shut down the hub permanently: close all payment channels, and give all terminals notice";
  if (await goesAhead(context, what, {})) await control(context, options, { action: "windDown" });
}

async function control(context: Context, { hub }: Options, request: Parameters<HubAccount["control"]>[0]) {
  await using device = new Device(context);
  const { signal } = device;
  const wallet = await device.wallet();
  const status = await (await HubAccount.open(wallet, { hub, signal })).control(request, { signal });
  context.out.result({ ok: true, url: hub, ...status }, pairs(await statusRows(wallet, status)));
}

export async function statusRows(client: Client, status: HubStatus): Promise<Row[]> {
  const { windingDown, payments, purses, tills } = status;
  const money = status.tokens.map(async ({ address, held, unclaimed, uncollected, bound }): Promise<Row[]> => {
    const token = await getPayToken(client, address);
    const told = (amount: bigint): string => amountText(amount, token);
    const owed = `payment channels owe it ${told(unclaimed)}, it owes merchants ${told(uncollected)}`;
    const lines = tills.filter(({ line }) => line.token === address);
    return [
      ["holds", `${told(held)}, and ${told(bound)} as cover; ${owed}`],
      ...lines.map(({ id, line, total, room, stopped, endsAt }): Row => {
        const state = endsAt !== 0 ? `ends ${timeText(endsAt)}` : stopped ? "stopped" : `room for ${told(room)}`;
        return ["terminal", `${id} of ${line.merchant}: took ${told(total)}, ${state}`];
      }),
    ];
  });
  const isDone = tills.length === 0 && status.problems.length === 0;
  const ending = isDone ? "wound down: you can stop it" : "winding down: keep it running until it lists no terminals";
  return [
    ["account", status.address],
    ["state", windingDown ? ending : `open; it pays merchants next at ${timeText(status.settlesAt)}`],
    [
      "serves",
      `${count(purses, "payment channel")} and ${count(tills.length, "terminal")}; ${count(payments, "payment")} so far`,
    ],
    ["gas", `${roughAmount(status.coins, "down")} ${coinName(client.deployment)}`],
    ...(await Promise.all(money)).flat(),
    ...status.problems.map((problem): Row => ["problem", lineOf(problem)]),
  ];
}
