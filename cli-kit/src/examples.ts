import type { Command } from "commander";
import { everyCommand } from "./run.ts";

/** The name of a command below the root, such as `stake add`. */
const nameOf = (command: Command): string =>
  command.parent === null ? "" : `${nameOf(command.parent)} ${command.name()}`.trim();

/**
 * Appends examples to the help of the program and of each command that has some.
 *
 * @param examples Command lines without the program's name.
 * @param overview The commands whose first example the program's own help shows.
 */
export function addExamples(program: Command, examples: readonly string[], overview: readonly string[]): void {
  const examplesOf = (name: string): string[] => examples.filter((line) => `${line} `.startsWith(`${name} `));
  const textFor = (command: Command): string => {
    const lines =
      command === program ? overview.flatMap((name) => examplesOf(name).slice(0, 1)) : examplesOf(nameOf(command));
    return lines.length === 0 ? "" : `\nExamples:\n${lines.map((line) => `  ${program.name()} ${line}`).join("\n")}`;
  };
  for (const command of everyCommand(program)) command.addHelpText("after", () => textFor(command));
  program.addHelpText("after", `\nRun \`${program.name()} COMMAND --help\` for a command's options and examples.`);
}
