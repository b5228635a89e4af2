import type { ContainerOptions } from "../options.ts";
import { readCode, textAt } from "./code.ts";
import { fontWarnings } from "./fonts.ts";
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
  const { command = [], env, image, threads = 1 } = options;
  // A saved image has its own commands, locale and fonts.
  if (image) return [];
  const code = readCode(path, { ...options, native: command.length === 0 }, modules);
  const environment = env ? textAt(env === true ? path : env) : "";
  return [
    ...localeWarnings(code, environment),
    ...fontWarnings(code),
    ...shellWarnings(code),
    ...processorWarnings(code, threads),
  ];
}
