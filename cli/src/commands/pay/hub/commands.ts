import { type Actions, collect, whole } from "@conun/cli-kit/internal";
import { type Command, InvalidArgumentError } from "commander";
import type { Context } from "../../../globals.ts";
import { HUB_PORT, TOTAL_COVER } from "../defaults.ts";
import { trustedProxyOption } from "../gateway/proxy-option.ts";

/** Hundredths of a percent. */
function feeIn(text: string): number {
  if (/^\d{1,2}(\.\d{1,2})?$/.test(text)) return Math.round(Number(text) * 100);
  throw new InvalidArgumentError("It must be a number below 100 with two decimals at most, like 0.5.");
}

/** Adds `conun pay hub`. */
export function addHubCommands(pay: Command, act: Actions<Context>): void {
  const hub = pay
    .command("hub")
    .description(
      "run a payment hub between payment channels and POS terminals, backed by the wallet's funds, until ctrl-C",
    )
    .option("--fee <percent>", "fee on each payment, for terminals opened from now on (default: 0.5)", feeIn)
    .option(
      "--cover <con>",
      "initial cover: how much a new terminal can accept before the hub adds more (default: 100)",
    )
    .option("--most-cover <con>", "maximum cover for a busy terminal (default: ten times --cover)")
    .option(
      "--total-cover <con>",
      "maximum cover for all terminals together; cover stays locked for up to 90 days after a notice",
      TOTAL_COVER,
    )
    .option("--least-deposit <con>", "minimum deposit, since the hub pays the gas for each (default: 1)")
    .option(
      "--least-payment <con>",
      "minimum payment, since the hub stores each (default: a ten-thousandth of --least-deposit)",
    )
    .option(
      "--stablecoin <address[,limit=amount]>",
      "a token to accept besides CON, with its own limits (names and defaults as above), such as 0x...,cover=20,total-cover=500 (repeatable)",
      collect,
    )
    .option("--merchant <address>", "allow this merchant to open terminals (repeatable)", collect)
    .option("--open", "allow anyone to open terminals, and so to lock the hub's funds up to --total-cover")
    .option("--tills-per-day <n>", "maximum new terminals per day (default: 20)", whole(0, 1_000_000))
    .option(
      "--sends-per-day <n>",
      "maximum deposits per day whose gas the hub pays; the same limit applies to refunds (default: 2000)",
      whole(0, 1e9),
    )
    .option(
      "--list-claims-per-day <n>",
      "maximum payout claims per day whose gas the hub pays (default: 500)",
      whole(0, 1e9),
    )
    .option("--settle <hours>", "interval between payouts to merchants", whole(1, 168), 24)
    .option(
      "--keep-days <n>",
      "days for which a payment is kept and can be refunded (default: 400)",
      whole(100, 36_500),
    )
    .option("--origin <url>", "web origin that may call the hub (repeatable; default: all)", collect)
    .addOption(trustedProxyOption())
    .option("--host <address>", "address to listen on", "127.0.0.1")
    .option("--port <n>", "HTTP port", whole(0, 65535), HUB_PORT)
    .option(
      "--data-dir <folder>",
      "folder for the hub's journal; without the journal, the hub cannot claim what it is owed",
    )
    .action(act(async () => (await import("./run.ts")).hubCommand));
  const command = (name: string, description: string): Command =>
    hub
      .command(name)
      .description(description)
      .option("--hub <url>", "URL of this wallet's payment hub", `http://127.0.0.1:${HUB_PORT}`);

  command("status", "show the hub's balances, receivables, debts and failures").action(
    act(async () => (await import("./control.ts")).statusCommand),
  );
  command("settle", "claim from all payment channels and pay all merchants now").action(
    act(async () => (await import("./control.ts")).settleCommand),
  );
  command("notice", "stop accepting payments for a POS terminal; its cover returns when it closes, or after 90 days")
    .argument("<till>", "terminal id, as listed by `pay hub status`")
    .action(act(async () => (await import("./control.ts")).noticeCommand));
  command(
    "wind-down",
    "shut down the hub permanently: refund all payment channels and give all terminals notice",
  ).action(act(async () => (await import("./control.ts")).windDownCommand));
}
