/** Where the files and folders of `files` lie in a task. */
import { existsSync, statSync } from "node:fs";
import { basename, join, posix, relative, resolve, sep } from "node:path";
import { isInside } from "./paths.ts";
import type { UploadOptions } from "./selection.ts";

export interface FilesOptions extends UploadOptions {
  /**
   * What the program finds below `/data`: one file, or the content of one folder. Of several, each keeps its path from the current
   * folder, or its name if it lies elsewhere. Version history and results folders are left out.
   */
  readonly files?: string | readonly string[] | undefined;
  /** @internal The pickled function of the Python client. It is sent besides `files`, and counts as an input's value. */
  readonly functionFile?: string | undefined;
  /** @internal Called with every file that is sent. */
  readonly onSent?: ((files: readonly SentPlace[]) => void) | undefined;
}

export interface SentPlace {
  /** On this machine, as it was given. */
  readonly path: string;
  /** Its path below `/data`, with `/` between names. Empty for a folder whose content lies there. */
  readonly name: string;
}

const pathFrom = (folder: string, path: string): string => relative(folder, path).replaceAll(sep, "/");

export function sentPlaces(options: FilesOptions): SentPlace[] {
  const { files = [], baseFolder = ".", functionFile } = options;
  const paths = [...new Map([files].flat().map((path) => [resolve(path), path])).values()];
  const nameOf = (path: string): string => {
    if (paths.length === 1) return existsSync(path) && statSync(path).isFile() ? basename(path) : "";
    return isInside(baseFolder, path) ? pathFrom(baseFolder, path) : basename(resolve(path));
  };
  const own = functionFile === undefined ? [] : [{ path: functionFile, name: basename(functionFile) }];
  return [...paths.map((path) => ({ path, name: nameOf(path) })), ...own];
}

/** The existing local file or folder that a relative path of a task stands for. */
export function localPathOf(name: string, places: readonly SentPlace[]): string | undefined {
  return places
    .filter((place) => isInside(join("/data", place.name), join("/data", name)))
    .map((place) => join(place.path, relative(join("/data", place.name), join("/data", name))))
    .find((path) => existsSync(path));
}

/** The path below `/data` that a local file has if it is sent. */
export function sentNameOf(path: string, places: readonly SentPlace[]): string | undefined {
  const place = places.find((one) => isInside(one.path, path));
  return place && posix.join(place.name, pathFrom(place.path, path));
}
