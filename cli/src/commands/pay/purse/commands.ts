import { type Actions, whole } from "@conun/worker-node/cli";
import type { Command } from "commander";
import type { Context } from "../../../globals.ts";

const TOKEN = "of the purse in this stablecoin (default: CON)";
const OFFLINE = "ask nobody: tell what this machine knows";

/** Adds the commands of `conun pay` for customers. */
export function addPurseCommands(pay: Command, act: Actions<Context>): void {
  const command = (name: string, description: string): Command =>
    pay
      .command(name)
      .description(description)
      .option(
        "--purse <file>",
        "the purse's key and books (default: one for each network and token in the data folder)",
      )
      .option("--hub <url>", "address of its hub (default: the one that it knows; for a new purse the network's)");

  pay
    .command("get")
    .description("say where CON can be had")
    .action(act(async () => (await import("../get.ts")).getCommand));
  command("deposit", "fill a purse that pays at all tills of a hub; the wallet only signs, and needs no coins")
    .argument("<amount>", "like 20 or 1.5")
    .option("--token <address>", TOKEN)
    .action(act(async () => (await import("./deposit.ts")).depositCommand));
  command("balance", "say what the purse holds")
    .option("--token <address>", TOKEN)
    .option("--offline", OFFLINE)
    .action(act(async () => (await import("./balance.ts")).balanceCommand));
  command("history", "list the purse's payments, the newest first")
    .option("--token <address>", TOKEN)
    .option("--offline", OFFLINE)
    .option("--limit <n>", "so many at most", whole(1, 10_000), 20)
    .action(act(async () => (await import("./balance.ts")).historyCommand));
  command("order", "pay a till's order out of the purse")
    .argument("<order>", "its link or its code")
    .option("--offline", "ask nobody: sign, and show a code that the till brings to the hub")
    .option("--again", "pay a standing order that this purse has paid before")
    .action(act(async () => (await import("./order.ts")).orderCommand));
  command("confirm", "learn without a connection that a payment is paid")
    .argument("<code>", "the guarantee that the till shows")
    .option("--token <address>", TOKEN)
    .action(act(async () => (await import("./order.ts")).confirmCommand));
  command("cancel", "have the hub refuse a payment that was signed and has not reached it")
    .argument("<number>", "the payment's, in the history", whole(1, Number.MAX_SAFE_INTEGER - 1))
    .option("--token <address>", TOKEN)
    .action(act(async () => (await import("./order.ts")).cancelCommand));
  command("withdraw", "close the purse, and take its rest back to the wallet")
    .option("--token <address>", TOKEN)
    .option("--without-hub", "by the chain alone, which takes coins for gas: run it now, and again after 30 days")
    .action(act(async () => (await import("./withdraw.ts")).withdrawCommand));
  pay
    .command("lost")
    .description("list the wallet's purses and tills on all devices, or close one whose device is lost")
    .argument("[id]", "the one to close; its first digits are enough")
    .option("--hub <url>", "address of their hub (default: the network's)")
    .option(
      "--without-hub",
      "purses by the chain alone, which takes coins for gas: run it now, and again after 30 days",
    )
    .action(act(async () => (await import("./lost.ts")).lostCommand));
}
