/** What PowerShell changes, without a word, before this program gets it. */
import { cliError } from "../../../errors.ts";

/** PowerShell takes a word in braces for a script block, and passes these options in its place. */
const SCRIPT_BLOCK = ["-encodedCommand", "-inputFormat", "-outputFormat"];

/** @throws CliError USAGE if a placeholder in a command had no quotes. */
export function refuseScriptBlock(command: readonly string[]): void {
  const runsPowerShell = command.some((word) => /\bpwsh$/.test(word));
  if (runsPowerShell || !SCRIPT_BLOCK.every((option) => command.includes(option))) return;
  throw cliError("USAGE", "PowerShell has replaced the braces in the command with -encodedCommand.", {
    hint: "Put each placeholder in quotes, as in '{}'.",
  });
}
