import type { Actions } from "@conun/cli-kit/internal";
import type { Command } from "commander";
import type { Context } from "../../../globals.ts";
import { addresses, addressIn, whole } from "../../job/options.ts";

/** Adds `conun network takeover`. */
export function addTakeoverCommands(network: Command, act: Actions<Context>): void {
  const group = network.command("takeover").description("migrate another chain's token to the CON of a new network");
  const block = whole(0, Number.MAX_SAFE_INTEGER);
  group
    .command("make")
    .description(
      "prove the balances of an ERC-20 on the chain at --rpc; with --deployment, include what CONUN's contracts hold",
    )
    .requiredOption("--out <file>", "output file")
    .option("--token <address>", "address of the ERC-20 (default: the CON of the deployment or network)", addressIn)
    .option(
      "--block <n>",
      "block of the snapshot (default: the latest final block); old blocks need an archive node",
      block,
    )
    .option("--from-block <n>", "block in which the token was deployed, to speed up the scan", block)
    .option("--holder <address>", "an account that received tokens without an event (repeatable)", addresses)
    .action(act(async () => (await import("./make.ts")).makeCommand));
  group
    .command("check")
    .description("verify all proofs in a file offline; with --rpc, also check its block and token against that chain")
    .argument("<file>", "file written by `takeover make`")
    .option("--genesis <file>", "check that this genesis.json allocates exactly these amounts")
    .option("--account <address>", "show this account's allocation (repeatable)", addresses)
    .action(act(async () => (await import("./check.ts")).checkCommand));
}
