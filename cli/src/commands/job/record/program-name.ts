import { existsSync } from "node:fs";
import { basename, resolve } from "node:path";
import { referenceOf } from "@conun/sdk/internal/node";
import { commandName } from "@conun/sdk/internal/request";
import { recipes } from "@conun/sdk/node";
import type { ContainerOptions } from "../containers/options.ts";
import type { JobRecord } from "./record.ts";

/** What a program is called in lists of jobs. @param given As it was typed. */
export function programName(given: string, { env, command = [] }: Pick<ContainerOptions, "env" | "command">): string {
  const executable = env === undefined ? undefined : commandName(command);
  if (executable !== undefined) return executable;
  if (existsSync(given)) return basename(resolve(given));
  if (recipes().some(({ name }) => name === given) || referenceOf(given) !== undefined) return given;
  const url = /^https?:\/\//.test(given) ? URL.parse(given) : null;
  return url === null ? "script as text" : basename(url.pathname) || url.host;
}

/** What a job's record keeps for lists of jobs. @param given The program as it was typed. */
export function namesOf(
  given: string,
  options: Pick<ContainerOptions, "env" | "command"> & { readonly name?: string | undefined },
): Pick<JobRecord, "program" | "name"> {
  return { program: programName(given, options), name: options.name || undefined };
}
