import type { Actions } from "@conun/worker-node/cli";
import type { Command } from "commander";
import type { Context } from "../../globals.ts";
import { memberCommand } from "./member-option.ts";

/** Adds the commands of `conun network` by which an administrator keeps a member. */
export function addUpkeepCommands(group: Command, act: Actions<Context>): void {
  memberCommand(group, "status")
    .description("show how all members are, from a member's folder or by --network; exits with 7 if one needs care")
    .action(act(async () => (await import("./status.ts")).statusCommand));
}
