import { type Command, InvalidArgumentError } from "commander";

export function collect(value: string, before: readonly string[] = []): readonly string[] {
  return [...before, value];
}

/** Options that say which network is used, and where the rest is configured. @param fromSubgraph What the program asks one. */
export function addNetworkOptions(command: Command, fromSubgraph: string): Command {
  return command
    .option("--network <name>", "network to use: its name, any validator's URL, or an invitation (default: local)")
    .option("--rpc <url>", "endpoint of the chain (repeatable)", collect)
    .option("--subgraph <url>", `GraphQL address of a subgraph: ${fromSubgraph}`)
    .option("--deployment <file>", "addresses of the contracts, for networks that are not known")
    .option("--config <file>", "configuration file in TOML");
}

/** A parser of whole numbers in a range, ends included: decimal digits and nothing else. */
export function whole(least: number, most: number): (text: string) => number {
  return (text) => {
    const value = Number(text);
    if (/^\d+$/.test(text) && Number.isSafeInteger(value) && value >= least && value <= most) return value;
    throw new InvalidArgumentError(`It must be a whole number from ${least} to ${most}.`);
  };
}
