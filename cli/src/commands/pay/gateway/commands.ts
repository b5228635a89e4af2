import { type Actions, collect, whole } from "@conun/cli-kit/internal";
import { FIELDS } from "@conun/sdk/internal/request";
import { type Command, InvalidArgumentError, Option } from "commander";
import type { Context } from "../../../globals.ts";
import { parserOf } from "../../job/flags.ts";
import { amount } from "../../job/options.ts";
import { GATEWAY_PORT } from "../defaults.ts";
import { trustedProxyOption } from "./proxy-option.ts";

function upTo(most: number): (text: string) => number {
  return (text) => {
    if (/^\d+(\.\d+)?$/.test(text) && Number(text) <= most) return Number(text);
    throw new InvalidArgumentError(`It must be a number from 0 to ${most}.`);
  };
}

/** Adds `conun gateway`, and `conun pay fetch`. */
export function addGatewayCommands(program: Command, pay: Command, act: Actions<Context>): void {
  program
    .command("gateway")
    .description("run an HTTP gateway that sells computation for x402 payments, until ctrl-C")
    .option("--program <name=file>", "a program to offer (repeatable; default: primes)", collect)
    .option("--no-sent-programs", "reject programs sent with requests")
    .option("--margin <percent>", "margin added to the cost", upTo(10_000), 20)
    .option(
      "--stablecoin <address[=rate]>",
      "a token to accept besides CON, with the price of one CON in it (repeatable; default rate: the network's price in USD)",
      collect,
    )
    .option("--check <share>", "fraction of tasks to recompute here as spot checks, 0 to 1 (default: 0.02)", upTo(1))
    .option(
      "--confidence <probability>",
      "probability, such as 0.99, that the spot checks catch a worker that is wrong in a tenth of a job's results",
      parserOf(FIELDS.confidence),
    )
    .option(
      "--max-coins <amount>",
      "maximum native tokens for challenging the wrong results of one job (default: until challenges have lost the job's budget)",
      amount,
    )
    .option(
      "--capacity <n>",
      "maximum concurrent paid requests; further clients are asked to retry",
      whole(1, 10_000),
      256,
    )
    .option("--url <url>", "public URL of the gateway, if it is behind a proxy")
    .addOption(trustedProxyOption())
    .option("--host <address>", "address to listen on", "127.0.0.1")
    .option("--port <n>", "HTTP port", whole(0, 65535), GATEWAY_PORT)
    .option("--data-dir <folder>", "folder for the gateway's records")
    .action(act(async () => (await import("./gateway.ts")).gatewayCommand));

  const schemes = ["batch-settlement", "exact", "auth-capture"];
  pay
    .command("fetch")
    .description("fetch a URL, pay its x402 price, and write the response to standard output")
    .argument("<url>", "an http(s) URL")
    .option("--method <method>", "HTTP method (default: GET, or POST with --data)")
    .option(
      "--data <text>",
      "request body, sent as JSON unless a header says otherwise; @FILE reads a file, @- reads standard input",
    )
    .option("--header <line>", 'request header, such as "Accept: text/plain" (repeatable)', collect)
    .option("--max <amount>", "maximum price of the request; a deposit is at most five times this; required with --yes")
    .option("--token <address>", "token to pay with (default: CON)")
    .addOption(
      new Option("--scheme <scheme>", "payment scheme (default: the first of these that works)").choices(schemes),
    )
    .option("--refund", "buy nothing; ask this URL's seller to refund the rest of your payment channel")
    .action(act(async () => (await import("./fetch.ts")).payFetchCommand));
}
