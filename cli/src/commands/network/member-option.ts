import type { Command } from "commander";

/** Which member a command is about: hand `member` to `chooseFolder`. */
export interface MemberOption {
  readonly member?: string;
}

/** Adds a command that is about one member. */
export const memberCommand = (group: Command, name: string): Command =>
  group
    .command(name)
    .option(
      "--member <folder>",
      "the validator's folder, or its name if there are several (default: the current folder)",
    );
