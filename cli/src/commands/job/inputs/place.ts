import { access, readdir } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { cliError } from "../../../errors.ts";

/**
 * Where a path leads. Letters such as é and 한 have two forms in Unicode: a name that was typed, or copied from another
 * system, may have the other one than the file.
 */
export async function placeOf(path: string): Promise<string> {
  const there = await access(path).then(
    () => true,
    () => false,
  );
  if (there || dirname(path) === path) return path;
  const folder = await placeOf(dirname(path));
  const name = basename(path);
  const names = await readdir(folder).catch(() => []);
  return join(folder, names.find((each) => each.normalize() === name.normalize()) ?? name);
}

export function unreadable(kind: "file" | "folder", path: string, cause: unknown): Error {
  const code = cause instanceof Error && "code" in cause ? cause.code : undefined;
  if (code === "ENOENT") return cliError("INPUTS_UNREADABLE", `There is no ${kind} ${path}.`, { cause });
  const other = {
    EISDIR: "a folder; use --inputs",
    ENOTDIR: "not a folder; for a file, use --lines, --csv or --jsonl",
  };
  const why = Object.hasOwn(other, String(code))
    ? `It is ${other[code as keyof typeof other]}.`
    : String(code ?? cause);
  return cliError("INPUTS_UNREADABLE", `The ${kind} ${path} cannot be read. ${why}`, { cause });
}
