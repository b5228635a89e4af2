import type { Actions } from "@conun/worker-node/cli";
import type { Command } from "commander";
import type { Context } from "../../globals.ts";
import { addGatewayCommands } from "./gateway/commands.ts";
import { addListCommands } from "./list/commands.ts";
import { addShopCommands } from "./shop/commands.ts";

/** Adds `conun pay`. */
export function addPayCommands(program: Command, act: Actions<Context>): void {
  const pay = program.command("pay").description("pay and be paid at once: in shops, on the web, by lists");
  addShopCommands(pay, act);
  addListCommands(pay, act);
  addGatewayCommands(program, pay, act);
}
