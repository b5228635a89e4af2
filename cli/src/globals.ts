import { addNetworkOptions, collect } from "@conun/worker-node/cli";
import type { Command } from "commander";
import { CONFIG_KEYS, type Config, loadConfig } from "./config.ts";
import { type Output, processOutput } from "./output/output.ts";

export { collect };

export interface Context {
  readonly config: Config;
  readonly out: Output;
  /** Show what would be done; send nothing. */
  readonly dryRun: boolean;
  readonly yes: boolean;
  /** Aborted by ctrl-C and by SIGTERM. */
  readonly signal: AbortSignal;
}

export function addGlobalOptions(command: Command): Command {
  return addNetworkOptions(command, "lists and prices of the past come from it")
    .option("--storage <url>", "storage service; repeat it for several", collect)
    .option("--storage-token-file <file>", "file with the token of the (first) storage service")
    .option("--wallet <file>", "encrypted key of the requester")
    .option("--password-file <file>", "file that holds the wallet's password")
    .option("--signer <url>", "external signer that has the requester's key, in place of a wallet")
    .option("--signer-account <address>", "the requester's account there, if it has several")
    .option("--max-fee <gwei>", "never pay more for a unit of gas")
    .option("--con-price <money>", 'what a CON is worth to you, such as "45 KRW"')
    .option("--output <format>", "text or json (results, on standard output)")
    .option("--log-format <format>", "text or json (progress and errors, on standard error)")
    .option("--dry-run", "show what would be done, send nothing")
    .option("--yes", "do not ask for confirmation");
}

export function contextOf(command: Command, signal: AbortSignal): Context {
  const options: Record<string, unknown> = command.optsWithGlobals();
  const flagOf = (key: string) => options[key.replace(/_(.)/g, (_, letter: string) => letter.toUpperCase())];
  const flags = Object.fromEntries(CONFIG_KEYS.map((key) => [key, flagOf(key)]));
  const config = loadConfig(flags, options.config as string | undefined);
  return {
    config,
    out: processOutput(config.output, config.log_format),
    dryRun: options.dryRun === true,
    yes: options.yes === true,
    signal,
  };
}
