import type { Actions } from "@conun/worker-node/cli";
import type { Command } from "commander";
import type { Context } from "../../globals.ts";

/** Adds `conun pay`. */
export function addPayCommands(program: Command, _act: Actions<Context>): void {
  program.command("pay").description("pay and be paid at once: in shops, on the web, by lists");
}
