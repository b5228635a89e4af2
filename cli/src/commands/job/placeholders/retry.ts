import { decodeContainerProgram } from "@conun/sdk/runtimes";
import { cliError } from "../../../errors.ts";
import { COMMAND } from "../../../name.ts";
import { type CommandOptions, placeholderIn } from "./command.ts";

/**
 * A retry has the job's finished tasks, and not the values that were filled into them.
 *
 * @throws CliError USAGE if the job's command or the new one has placeholders.
 */
export function requireWholeCommands(original: Uint8Array, options: CommandOptions): void {
  if (!decodeContainerProgram(original).hasPartialCommand && placeholderIn(options) === undefined) return;
  throw cliError("USAGE", "A retry with another program cannot fill in placeholders.", {
    hint: `Repeat \`${COMMAND} job map\` with the new program, or retry without one.`,
  });
}
