// Go writes the versions of a program's modules into the executable, as `go version -m` shows them.
import { readFile, realpath, stat } from "node:fs/promises";
import { homedir } from "node:os";
import { dirname, isAbsolute } from "node:path";

/** Wrappers of wrappers that are followed. */
const MAX_DEPTH = 3;

function versionIn(executable: Buffer, module: string): string | undefined {
  const starts = ["mod", "dep"].map((kind) => executable.indexOf(`\n${kind}\t${module}\t`));
  const start = starts.find((index) => index >= 0);
  if (start === undefined) return undefined;
  const version = /^\n\w+\t\S+\tv(\d+\.\d+\.\d+(?:-[\w.-]+)?)/.exec(
    executable.toString("latin1", start, start + 256),
  )?.[1];
  // A build from a checkout without tags has "(devel)" or v0.0.0.
  return version?.startsWith("0.0.0") ? undefined : version;
}

/** The absolute paths that a shell script names outside its comments. */
function pathsIn(script: string, folder: string): string[] {
  const words = script
    .replace(/^\s*#.*/gm, "")
    .replace(/\$\(dirname "?\$0"?\)|\$\{0%\/\*\}/g, () => folder)
    .replace(/\$HOME\b|\$\{HOME\}|~(?=\/)/g, () => homedir())
    .match(/(?:"[^"\n]*"|'[^'\n]*'|[^\s"'=;&|()])+/g);
  return [...new Set(words?.map((word) => word.replace(/["']/g, "")))].filter((word) => isAbsolute(word));
}

async function versionsOf(path: string, module: string, depth: number): Promise<string[]> {
  const found = await stat(path).catch(() => undefined);
  if (!found?.isFile() || (depth > 0 && (found.mode & 0o111) === 0)) return [];
  const content = await readFile(path).catch(() => Buffer.alloc(0));
  if (content.toString("latin1", 0, 2) !== "#!") return [versionIn(content, module) ?? []].flat();
  if (depth === MAX_DEPTH) return [];
  const versions: string[] = [];
  for (const named of pathsIn(content.toString(), dirname(await realpath(path)))) {
    versions.push(...(await versionsOf(named, module, depth + 1)));
  }
  return versions;
}

/**
 * The version of a Go module in an executable, or in the executable that a wrapper script starts. Undefined if none is
 * recorded, or if a wrapper names several versions.
 */
export async function moduleVersion(path: string, module: string): Promise<string | undefined> {
  const [version, ...others] = new Set(await versionsOf(path, module, 0));
  return others.length === 0 ? version : undefined;
}
