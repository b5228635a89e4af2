import type { Actions } from "@conun/cli-kit/internal";
import type { Command } from "commander";
import type { Context } from "../../globals.ts";
import { addGatewayCommands } from "./gateway/commands.ts";
import { withPayHints } from "./hints.ts";
import { addHubCommands } from "./hub/commands.ts";
import { addListCommands } from "./list/commands.ts";
import { addPurseCommands } from "./purse/commands.ts";
import { addShopCommands } from "./shop/commands.ts";
import { addTillCommands } from "./till/commands.ts";

/** Adds `conun pay`. */
export function addPayCommands(program: Command, plain: Actions<Context>): void {
  const act = withPayHints(plain);
  const pay = program.command("pay").description("send and receive payments: in shops, on the web and as bulk payouts");
  addPurseCommands(pay, act);
  addTillCommands(pay, act);
  addHubCommands(pay, act);
  addShopCommands(pay, act);
  addListCommands(pay, act);
  addGatewayCommands(program, pay, act);
}
