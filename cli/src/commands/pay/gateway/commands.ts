import { type Actions, collect, whole } from "@conun/worker-node/cli";
import { type Command, InvalidArgumentError, Option } from "commander";
import type { Context } from "../../../globals.ts";
import { GATEWAY_PORT } from "../defaults.ts";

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
    .description("sell computing by one HTTP call, for x402 payments, until ctrl-C")
    .option("--program <name=file>", "a program to offer; repeat it for several (default: primes)", collect)
    .option("--no-sent-programs", "run no programs that requests bring along")
    .option("--margin <percent>", "what is added to the costs", upTo(10_000), 20)
    .option(
      "--stablecoin <address[=rate]>",
      "a token to take beside CON, with what a CON is worth in it, else the network's price in USD; repeat it for several",
      collect,
    )
    .option("--check <share>", "share of the tasks that is computed again here, 0 to 1 (default: 0.02)", upTo(1))
    .option("--capacity <n>", "paid requests at once; further ones are told to come back", whole(1, 10_000), 256)
    .option("--host <address>", "address to listen on", "127.0.0.1")
    .option("--port <n>", "HTTP port", whole(0, 65535), GATEWAY_PORT)
    .option("--data-dir <folder>", "where its books are kept")
    .action(act(async () => (await import("./gateway.ts")).gatewayCommand));

  const schemes = ["batch-settlement", "exact", "auth-capture"];
  pay
    .command("fetch")
    .description("fetch an address, and pay what it asks for by x402; the answer goes to standard output")
    .argument("<url>", "an http(s) address")
    .option("--method <method>", "of HTTP (default: GET, with --data POST)")
    .option(
      "--data <text>",
      "the body, sent as JSON unless a header says otherwise; @FILE reads a file, @- standard input",
    )
    .option("--header <line>", 'such as "Accept: text/plain"; repeat it for several', collect)
    .option("--max <amount>", "pay no more for the request, and deposit no more than five times that; --yes needs it")
    .option("--token <address>", "what to pay in (default: CON)")
    .addOption(new Option("--scheme <scheme>", "how to pay (default: the first of these that can)").choices(schemes))
    .option("--refund", "buy nothing: ask this request's seller for what is left in the channel with it")
    .action(act(async () => (await import("./fetch.ts")).payFetchCommand));
}
