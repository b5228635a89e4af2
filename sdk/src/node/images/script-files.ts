// The files of a Python or R script's image, and the warnings about those that it lacks.
import { posix } from "node:path";
import { SENT_FOLDER, SENT_VARIABLE } from "../containers/sent-files.ts";
import { warn } from "../requirements/differences.ts";
import { sentPlaces } from "../upload/places.ts";
import { dataLayers } from "./data-layer.ts";
import { type FileLayout, layoutFor, placeAmongFiles, SCRIPT_FOLDER } from "./file-places.ts";
import { describeChangeTimes, describeKeptTimes, readsFileTimes } from "./file-times.ts";
import type { Layer } from "./layers.ts";
import { describeUnsent, readScriptText } from "./named-paths.ts";
import type { TargetedOptions } from "./target.ts";

/** Asks a worker for the files of the working folder. */
export const HAS_SENT_FILES: string = `${SENT_VARIABLE}=links`;
/** The path of the script in the working folder, if it is one of those files. */
export const SCRIPT_VARIABLE = "CONUN_SCRIPT";
const FOUND_TWICE =
  "so a search of its whole working folder finds each sent file twice. Give --files the folder that contains data";

/**
 * The layer of `--files`, if there are any, and the script's path among them.
 *
 * @param sources The script and its modules, by their paths from its folder.
 * @throws ConunError `FILES_UNREADABLE`.
 */
export async function scriptFileLayers(
  script: string,
  sources: ReadonlyMap<string, Uint8Array>,
  options: TargetedOptions,
): Promise<{ readonly layers: Layer[]; readonly place: string | undefined }> {
  const text = readScriptText(sources);
  const sent = new Set(sources.keys());
  let place: string | undefined;
  const layoutOf = (names: ReadonlySet<string>): FileLayout => {
    const layout = layoutFor(script, text, sentPlaces(options), names);
    const { placesOf } = layout;
    place = placeAmongFiles(script, sentPlaces(options), names);
    for (const path of [...names].flatMap(placesOf)) {
      sent.add(posix.relative(path.startsWith(SENT_FOLDER) ? SENT_FOLDER : SCRIPT_FOLDER, path));
    }
    if (
      text.walks &&
      !names.has("data") &&
      [...names].some((name) => placesOf(name).includes(`${SENT_FOLDER}/data/${name}`))
    ) {
      warn(options, `${script} names data/, ${FOUND_TWICE}`);
    }
    return layout;
  };
  const layers = await dataLayers(options, layoutOf);
  for (const folder of [...sent].flatMap(withFolders)) sent.add(folder);
  if (readsFileTimes(text.code)) options.onNotice?.(describeKeptTimes(script));
  warn(options, describeChangeTimes(script, text.code));
  warn(options, describeUnsent(script, text, sent, posix.dirname(place ?? ".")));
  return { layers, place };
}

const withFolders = (path: string): string[] => (path === "." ? [] : [path, ...withFolders(posix.dirname(path))]);
