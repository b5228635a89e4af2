// Where a script finds the files of --files besides /data: docs/design/images.md, "Where a script finds its files".
import { basename, dirname, posix, relative, resolve } from "node:path";
import { SENT_FOLDER } from "../containers/sent-files.ts";
import { isInside } from "../upload/paths.ts";
import { localPathOf, type SentPlace, sentNameOf } from "../upload/places.ts";
import { readsFileTimes } from "./file-times.ts";
import type { ScriptText } from "./named-paths.ts";

/** Where an image has its script. */
export const SCRIPT_FOLDER = "/app";
/** The Python client sends a function as this file. */
const FUNCTION_FILE = "conun-function.pickle";

export interface FileLayout {
  /** The absolute paths of a sent file or folder, besides that in /data. */
  placesOf(name: string): string[];
  /** Whether files have their own times, also if no sent program reads any. */
  readonly keepsTimes: boolean;
}

export const IN_WORKING_FOLDER: FileLayout = { placesOf: (name) => [`${SENT_FOLDER}/${name}`], keepsTimes: false };

/** The path of a script in a folder of `--files`, if it is sent with that. Tasks then run that copy. */
export function placeAmongFiles(
  script: string,
  places: readonly SentPlace[],
  names: ReadonlySet<string>,
): string | undefined {
  const folders = places.filter(({ path }) => isInside(path, dirname(script)));
  const name = sentNameOf(script, folders);
  return name !== undefined && names.has(name) ? name : undefined;
}

/** @param names The paths of the sent files and folders. */
export function layoutFor(
  script: string,
  text: ScriptText,
  places: readonly SentPlace[],
  names: ReadonlySet<string>,
): FileLayout {
  const isFromData = places.some(
    ({ path, name }) => basename(resolve(path, posix.relative(`/${name}`, "/"))) === "data",
  );
  const isAlsoInData = !names.has("data") && expectsDataFolder(text, isFromData, names);
  const isAlsoBeside = text.usesOwnFolder && placeAmongFiles(script, places, names) === undefined;
  const home = dirname(resolve(script));
  const named = new Set(text.paths.map(({ path }) => path.split("/")[0]));

  function besideScript(name: string): string[] {
    const path = resolve(localPathOf(name, places) ?? name);
    const atHome = isInside(home, path) ? [relative(home, path)] : [];
    // The script may also take the sent folder for its own.
    const isNamed = named.has(name.split("/")[0]) && !name.endsWith(".py");
    return [...atHome, ...(isNamed ? [name] : [])].map((one) => posix.join(SCRIPT_FOLDER, one));
  }

  function placesOf(name: string): string[] {
    if (name === FUNCTION_FILE) return [];
    const inData = isAlsoInData ? [`${SENT_FOLDER}/data/${name}`] : [];
    return [...IN_WORKING_FOLDER.placesOf(name), ...inData, ...(isAlsoBeside ? besideScript(name) : [])];
  }

  return { placesOf, keepsTimes: readsFileTimes(text.code) };
}

/** Whether a script expects the sent files in `data`. Other scripts must not see them twice. */
function expectsDataFolder({ paths }: ScriptText, hasThatName: boolean, names: ReadonlySet<string>): boolean {
  return paths.some(({ path, isWritten }) => {
    const [first, second = ""] = path.split("/");
    return first === "data" && (hasThatName || names.has(second) || (second === "" && !isWritten && path !== "data"));
  });
}
