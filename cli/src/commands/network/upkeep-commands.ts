import type { Actions } from "@conun/worker-node/cli";
import type { Command } from "commander";
import type { Context } from "../../globals.ts";
import { memberCommand } from "./member-option.ts";

/** Adds the commands of `conun network` by which an administrator keeps a member. */
export function addUpkeepCommands(group: Command, act: Actions<Context>): void {
  memberCommand(group, "status")
    .description("show how all members are, from a member's folder or by --network; exits with 7 if one needs care")
    .action(act(async () => (await import("./status.ts")).statusCommand));
  memberCommand(group, "backup")
    .description("write a member's keys and settings into a file, which is secret")
    .argument("<file>", "the file to write")
    .option("--chain", "with the chain; a member that runs pauses for some seconds")
    .action(act(async () => (await import("./backup.ts")).backupCommand));
  memberCommand(group, "snapshot")
    .description("write a member's chain, without keys, for another to start from; it pauses for some seconds")
    .argument("<file>", "the file to write")
    .action(act(async () => (await import("./backup.ts")).snapshotCommand));
  group
    .command("restore")
    .description("make a member's folder of a backup, or put a snapshot's chain into one")
    .argument("<file>", "a backup or a snapshot")
    .argument("[folder]", "default: for a backup a new one, called as the member; for a snapshot this one")
    .action(act(async () => (await import("./backup.ts")).restoreCommand));
}
