import { type Actions, whole } from "@conun/cli-kit/internal";
import type { Command } from "commander";
import type { Context } from "../../../globals.ts";
import { trustedProxyOption } from "../gateway/proxy-option.ts";

/** Adds `conun pay shop`, `conun pay orders` and `conun pay door`. */
export function addShopCommands(pay: Command, act: Actions<Context>): void {
  pay
    .command("shop")
    .description("run a web shop for files, tickets and goods, until ctrl-C")
    .argument("<file>", "TOML file that lists the items for sale")
    .option("--example", "write an example shop file and a sample article, then exit")
    .option("--app <url>", "URL of the web app; lets customers pay from a payment channel")
    .option("--hub <url>", "payment hub at which the shop acts as a POS terminal (default: the network's)")
    .option("--url <url>", "public URL of the shop, if it is behind a proxy")
    .addOption(trustedProxyOption())
    .option("--host <address>", "address to listen on", "127.0.0.1")
    .option("--port <n>", "HTTP port", whole(0, 65535), 8404)
    .option("--data-dir <folder>", "folder for the shop's records")
    .action(act(async () => (await import("./shop.ts")).shopCommand));

  const orders = pay.command("orders").description("manage the orders of a shop that runs on this machine");
  const add = (name: string, description: string): Command =>
    orders.command(name).description(description).option("--shop <file>", "the shop's TOML file", "shop.toml");
  const number = ["<order>", "order number", whole(1, Number.MAX_SAFE_INTEGER)] as const;
  add("list", "list orders that need action")
    .option("--all", "list all paid orders, including files and tickets")
    .action(act(async () => (await import("./orders.ts")).listOrders));
  add("capture", "capture the escrowed payment for goods, before you ship them")
    .argument(...number)
    .action(act(async () => (await import("./orders.ts")).captureOrder));
  add("void", "cancel an uncaptured order for goods and refund it in full")
    .argument(...number)
    .action(act(async () => (await import("./orders.ts")).voidOrder));
  add("refund", "refund an order, once; even a partial refund revokes its file or ticket")
    .argument(...number)
    .option("--amount <amount>", "amount to refund (default: the full price)")
    .action(act(async () => (await import("./orders.ts")).refundOrder));
  add("refunded", "print the list of refunded tickets, for `conun pay door --refunded`").action(
    act(async () => (await import("./orders.ts")).refundedTickets),
  );

  pay
    .command("door")
    .description("check tickets offline, one code per line of standard input, and admit each once")
    .requiredOption("--key <key>", "the shop's public ticket key")
    .requiredOption("--event <id>", "event id, as in the shop's file")
    .option("--door <name>", "name of this door; no other machine may use the same name", "main")
    .option("--refunded <file>", "list of refunded tickets; reloaded when it changes")
    .option("--data-dir <folder>", "folder for the record of admitted tickets")
    .action(act(async () => (await import("./door.ts")).doorCommand));
}
