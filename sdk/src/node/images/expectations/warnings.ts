import type { ContainerOptions } from "../options.ts";
import { readCode, scriptsOf, textAt } from "./code.ts";
import { commandWarnings } from "./commands.ts";
import { fontWarnings } from "./fonts.ts";
import { lineEndWarnings } from "./line-ends.ts";
import { localeWarnings } from "./locale.ts";
import { processorWarnings } from "./processors.ts";
import { shellWarnings } from "./shell.ts";

/**
 * What a program seems to expect of this machine, and will not find in its image.
 *
 * @param path The script, or the environment file of a command.
 * @param modules The script's own, by their paths from its folder.
 */
export function unmetExpectations(path: string, options: ContainerOptions, modules: readonly string[]): string[] {
  const { command = [], env, files, image, threads = 1 } = options;
  const lineEnds = lineEndWarnings(scriptsOf(options), command);
  // A saved image has its own commands, locale and fonts.
  if (image) return lineEnds;
  const code = readCode(path, { command, files, native: command.length === 0 }, modules);
  const environment = env ? textAt(env === true ? path : env) : "";
  return [
    ...lineEnds,
    ...commandWarnings(code, environment),
    ...localeWarnings(code, environment),
    ...fontWarnings(code),
    ...shellWarnings(code),
    ...processorWarnings(code, threads),
  ];
}
