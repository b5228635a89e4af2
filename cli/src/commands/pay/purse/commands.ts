import { type Actions, whole } from "@conun/cli-kit/internal";
import type { Command } from "commander";
import type { Context } from "../../../globals.ts";

const TOKEN = "use the payment channel for this stablecoin (default: CON)";
const OFFLINE = "use only local data, without contacting the network";

/** Adds the commands of `conun pay` for customers. */
export function addPurseCommands(pay: Command, act: Actions<Context>): void {
  const command = (name: string, description: string): Command =>
    pay
      .command(name)
      .description(description)
      .option(
        "--purse <file>",
        "file with the payment channel's key and records (default: one per network and token in the data folder)",
      )
      .option("--hub <url>", "URL of the payment hub (default: the channel's hub, or the network's for a new channel)");

  pay
    .command("get")
    .description("show where to get CON")
    .action(act(async () => (await import("../get.ts")).getCommand));
  command(
    "deposit",
    "fund a payment channel that can pay any POS terminal of a hub; the wallet only signs and needs no gas",
  )
    .argument("<amount>", "amount, such as 20 or 1.5")
    .option("--token <address>", TOKEN)
    .action(act(async () => (await import("./deposit.ts")).depositCommand));
  command("balance", "show the payment channel's balance")
    .option("--token <address>", TOKEN)
    .option("--offline", OFFLINE)
    .action(act(async () => (await import("./balance.ts")).balanceCommand));
  command("history", "list the payment channel's payments, newest first")
    .option("--token <address>", TOKEN)
    .option("--offline", OFFLINE)
    .option("--limit <n>", "maximum number of payments to list", whole(1, 10_000), 20)
    .action(act(async () => (await import("./balance.ts")).historyCommand));
  command("order", "pay a POS terminal's order from the payment channel")
    .argument("<order>", "the order's link or code")
    .option("--offline", "sign offline, and show a code that the terminal forwards to the hub")
    .option("--again", "pay a standing order again")
    .action(act(async () => (await import("./order.ts")).orderCommand));
  command("confirm", "confirm a payment offline")
    .argument("<code>", "the guarantee code that the terminal shows")
    .option("--token <address>", TOKEN)
    .action(act(async () => (await import("./order.ts")).confirmCommand));
  command("cancel", "cancel a signed payment that has not reached the hub")
    .argument("<number>", "payment number, as listed by `pay history`", whole(1, Number.MAX_SAFE_INTEGER - 1))
    .option("--token <address>", TOKEN)
    .action(act(async () => (await import("./order.ts")).cancelCommand));
  command("withdraw", "close the payment channel and return its balance to the wallet")
    .option("--token <address>", TOKEN)
    .option("--without-hub", "withdraw on chain without the hub, which costs gas; run it now and again after 30 days")
    .action(act(async () => (await import("./withdraw.ts")).withdrawCommand));
  pay
    .command("lost")
    .description(
      "list the wallet's payment channels and POS terminals on all devices, or close one whose device is lost",
    )
    .argument("[id]", "id of the channel or terminal to close, or a prefix of it")
    .option("--hub <url>", "URL of their payment hub (default: the network's)")
    .option(
      "--without-hub",
      "find and close payment channels on chain without the hub, which costs gas; run it now and again after 30 days",
    )
    .action(act(async () => (await import("./lost.ts")).lostCommand));
}
