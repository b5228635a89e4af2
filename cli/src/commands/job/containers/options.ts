import type { JobRequest } from "@conun/sdk/internal/request";
import type { Command } from "commander";
import { refuseScriptBlock } from "../inputs/powershell.ts";

export interface ContainerOptions extends JobRequest {
  /** The words after `--`, with `--image` or `--env`. */
  readonly command?: readonly string[] | undefined;
  /** For a retry: the variable `CONUN_MODELS` of the job's program. */
  readonly earlierModels?: string | undefined;
}

export type CompareOptions = Pick<JobRequest, "tolerance" | "compare" | "compareIgnore">;

/**
 * Lets `--image PATH -- COMMAND` or `--env FILE -- COMMAND` take the place of a command's program argument. Otherwise, `--` only
 * ends the options. Call it after the arguments are added.
 *
 * @param program Whether the command needs either.
 */
export function acceptImageCommand(command: Command, program: "required" | "optional"): Command {
  const names = command.registeredArguments.map((argument) => argument.name());
  const at = names.indexOf("program");
  return command.allowExcessArguments().hook("preAction", () => {
    const { env, image, native } = command.opts<ContainerOptions>();
    const source = image ?? (native ? undefined : env);
    const words = source === undefined ? [] : wordsAfterDashes(command);
    const given = command.args.slice(0, command.args.length - words.length);
    if (source !== undefined) {
      if (image === undefined && words.length === 0)
        command.error("error: with --env, put a command after --, or add --native for a script");
      if (given.length < at) command.error(`error: missing required argument '${names[given.length]}'`);
      if (given.length >= names.length)
        command.error(
          `error: with ${image === undefined ? "--env" : "--image"}, put the command after --; unexpected '${given[names.length - 1]}'`,
        );
      refuseScriptBlock(words);
      command.setOptionValue("command", words);
      command.processedArgs = names.map((_, i) => given.toSpliced(at, 0, source)[i]);
    } else if (given.length > names.length) {
      const expected = `${names.length} argument${names.length === 1 ? "" : "s"}`;
      const hint =
        wordsAfterDashes(command).length === 0 ? "" : " A command after -- needs --image, or --env without --native.";
      command.error(
        `error: too many arguments for '${command.name()}'. Expected ${expected} but got ${given.length}.${hint}`,
      );
    } else if (program === "required" && given.length <= at)
      command.error("error: missing required argument 'program'");
  });
}

/** Commander keeps these words, but not where they begin. A `--` that is an option's value is skipped. */
function wordsAfterDashes(command: Command): readonly string[] {
  let root = command;
  while (root.parent !== null) root = root.parent;
  const { rawArgs } = root as Command & { readonly rawArgs: readonly string[] };
  const tails = rawArgs.flatMap((word, at) => (word === "--" ? [rawArgs.slice(at + 1)] : []));
  return tails.find((tail) => tail.every((word, i) => word === command.args.at(i - tail.length))) ?? [];
}
