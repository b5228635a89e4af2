import { type Actions, whole } from "@conun/worker-node/cli";
import type { Command } from "commander";
import type { Context } from "../../../globals.ts";

/** Adds `conun pay shop`, `conun pay orders` and `conun pay door`. */
export function addShopCommands(pay: Command, act: Actions<Context>): void {
  pay
    .command("shop")
    .description("sell files, tickets and goods on the web, until ctrl-C")
    .argument("<file>", "says what is sold, in TOML")
    .option("--example", "sell nothing: write an example to the file, and an article beside it")
    .option("--app <url>", "address of the web app; with it, people can pay with a purse")
    .option("--hub <url>", "the hub at which the shop is a till; default: the network's")
    .option("--url <url>", "where the public reaches the shop, if that is a proxy")
    .option("--host <address>", "address to listen on", "127.0.0.1")
    .option("--port <n>", "HTTP port", whole(0, 65535), 8404)
    .option("--data-dir <folder>", "where its books are kept")
    .action(act(async () => (await import("./shop.ts")).shopCommand));

  const orders = pay.command("orders").description("see to the orders of a shop that runs on this machine");
  const add = (name: string, description: string): Command =>
    orders
      .command(name)
      .description(description)
      .option("--shop <file>", "the file that the shop runs with", "shop.toml");
  const number = ["<order>", "its number", whole(1, Number.MAX_SAFE_INTEGER)] as const;
  add("list", "list the orders that wait for you")
    .option("--all", "all that were paid, files and tickets too")
    .action(act(async () => (await import("./orders.ts")).listOrders));
  add("capture", "take the money of goods out of the escrow; then ship them")
    .argument(...number)
    .action(act(async () => (await import("./orders.ts")).captureOrder));
  add("void", "cancel goods that are not captured, and give all their money back")
    .argument(...number)
    .action(act(async () => (await import("./orders.ts")).voidOrder));
  add("refund", "pay an order back, once; any refund, also of a part, ends its file or ticket")
    .argument(...number)
    .option("--amount <amount>", "a part of the price; default: all")
    .action(act(async () => (await import("./orders.ts")).refundOrder));
  add("refunded", "print the list of refunded tickets, for `conun pay door --refunded`").action(
    act(async () => (await import("./orders.ts")).refundedTickets),
  );

  pay
    .command("door")
    .description("check tickets without a connection, a code in each line of standard input, and let each in once")
    .requiredOption("--key <key>", "the shop's public ticket key")
    .requiredOption("--event <id>", "the event, as the shop's file calls it")
    .option("--door <name>", "this door, which no other machine may be", "main")
    .option("--refunded <file>", "the list of refunded tickets; it is read again when it changes")
    .option("--data-dir <folder>", "where it remembers who came in")
    .action(act(async () => (await import("./door.ts")).doorCommand));
}
