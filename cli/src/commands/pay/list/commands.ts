import type { Actions } from "@conun/cli-kit/internal";
import { type Command, Option } from "commander";
import type { Context } from "../../../globals.ts";
import { addressIn, whole } from "../../job/options.ts";

const LIST = "a row's claim code or link, a list id, or a list file";
const TOKEN = "address of a stablecoin (default: CON)";

/** Adds `conun pay list`. */
export function addListCommands(pay: Command, act: Actions<Context>): void {
  const list = pay
    .command("list")
    .description("send and claim bulk payouts: one transaction pays a table of addresses and amounts");
  list
    .command("send")
    .description("validate a table, show its total, and pay it after confirmation; repeating the command pays nothing")
    .argument("<table>", "CSV with the columns address, amount and optionally message; at most 100,000 rows")
    .option("--token <address>", TOKEN, addressIn)
    .option(
      "--key <text>",
      "idempotency key; a new key pays all rows, even those that were paid before (default: derived from its addresses and amounts)",
    )
    .option("--days <n>", "claim period, after which you can reclaim the rest (default: 90)", whole(1, 365))
    .option("--address-column <name>", "column with addresses or pay codes (default: detected by name)")
    .option("--amount-column <name>", "column with amounts (default: detected by name)")
    .option("--message-column <name>", 'column with messages (default: the column named "message")')
    .addOption(new Option("--no-messages", "send no messages").conflicts("messageColumn"))
    .addOption(
      new Option("--decimal <mark>", "decimal separator, for ambiguous amounts such as 1,250").choices([
        "point",
        "comma",
      ]),
    )
    .option(
      "--currency <symbol>",
      "confirm that the amounts are in the paid token, although the table names another currency",
    )
    .option(
      "--separate-numbers",
      "confirm that a number beside the amount is a separate value, not the rest of 1,250 or 12,50",
    )
    .option("--allow-repeats", "allow several rows for the same address, and pay each")
    .option(
      "--header-line <n>",
      "line number of the header (default: the first line below any titles)",
      whole(1, 1_000_000),
    )
    .option(
      "--encoding <name>",
      "encoding of the table, such as cp949 or cp1252 (default: UTF-8, or as its byte order mark indicates)",
    )
    .option("--app <url>", "URL of the web app; each recipient gets a link to it with the claim code")
    .option("--out <folder>", "folder for the list file and the claim codes (default: next to the table)")
    .action(act(async () => (await import("./send.ts")).listSend));
  list
    .command("show")
    .description(
      "show a list's status, or one row with its message; without an argument, show the lists that the account has paid",
    )
    .argument("[list]", LIST)
    .action(act(async () => (await import("./show.ts")).listShow));
  list
    .command("inbox")
    .description("find payouts to the account and read their messages")
    .option("--address <address>", "look up another account, without its messages", addressIn)
    .option("--days <n>", "how many days to look back (default: 365)", whole(1, 3650))
    .action(act(async () => (await import("./inbox.ts")).listInbox));
  list
    .command("claim")
    .description("claim the row that a code identifies, or else the account's own rows; anyone can call this")
    .argument("[list]", `${LIST} (default: all lists that pay the account)`)
    .option("--all", "claim all unclaimed rows of the list, 64 per transaction, at your expense")
    .option("--address <address>", "claim another account's rows", addressIn)
    .option("--token <address>", `without a list: ${TOKEN}`, addressIn)
    .addOption(new Option("--hub <url>", "payment hub that submits the claim and pays its gas").conflicts("all"))
    .action(act(async () => (await import("./claim.ts")).listClaim));
  list
    .command("keep")
    .description("store a list's rows again, before storage drops them or in another storage service")
    .argument("<list>", LIST)
    .option("--watch", "keep running, and renew storage until the list expires")
    .action(act(async () => (await import("./keep.ts")).listKeep));
  list
    .command("reclaim")
    .description("reclaim the unclaimed funds of an expired list")
    .argument("<list>", LIST)
    .action(act(async () => (await import("./reclaim.ts")).listReclaim));
  list
    .command("code")
    .description("print the account's pay code; payers use it instead of the address to send messages")
    .action(act(async () => (await import("./inbox.ts")).listCode));
}
