import { resolve } from "node:path";
import { z } from "zod";
import type { ErrorDetails } from "./errors.ts";
import { readToml } from "./toml.ts";

/** A configuration as TOML has it: tables in tables. */
export type ConfigValues = Record<string, unknown>;

/** What is stronger than the file, by dotted key: `{ "work.cores": 2 }`. Undefined values say nothing. */
export type Settings = Readonly<Record<string, unknown>>;

export type Environment = Readonly<Record<string, string | undefined>>;

/**
 * Reads a program's configuration file: the one that is named, which has to exist, else the usual one, which need not.
 *
 * @param fail Makes the program's own errors.
 * @returns No values if the file is missing.
 */
export function readConfigFile(
  named: string | undefined,
  usual: string,
  fail: (code: "CONFIG_INVALID", message: string, more: ErrorDetails) => Error,
): { readonly path: string; readonly values: ConfigValues | undefined } {
  const path = resolve(named ?? usual);
  const values = readToml(path, {
    mustExist: named !== undefined,
    fail: (message, cause) => fail("CONFIG_INVALID", message, { cause }),
  });
  return { path, values };
}

/** Name of the variable for a key: `["work", "cores"]` is `CONUN_WORK_CORES`. */
export function variableOf(key: readonly string[]): string {
  return `CONUN_${key.join("_").toUpperCase()}`;
}

/** What the variables of some keys say; an empty one says nothing. */
export function readVariables(keys: readonly (readonly string[])[], env: Environment): Settings {
  return Object.fromEntries(keys.map((key) => [key.join("."), env[variableOf(key)] || undefined]));
}

/** A copy of values with settings in their places, each stronger than the one before. */
export function overlay(values: ConfigValues, ...stronger: readonly Settings[]): ConfigValues {
  const merged = structuredClone(values);
  for (const [key, value] of stronger.flatMap((settings) => Object.entries(settings))) {
    if (value === undefined) continue;
    const path = key.split(".");
    let table = merged;
    for (const part of path.slice(0, -1)) {
      table[part] ??= {};
      table = table[part] as ConfigValues;
    }
    table[path.at(-1) as string] = value;
  }
  return merged;
}

/** A list, which a variable gives with commas. */
export function listOf<T extends z.ZodType>(item: T): z.ZodPreprocess<z.ZodArray<T>> {
  const split = (text: string) => text.split(",").map((part) => part.trim());
  return z.preprocess((value) => (typeof value === "string" ? split(value).filter(Boolean) : value), z.array(item));
}
