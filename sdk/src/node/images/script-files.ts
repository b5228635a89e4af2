// The files of a Python or R script's image, and the warnings about those that it lacks.
import { posix } from "node:path";
import { SENT_FOLDER, SENT_VARIABLE } from "../containers/sent-files.ts";
import { warn } from "../requirements/differences.ts";
import { dataLayer } from "./data-layer.ts";
import { placesFor, SCRIPT_FOLDER } from "./file-places.ts";
import type { Layer } from "./layers.ts";
import { describeUnsent, readScriptText } from "./named-paths.ts";
import type { TargetedOptions } from "./target.ts";

/** Asks a worker for the files of the working folder. */
export const HAS_SENT_FILES: string = `${SENT_VARIABLE}=links`;
/** What a task logs on a worker that ignores this. */
export const OLDER_WORKER =
  "conun: warning: this worker is of an older release, so the sent files are links, and walks through their folders miss them. Upgrade it.";

/**
 * The layer of `--files`, if there are any.
 *
 * @param sources The script and its modules, by their paths from its folder.
 * @throws ConunError `FILES_UNREADABLE`.
 */
export async function scriptFileLayers(
  script: string,
  sources: ReadonlyMap<string, Uint8Array>,
  options: TargetedOptions,
): Promise<Layer[]> {
  const { blobKey, files } = options;
  const text = readScriptText(sources);
  const present = new Set<string>();
  const layers: Layer[] = [];
  if (files !== undefined) {
    const layer = await dataLayer(files, blobKey === undefined, options, (names) => {
      const placesOf = placesFor(script, text, files, names);
      for (const name of names) for (const place of placesOf(name)) present.add(place);
      if (text.walks && !names.has("data") && [...names].some((name) => present.has(`${SENT_FOLDER}/data/${name}`))) {
        warn(
          options,
          `${script} names data/, so a search of its whole working folder finds each sent file twice. Give --files the folder that contains data`,
        );
      }
      return placesOf;
    });
    layers.push(layer);
  }
  const isSent = (path: string): boolean =>
    [SENT_FOLDER, SCRIPT_FOLDER].some((folder) => present.has(posix.join(folder, path))) ||
    [...sources.keys()].some((name) => `${name}/`.startsWith(`${path}/`));
  warn(options, describeUnsent(script, text, isSent));
  return layers;
}
