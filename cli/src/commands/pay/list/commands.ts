import type { Actions } from "@conun/worker-node/cli";
import { type Command, Option } from "commander";
import type { Context } from "../../../globals.ts";
import { addressIn, whole } from "../../job/options.ts";

const LIST = "a row's code or link, a list's id, or its file";
const TOKEN = "address of a stablecoin; default: CON";

/** Adds `conun pay list`. */
export function addListCommands(pay: Command, act: Actions<Context>): void {
  const list = pay
    .command("list")
    .description("pay a table of addresses and amounts by one transaction, and be paid so");
  list
    .command("send")
    .description("check a table, say what it pays, ask, and pay it; the same command again pays nothing")
    .argument("<table>", "CSV with the columns address, amount and perhaps message; 100,000 rows at most")
    .option("--token <address>", TOKEN, addressIn)
    .option(
      "--key <text>",
      "each key pays once, so a new one pays the same table again; default: its addresses and amounts",
    )
    .option("--days <n>", "time to claim, after which you may take the rest back; 90", whole(1, 365))
    .option("--address-column <name>", "the column with addresses or pay codes; found by its name")
    .option("--amount-column <name>", "the column with amounts; found by its name")
    .option("--message-column <name>", 'the column with messages; the one called "message"')
    .addOption(new Option("--no-messages", "send no messages").conflicts("messageColumn"))
    .addOption(
      new Option("--decimal <mark>", "what begins the decimals, where 1,250 leaves a doubt").choices([
        "point",
        "comma",
      ]),
    )
    .option("--allow-repeats", "pay each row of an address that has several")
    .option("--header-line <n>", "line that names the columns; the first one below titles", whole(1, 1_000_000))
    .option("--encoding <name>", "of the table, such as cp949 or cp1252; UTF-8, or what its byte order mark says")
    .option("--app <url>", "address of the web app: each receiver gets a link to it beside its code")
    .option("--out <folder>", "where the list's file and the receivers' codes are written; beside the table")
    .action(act(async () => (await import("./send.ts")).listSend));
  list
    .command("show")
    .description("say how a list stands, or a row with its message; without one, list those that the account has paid")
    .argument("[list]", LIST)
    .action(act(async () => (await import("./show.ts")).listShow));
  list
    .command("inbox")
    .description("find what lists pay the account, and read their messages")
    .option("--address <address>", "another account, without its messages", addressIn)
    .option("--days <n>", "how far to look back; 365", whole(1, 3650))
    .action(act(async () => (await import("./inbox.ts")).listInbox));
  list
    .command("claim")
    .description("send rows their money: the one that a code names, else the account's own; anyone may")
    .argument("[list]", `${LIST}; default: all that pay the account`)
    .option("--all", "all rows of the list that are not claimed, 64 in a transaction, at your cost")
    .option("--address <address>", "the rows of another account", addressIn)
    .option("--token <address>", `without a list: ${TOKEN}`, addressIn)
    .addOption(new Option("--hub <url>", "a hub that sends the claim and pays its gas").conflicts("all"))
    .action(act(async () => (await import("./claim.ts")).listClaim));
  list
    .command("keep")
    .description("store a list's rows again, where storage would drop them before its end, or in another storage")
    .argument("<list>", LIST)
    .option("--watch", "stay, and do so in time until the list is over")
    .action(act(async () => (await import("./keep.ts")).listKeep));
  list
    .command("reclaim")
    .description("take back what nobody has claimed of a list that is over")
    .argument("<list>", LIST)
    .action(act(async () => (await import("./reclaim.ts")).listReclaim));
  list
    .command("code")
    .description("say the account's pay code: in place of its address, it lets payers write to it")
    .action(act(async () => (await import("./inbox.ts")).listCode));
}
