// Where a script finds the files of --files besides /data: docs/design/images.md, "Where a script finds its files".
import { statSync } from "node:fs";
import { basename, dirname, posix, relative, resolve, sep } from "node:path";
import { SENT_FOLDER } from "../containers/sent-files.ts";
import { isInside } from "../upload/paths.ts";
import type { ScriptText } from "./named-paths.ts";

/** Where an image has its script. */
export const SCRIPT_FOLDER = "/app";
/** The Python client sends a function as this file. */
const FUNCTION_FILE = "conun-function.pickle";

/** The further absolute paths of a sent file or folder. */
export type Places = (name: string) => string[];

/**
 * @param files The folder or file of `--files`.
 * @param names The paths of its files and folders.
 */
export function placesFor(script: string, text: ScriptText, files: string, names: ReadonlySet<string>): Places {
  const folder = statSync(files).isFile() ? dirname(resolve(files)) : resolve(files);
  const isAlsoInData = !names.has("data") && namesDataFolder(text, basename(folder) === "data", names);
  const home = dirname(resolve(script));
  const named = new Set(text.paths.map(({ path }) => path.split("/")[0]));

  function besideScript(name: string): string[] {
    const path = resolve(folder, name);
    const atHome = isInside(home, path) ? [relative(home, path).split(sep).join("/")] : [];
    // The script may also take the sent folder for its own.
    const isNamed = !isInside(folder, home) && named.has(name.split("/")[0]) && !name.endsWith(".py");
    return [...atHome, ...(isNamed ? [name] : [])].map((one) => posix.join(SCRIPT_FOLDER, one));
  }

  return (name) =>
    name === FUNCTION_FILE
      ? []
      : [
          `${SENT_FOLDER}/${name}`,
          ...(isAlsoInData ? [`${SENT_FOLDER}/data/${name}`] : []),
          ...(text.usesOwnFolder ? besideScript(name) : []),
        ];
}

/** Whether a script expects the sent files in `data`. Other scripts must not see them twice. */
function namesDataFolder({ paths }: ScriptText, hasThatName: boolean, names: ReadonlySet<string>): boolean {
  return paths.some(({ path, isWritten }) => {
    const [first, second = ""] = path.split("/");
    return first === "data" && (hasThatName || names.has(second) || (second === "" && !isWritten && path !== "data"));
  });
}
