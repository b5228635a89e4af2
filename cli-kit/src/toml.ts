import { readFileSync } from "node:fs";
import { decodeText } from "@conun/sdk/internal";
import { parse, TomlError } from "smol-toml";
import type { z } from "zod";

/**
 * Reads a configuration file.
 *
 * @param options.mustExist Whether a file that is missing is a failure.
 * @param options.fail Makes the error to throw for a file that cannot be read, or is no TOML.
 * @returns Its values; undefined if it is missing and may be.
 */
export function readToml(
  path: string,
  options: { readonly mustExist: boolean; readonly fail: (message: string, cause: unknown) => Error },
): Record<string, unknown> | undefined {
  const { mustExist, fail } = options;
  let bytes: Uint8Array;
  try {
    bytes = readFileSync(path);
  } catch (error) {
    const missing = error instanceof Error && "code" in error && error.code === "ENOENT";
    if (missing && !mustExist) return undefined;
    throw fail(`The configuration file ${path} cannot be read.`, error);
  }
  const text = decodeText(bytes, `The configuration file ${path}`);
  try {
    return parse(text);
  } catch (error) {
    const why = error instanceof TomlError ? `${error.message.split("\n")[0]} (line ${error.line})` : String(error);
    throw fail(`The configuration file ${path} is not TOML: ${why}`, error);
  }
}

/** What is wrong with values, with the keys that it is about. */
export function problemsOf(
  { issues }: z.ZodError,
  nameOf = (path: readonly PropertyKey[]) => path.join("."),
): string[] {
  return issues.map((issue) => {
    if (issue.code !== "unrecognized_keys") return `${nameOf(issue.path)}: ${issue.message}`;
    return issue.keys.map((key) => `unknown key ${nameOf([...issue.path, key])}`).join("; ");
  });
}

export { parse as parseToml };
