import { realpathSync } from "node:fs";
import { delimiter, join } from "node:path";
import { fileURLToPath } from "node:url";
import { argumentText, pathText } from "./output/words.ts";

/** How this command line is called here, in whichever folder. */
export const COMMAND = import.meta.url.endsWith(".ts") ? checkoutName() : installedName();

/** A checkout has it in bin/, as a script for sh, which the search path may lead to. */
function checkoutName(): string {
  if (process.platform === "win32") return "npx -y pnpm@12 conun";
  const own = fileURLToPath(new URL("../../bin/conun", import.meta.url));
  const leadsHere = (folder: string): boolean => {
    try {
      return realpathSync.native(join(folder, "conun")) === own;
    } catch {
      return false;
    }
  };
  if ((process.env.PATH ?? "").split(delimiter).some(leadsHere)) return "conun";
  const path = pathText(own);
  return argumentText(path === "conun" ? "./conun" : path);
}

/** Where npx started it, the shell may know it under no other name. */
function installedName(): string {
  return process.env.npm_command === "exec" ? "npx conun" : "conun";
}
