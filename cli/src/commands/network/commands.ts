import type { Actions } from "@conun/worker-node/cli";
import type { Command } from "commander";
import { type Context, collect } from "../../globals.ts";
import { whole } from "../job/options.ts";
import { addTakeoverCommands } from "./takeover/commands.ts";
import { addUpkeepCommands } from "./upkeep-commands.ts";
import { addVoteCommands } from "./votes/commands.ts";

/** Adds `conun network`: a network of one's own. */
export function addNetworkCommands(program: Command, act: Actions<Context>): void {
  const group = program.command("network").description("found a network of your own, and run a member of it");
  group
    .command("new")
    .description("make keys and genesis of a network, and write a folder for each member")
    .argument("<name>", "what the network is called; also the folder that is written")
    .option(
      "--member <name,country,host>",
      "a member, such as seoul,KR,node.example.org[:8600]; repeat it for each",
      collect,
    )
    .option("--here <n>", "so many members on this machine, to try it", whole(1, 20))
    .option("--chain-id <n>", "the chain's number; drawn by chance if not given", whole(2, 2 ** 32 - 1))
    .option("--give <address=con>", "gives CON to an account at the start; repeat it for several", collect)
    .option("--takeover <file>", "the holders of another chain's token get all CON, by a file of `takeover make`")
    .option("--port <n>", "the first of a member's ten ports", whole(1024, 65000), 8600)
    .action(act(async () => (await import("./new.ts")).newCommand));
  addTakeoverCommands(group, act);
  group
    .command("start")
    .description("run a member until ctrl-C: chain, storage, index and web app")
    .argument("[folder]", "the member's folder, or one with several; default: this one")
    .option("--workers <n>", "workers to try it with; default: 2 where several members run here, else 0", whole(0, 16))
    .option("--forgers <n>", "workers that forge results, to try a dispute", whole(0, 16), 0)
    .option("--external-engines", "geth and CometBFT run in containers of their own, as in the folder's compose.yaml")
    .option("--no-index", "run no index: lists come from the chain, more slowly")
    .action(act(async () => (await import("./start.ts")).startCommand));
  addUpkeepCommands(group, act);
  addVoteCommands(group, act);
}
