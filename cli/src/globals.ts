import { addNetworkOptions, collect } from "@conun/cli-kit/internal";
import type { TaskRuntime } from "@conun/sdk/internal";
import type { Command } from "commander";
import { CONFIG_KEYS, type Config, loadConfig } from "./config.ts";
import { type Output, processOutput } from "./output/output.ts";

export { collect };

export interface Context {
  readonly config: Config;
  readonly out: Output;
  /** Show what would be done; send nothing. */
  readonly dryRun: boolean;
  /** The job that the command is about, as it was typed. */
  readonly job?: string | undefined;
  readonly yes: boolean;
  /** Whether to print details that most users do not need. */
  readonly verbose: boolean;
  /** Aborted by ctrl-C and by SIGTERM. */
  readonly signal: AbortSignal;
  /** Replaces the SDK's default runtime. */
  readonly runtime?: TaskRuntime | undefined;
}

export function addGlobalOptions(command: Command): Command {
  return addNetworkOptions(command, "used for lists and past prices")
    .option("--market <address>", "an earlier market of a network that was upgraded")
    .option("--storage <url>", "storage service (repeatable)", collect)
    .option("--storage-token-file <file>", "file with the access token of the (first) storage service")
    .option("--wallet <file>", "file with the requester's encrypted key")
    .option("--password-file <file>", "file that holds the wallet's password")
    .option("--signer <url>", "external signer that holds the requester's key, instead of a wallet")
    .option("--signer-account <address>", "account to use, if the signer has several")
    .option("--max-fee <gwei>", "maximum price per unit of gas")
    .option("--con-price <money>", 'value of one CON in your currency, such as "45 KRW"')
    .option("--output <format>", "format of results on standard output: text or json")
    .option("--log-format <format>", "format of progress and errors on standard error: text or json")
    .option("--dry-run", "show what would be done, without sending anything")
    .option("--yes", "do not ask for confirmation")
    .option("--verbose", "print the details of a job's plan and progress; in a lab, also those of CON and the chain");
}

export function contextOf(command: Command, signal: AbortSignal): Context {
  const options: Record<string, unknown> = command.optsWithGlobals();
  const flagOf = (key: string) => options[key.replace(/_(.)/g, (_, letter: string) => letter.toUpperCase())];
  const flags = Object.fromEntries(CONFIG_KEYS.map((key) => [key, flagOf(key)]));
  const config = loadConfig(flags, options.config as string | undefined);
  return {
    config,
    out: processOutput(config.output, config.log_format),
    job: command.registeredArguments[0]?.name() === "job" ? command.args[0] : undefined,
    dryRun: options.dryRun === true,
    yes: options.yes === true,
    verbose: options.verbose === true,
    signal,
  };
}
