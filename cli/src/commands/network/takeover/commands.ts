import type { Actions } from "@conun/worker-node/cli";
import type { Command } from "commander";
import type { Context } from "../../../globals.ts";
import { addresses, addressIn, whole } from "../../job/options.ts";

/** Adds `conun network takeover`. */
export function addTakeoverCommands(network: Command, act: Actions<Context>): void {
  const group = network.command("takeover").description("make another chain's token the CON of a new network");
  const block = whole(0, Number.MAX_SAFE_INTEGER);
  group
    .command("make")
    .description("prove who holds an ERC-20 on the chain of --rpc; with --deployment also what CONUN's contracts keep")
    .requiredOption("--out <file>", "the file that is written")
    .option("--token <address>", "the ERC-20; default: the CON of the deployment or network", addressIn)
    .option("--block <n>", "default: the newest final one; an old one needs an archive node", block)
    .option("--from-block <n>", "the block in which the token was made, to be quicker", block)
    .option("--holder <address>", "an account that got tokens without an event; repeat it for several", addresses)
    .action(act(async () => (await import("./make.ts")).makeCommand));
  group
    .command("check")
    .description("verify all proofs of a file, offline; with --rpc also that block and token are that chain's")
    .argument("<file>", "what `make` has written")
    .option("--genesis <file>", "a network's genesis.json, which has to give out exactly these amounts")
    .option("--account <address>", "says what an account gets; repeat it for several", addresses)
    .action(act(async () => (await import("./check.ts")).checkCommand));
}
