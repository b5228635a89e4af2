import { type Actions, whole } from "@conun/cli-kit/internal";
import type { Command } from "commander";
import type { Context } from "../../../globals.ts";

const AMOUNT = "amount in the terminal's token, such as 3.5";
const TEXT = "description of the sale: one line of at most 240 bytes";
const APP = "URL of the web app that opens the link";
const AT_ONCE = "skip the network lookup, which is slow without a connection";
const OFFLINE = "use only local data, without contacting the network";

/** Adds `conun pay till`. */
export function addTillCommands(pay: Command, act: Actions<Context>): void {
  const till = pay.command("till").description("accept payments with a POS terminal");
  const command = (name: string, description: string): Command =>
    till
      .command(name)
      .description(description)
      .option("--till <file>", "file with the terminal's key and records (default: one per network in the data folder)")
      .option(
        "--hub <url>",
        "URL of the payment hub (default: the terminal's hub, or the network's for a new terminal)",
      );

  command(
    "open",
    "set up this machine as a POS terminal that pays out to the wallet; the wallet signs once and needs no gas",
  )
    .option("--name <text>", "name that customers see next to the wallet's address; at most 48 bytes")
    .option("--token <address>", "stablecoin to accept instead of CON")
    .action(act(async () => (await import("./open.ts")).openCommand));
  till
    .command("approve")
    .description(
      "authorize a terminal on another device to sell for the wallet, and print the code that the device needs",
    )
    .argument("<request>", "the code that the new terminal shows")
    .action(act(async () => (await import("./open.ts")).approveCommand));
  command("charge", "show an order and wait for payment; meanwhile you can type or scan a phone's code")
    .argument("<amount>", AMOUNT)
    .argument("[text]", TEXT)
    .option("--app <url>", `show a link instead of the bare code: the ${APP}`)
    .option("--seconds <n>", "how long the order can be paid", whole(1, 86_400), 900)
    .option("--offline", AT_ONCE)
    .option("--no-wait", "print the order and exit")
    .action(act(async () => (await import("./charge.ts")).chargeCommand));
  command("take", "accept the code that a phone shows for an order of this terminal")
    .argument("<code>", "a guarantee, which works offline, or a payment")
    .option("--offline", AT_ONCE)
    .action(act(async () => (await import("./charge.ts")).takeCommand));
  command("link", "create a standing order that many customers can pay, with a link and an HTML button")
    .argument("<amount>", AMOUNT)
    .argument("[text]", TEXT)
    .requiredOption("--app <url>", APP)
    .option("--days <n>", "how long the order can be paid", whole(1, 3650), 365)
    .action(act(async () => (await import("./link.ts")).linkCommand));
  command("watch", "print each new sale, until ctrl-C")
    .option("--after <number>", "start after this sale (default: the last known sale)", whole(0, 2 ** 48))
    .action(act(async () => (await import("./books.ts")).watchCommand));
  command("status", "show the terminal's takings, remaining capacity and recent sales")
    .option("--offline", OFFLINE)
    .option("--limit <n>", "number of sales to list", whole(0, 10_000), 10)
    .action(act(async () => (await import("./books.ts")).statusCommand));
  command("day", "print a day's sales and refunds as CSV")
    .argument("[day]", "date, such as 2026-12-24 (default: today)")
    .option("--time-zone <name>", "time zone, such as Asia/Seoul (default: this machine's)")
    .option("--offline", OFFLINE)
    .action(act(async () => (await import("./books.ts")).dayCommand));
  command("refund", "refund a sale to the customer's wallet, from the takings or else from the merchant's wallet")
    .argument("<sale>", "sale number or id")
    .option("--amount <amount>", "amount to refund (default: all that is left)")
    .option("--ref <text>", "idempotency key of the refund; required for a second refund of the same amount")
    .option("--without-hub", "send the refund from the wallet, which costs gas")
    .action(act(async () => (await import("./refund.ts")).refundCommand));
  command("export", "print the guarantee for all takings; anyone can use it to collect them for the merchant")
    .option("--offline", OFFLINE)
    .action(act(async () => (await import("./collect.ts")).exportCommand));
  command("collect", "pay out the takings to the merchant without the hub; any wallet with gas can do this")
    .argument("[code]", "output of `pay till export` (default: this machine's terminal)")
    .action(act(async () => (await import("./collect.ts")).collectCommand));
  command("close", "close the terminal permanently; the hub pays out its takings").action(
    act(async () => (await import("./collect.ts")).closeCommand),
  );
}
