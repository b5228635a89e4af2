import {
  addNetworkOptions,
  configuredNetwork,
  noticesTo,
  type Output,
  type OutputFormat,
  processOutput,
  withClient,
} from "@conun/cli-kit/internal";
import type { Client } from "@conun/sdk";
import type { NetworkDefinition } from "@conun/sdk/internal/node";
import { type Command, Option } from "commander";
import { type LoadedConfig, loadConfig } from "../config/load.ts";

export interface CommandContext {
  readonly loaded: LoadedConfig;
  readonly out: Output;
  readonly yes: boolean;
  /** Whether a lab's machine also shows stake, pay and the chain. */
  readonly verbose?: boolean;
  /** Fires at the first ctrl-C or SIGTERM. */
  readonly signal: AbortSignal;
}

export function addGlobalOptions(command: Command): Command {
  return addNetworkOptions(command, "the source of earnings history")
    .option("--state-dir <folder>", "directory for the journal and outputs")
    .option("--key <file>", "the operator's encrypted key file")
    .option("--password-file <file>", "file that holds the password of the operator's key")
    .option("--signer <url>", "external signer that holds the operator's key, instead of a key file")
    .option("--signer-account <address>", "the operator's account at the signer, if it has several")
    .addOption(new Option("--output <format>", "output format").choices(["text", "json"]).default("text"))
    .option("--yes", "do not ask for confirmation")
    .option("--verbose", "in a lab, also show stake, pay and the chain, and print the whole log in a terminal");
}

/** For a command that must also work if the configuration is invalid. */
export type BareContext = Omit<CommandContext, "loaded">;

export function bareContextOf(command: Command, signal: AbortSignal): BareContext {
  const { output, yes, verbose }: Record<string, unknown> = command.optsWithGlobals();
  return { out: processOutput(output as OutputFormat), yes: yes === true, verbose: verbose === true, signal };
}

export function contextOf(command: Command, signal: AbortSignal, load = loadConfig): CommandContext {
  const options: Record<string, unknown> = command.optsWithGlobals();
  const flags = {
    network: options.network,
    rpc: options.rpc,
    subgraph: options.subgraph,
    deployment: options.deployment,
    state_dir: options.stateDir,
    "key.file": options.key,
    "key.password_file": options.passwordFile,
    "key.signer": options.signer,
    "key.account": options.signerAccount,
    "work.cores": options.cores,
    "log.level": options.logLevel,
    "watch.share": options.share,
    "watch.coins_per_con": options.coinsPerCon,
    "cost.per_kwh": options.pricePerKwh,
    "cost.watts": options.watts,
    "cost.con_price": options.conPrice,
    "fleet.enabled": options.fleet === undefined ? undefined : true,
    "fleet.host": typeof options.fleet === "string" ? options.fleet : undefined,
    "public.enabled": options.public === undefined ? undefined : true,
    "public.url": options.public,
    "phones.enabled": options.phones === undefined ? undefined : true,
    "phones.host": typeof options.phones === "string" ? options.phones : undefined,
  };
  const loaded = load({ file: options.config as string | undefined, flags });
  return { loaded, ...bareContextOf(command, signal) };
}

/** @param context Hears of its members, and ends the wait for them. */
export function networkOf(
  { config: { network, rpc, subgraph, deployment } }: LoadedConfig,
  context?: { readonly out: Pick<Output, "note">; readonly signal: AbortSignal },
): Promise<NetworkDefinition> {
  return configuredNetwork(
    { network, rpc, subgraph, deployment },
    // A worker's invitation is in its configuration, and must not replace the one that `conun` uses.
    { savesInvitation: false, ...(context && { ...noticesTo(context.out), signal: context.signal }) },
  );
}

/** Connects to the configured network for as long as `use` takes, and only reads. */
export async function reading<T>(context: CommandContext, use: (client: Client) => Promise<T>): Promise<T> {
  const { loaded, out, signal } = context;
  return withClient({ ...(await networkOf(loaded, context)), pool: noticesTo(out), signal }, use);
}
