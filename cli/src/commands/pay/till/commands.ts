import { type Actions, whole } from "@conun/worker-node/cli";
import type { Command } from "commander";
import type { Context } from "../../../globals.ts";

const AMOUNT = "like 3.5, in the till's token";
const TEXT = "what is sold: one line of 120 bytes at most";
const APP = "address of the web app, in which the link opens";
const AT_ONCE = "do not look for the network first, which takes a while without a connection";
const OFFLINE = "ask nobody: tell what this machine knows";

/** Adds `conun pay till`. */
export function addTillCommands(pay: Command, act: Actions<Context>): void {
  const till = pay.command("till").description("take payments as a merchant");
  const command = (name: string, description: string): Command =>
    till
      .command(name)
      .description(description)
      .option("--till <file>", "the till's key and books (default: one for each network in the data folder)")
      .option("--hub <url>", "address of its hub (default: the one that it knows; for a new till the network's)");

  command("open", "make this machine a till that pays to the wallet, which signs once and needs no coins")
    .option("--name <text>", "what customers read beside the wallet's address; 48 bytes at most")
    .option("--token <address>", "a stablecoin that it takes in place of CON")
    .action(act(async () => (await import("./open.ts")).openCommand));
  till
    .command("approve")
    .description("let a till on another device sell for the wallet; prints what that device asks for")
    .argument("<request>", "the code that the new till shows")
    .action(act(async () => (await import("./open.ts")).approveCommand));
  command("charge", "show an order and wait until it is paid; a phone's code may be typed or scanned meanwhile")
    .argument("<amount>", AMOUNT)
    .argument("[text]", TEXT)
    .option("--app <url>", `show a link in place of the bare code: the ${APP}`)
    .option("--seconds <n>", "for how long it can be paid", whole(1, 86_400), 900)
    .option("--offline", AT_ONCE)
    .option("--no-wait", "print the order and return at once")
    .action(act(async () => (await import("./charge.ts")).chargeCommand));
  command("take", "take the code that a phone shows for an order of this till")
    .argument("<code>", "a guarantee, which needs no connection, or a payment")
    .option("--offline", AT_ONCE)
    .action(act(async () => (await import("./charge.ts")).takeCommand));
  command("link", "make a standing order that many can pay: its link, and a button for a web page")
    .argument("<amount>", AMOUNT)
    .argument("[text]", TEXT)
    .requiredOption("--app <url>", APP)
    .option("--days <n>", "for how long it can be paid", whole(1, 3650), 365)
    .action(act(async () => (await import("./link.ts")).linkCommand));
  command("watch", "print each sale as it comes, until ctrl-C")
    .option("--after <number>", "begin behind this sale (default: the last one that it knows)", whole(0, 2 ** 48))
    .action(act(async () => (await import("./books.ts")).watchCommand));
  command("status", "say what the till has taken and can still take, and list its last sales")
    .option("--offline", OFFLINE)
    .option("--limit <n>", "so many sales", whole(0, 10_000), 10)
    .action(act(async () => (await import("./books.ts")).statusCommand));
  command("day", "print a day's sales and refunds as CSV")
    .argument("[day]", "like 2026-12-24 (default: today)")
    .option("--time-zone <name>", "like Asia/Seoul (default: this machine's)")
    .option("--offline", OFFLINE)
    .action(act(async () => (await import("./books.ts")).dayCommand));
  command("refund", "pay a sale back to the customer's wallet: out of takings, else out of the merchant's wallet")
    .argument("<sale>", "its number, or its id")
    .option("--amount <amount>", "a part of it (default: all that is left)")
    .option("--ref <text>", "names this refund, which is paid once; a second one of the same amount needs it")
    .option("--without-hub", "the wallet sends it, which takes coins for gas")
    .action(act(async () => (await import("./refund.ts")).refundCommand));
  command("export", "print the guarantee of all takings: with it anybody collects them for the merchant")
    .option("--offline", OFFLINE)
    .action(act(async () => (await import("./collect.ts")).exportCommand));
  command("collect", "have the takings paid to the merchant without the hub; any wallet with coins for gas can")
    .argument("[code]", "what `export` printed (default: this machine's till)")
    .action(act(async () => (await import("./collect.ts")).collectCommand));
  command("close", "end the till for good; the hub pays out its takings").action(
    act(async () => (await import("./collect.ts")).closeCommand),
  );
}
