import type { Actions } from "@conun/cli-kit/internal";
import type { Command } from "commander";
import type { Context } from "../../globals.ts";
import { memberCommand } from "./member-option.ts";

/** Adds the commands of `conun network` by which an administrator keeps a member. */
export function addUpkeepCommands(group: Command, act: Actions<Context>): void {
  memberCommand(group, "status")
    .description(
      "show the health of all validators, from a validator's folder or --network; exits with 7 if one needs attention",
    )
    .action(act(async () => (await import("./status.ts")).statusCommand));
  memberCommand(group, "backup")
    .description(
      "back up a validator's keys and settings, and a sole validator's chain and job data too; keep the file secret",
    )
    .argument("<file>", "the file to write")
    .option(
      "--chain",
      "include the chain even if other validators have it; a running validator pauses for a few seconds",
    )
    .action(act(async () => (await import("./backup.ts")).backupCommand));
  memberCommand(group, "snapshot")
    .description(
      "export a validator's chain, without keys, for another to start from; the validator pauses for a few seconds",
    )
    .argument("<file>", "the file to write")
    .action(act(async () => (await import("./backup.ts")).snapshotCommand));
  group
    .command("restore")
    .description("restore a validator's folder from a backup, or load a snapshot's chain into one")
    .argument("<file>", "a backup or a snapshot")
    .argument(
      "[folder]",
      "target folder (default: for a backup, a new folder named after the validator; for a snapshot, the current folder)",
    )
    .action(act(async () => (await import("./backup.ts")).restoreCommand));
}
