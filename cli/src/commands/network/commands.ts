import type { Actions } from "@conun/cli-kit/internal";
import type { Command } from "commander";
import { type Context, collect } from "../../globals.ts";
import { whole } from "../job/options.ts";
import { addAccessCommands } from "./access/commands.ts";
import { addTakeoverCommands } from "./takeover/commands.ts";
import { addUpkeepCommands } from "./upkeep-commands.ts";
import { addVoteCommands } from "./votes/commands.ts";

/** Adds `conun network`: a network of one's own. */
export function addNetworkCommands(program: Command, act: Actions<Context>): void {
  const group = program.command("network").description("create a private network and run its validators");
  group
    .command("new")
    .description("generate a network's keys and genesis, and write a folder for each validator")
    .argument("<name>", "name of the network, and of the folder to write")
    .option(
      "--member <name,country,host>",
      "a validator, such as seoul,KR,node.example.org[:8600] (repeatable)",
      collect,
    )
    .option("--here <n>", "create this many validators on this machine, for testing", whole(1, 20))
    .option("--chain-id <n>", "chain id (default: random)", whole(2, 2 ** 32 - 1))
    .option("--give <address=con>", "allocate CON to an account at genesis (repeatable)", collect)
    .option(
      "--takeover <file>",
      "allocate all CON to the holders of another chain's token, using a file from `takeover make`",
    )
    .option("--closed", "admit only users with an invitation")
    .option("--port <n>", "first of each validator's ten ports", whole(1024, 65000), 8600)
    .action(act(async () => (await import("./new.ts")).newCommand));
  addTakeoverCommands(group, act);
  group
    .command("install-engines")
    .description("build the tested versions of geth and CometBFT into your cache, unless usable ones exist (needs Go)")
    .action(act(async () => (await import("./engines.ts")).installEnginesCommand));
  group
    .command("start")
    .description("run a validator (chain, storage, index and web app) until ctrl-C")
    .argument("[folder]", "a validator's folder, or a folder that contains several (default: the current folder)")
    .option(
      "--workers <n>",
      "test workers to start (default: 2 if several validators run here, otherwise 0)",
      whole(0, 16),
    )
    .option("--forgers <n>", "dishonest workers to start, for testing disputes", whole(0, 16), 0)
    .option("--external-engines", "geth and CometBFT run in their own containers, as in the folder's compose.yaml")
    .option("--no-index", "do not run the index; lists are read from the chain, which is slower")
    .option("--closed", "create a closed network of this name if there is none, with its pool and you as administrator")
    .option("--trusted", "for a new closed network: trust its machines, so that results do not wait for spot checks")
    .option("--host <host>", "for a new network: this machine's name or IPv4 address (default: its main address)")
    .option("--port <n>", "for a new network: the first of its ten ports (default: 8600)", whole(1024, 65000))
    .option("--service", "run it as a systemd service that starts at boot, and return once it is ready")
    .action(act(async () => (await import("./start.ts")).startCommand));
  group
    .command("stop")
    .description("stop and remove the service that `start --service` installed; the validator's folder stays")
    .argument("[folder]", "a validator's folder, or the network's name (default: the current folder)")
    .action(act(async () => (await import("./service/stop.ts")).stopCommand));
  addAccessCommands(group, act);
  addUpkeepCommands(group, act);
  addVoteCommands(group, act);
}
