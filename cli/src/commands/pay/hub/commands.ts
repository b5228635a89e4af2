import { type Actions, collect, whole } from "@conun/worker-node/cli";
import { type Command, InvalidArgumentError } from "commander";
import type { Context } from "../../../globals.ts";
import { HUB_PORT, TOTAL_COVER } from "../defaults.ts";

/** Hundredths of a percent. */
function feeIn(text: string): number {
  if (/^\d{1,2}(\.\d{1,2})?$/.test(text)) return Math.round(Number(text) * 100);
  throw new InvalidArgumentError("It must be a number below 100 with two decimals at most, like 0.5.");
}

/** Adds `conun pay hub`. */
export function addHubCommands(pay: Command, act: Actions<Context>): void {
  const hub = pay
    .command("hub")
    .description("run a hub between purses and tills, with the wallet's money behind its guarantees, until ctrl-C")
    .option("--fee <percent>", "what it keeps of each payment at tills that open from now on (default: 0.5)", feeIn)
    .option("--cover <con>", "what a new till can take before the hub adds more (default: 100)")
    .option("--most-cover <con>", "what that grows to for a till that takes much (default: ten times --cover)")
    .option("--total-cover <con>", "what all tills together may bind, for 90 days after a notice", TOTAL_COVER)
    .option("--least-deposit <con>", "the hub pays the gas of each (default: 1)")
    .option("--least-payment <con>", "the hub stores each (default: a ten-thousandth of --least-deposit)")
    .option(
      "--stablecoin <address[,limit=amount]>",
      "a token to take beside CON, with its own limits by the names and defaults above, like 0x...,cover=20,total-cover=500; repeat it for several",
      collect,
    )
    .option("--merchant <address>", "only these may open tills; repeat it for several (default: anybody)", collect)
    .option("--tills-per-day <n>", "new tills (default: 20)", whole(0, 1_000_000))
    .option("--sends-per-day <n>", "deposits whose gas it pays, and as many refunds (default: 2000)", whole(0, 1e9))
    .option("--list-claims-per-day <n>", "claims of lists whose gas it pays (default: 500)", whole(0, 1e9))
    .option("--settle <hours>", "time between its payouts to merchants", whole(1, 168), 24)
    .option("--origin <url>", "a web page that may ask it; repeat it for several (default: all)", collect)
    .option("--host <address>", "address to listen on", "127.0.0.1")
    .option("--port <n>", "HTTP port", whole(0, 65535), HUB_PORT)
    .option("--data-dir <folder>", "where its journal is kept, without which it cannot claim what it is owed")
    .action(act(async () => (await import("./run.ts")).hubCommand));
  const command = (name: string, description: string): Command =>
    hub
      .command(name)
      .description(description)
      .option("--hub <url>", "where the hub of this wallet runs", `http://127.0.0.1:${HUB_PORT}`);

  command("status", "say what the hub holds, is owed and owes, and what fails").action(
    act(async () => (await import("./control.ts")).statusCommand),
  );
  command("settle", "claim from all purses and pay all merchants now").action(
    act(async () => (await import("./control.ts")).settleCommand),
  );
  command("notice", "take no more payments for a till; its cover comes back when it closes, or after 90 days")
    .argument("<till>", "its id, as the status lists it")
    .action(act(async () => (await import("./control.ts")).noticeCommand));
  command("wind-down", "end the hub for good: all purses get their rests, all tills notice").action(
    act(async () => (await import("./control.ts")).windDownCommand),
  );
}
