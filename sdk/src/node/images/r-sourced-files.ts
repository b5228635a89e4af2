// Finds the files that an R script sources, and warns of those that tasks will lack.
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { homedir } from "node:os";
import { basename, dirname, isAbsolute, join, posix, resolve } from "node:path";
import { decodeText, encodingOf, searchableText } from "../../scripts/text.ts";
import { warn } from "../requirements/differences.ts";
import { localPathOf, type SentPlace, sentPlaces } from "../upload/places.ts";
import type { ContainerOptions } from "./options.ts";
import { needsOf, PROJECT_ROOT, pathPartsOf, type RNeeds } from "./r-source.ts";
import { readScript } from "./script.ts";

export interface Source extends RNeeds {
  /** On this machine. */
  readonly path: string;
  readonly bytes: Uint8Array;
}

interface Place {
  /** The path from a task's working folder. It is absolute, or begins with `..`, if tasks cannot have the file. */
  readonly name: string;
  /** On this machine. */
  readonly path: string;
}

const R_FILE = /\.[RrSsq]$/;
const NOT_SEARCHED = /^(\..*|renv|packrat|node_modules)$/;
/** The script may lie in a home folder. */
const MAX_SEARCHED_FOLDERS = 500;
const SHOWN_NAMES = 8;
/** The files by which the package `here` recognizes a project's root. */
const ROOT_MARK = /^(\.here|\.git|DESCRIPTION|_quarto\.yml|renv\.lock|.+\.Rproj)$/;
const START_UP_FILES = [".Rprofile", ".Renviron"];

/**
 * The script and the files to send with it, by their paths from a task's working folder. The script is the first.
 *
 * @throws ConunError as `readScript`.
 */
export async function sourcesOf(script: string, options: ContainerOptions): Promise<Map<string, Source>> {
  const folder = dirname(resolve(script));
  const files = sentPlaces(options);
  const sent = new Map([[basename(script), sourceOf(resolve(script), await readScript(script))]]);
  // The files of --files are not sent twice, but they can source others.
  const followed = new Map(sent);
  const follow = async ({ name, path }: Place, isSent: boolean): Promise<boolean> => {
    if (followed.has(name)) return true;
    const bytes = isOutside(name) ? undefined : await readFile(path).catch(() => undefined);
    if (bytes === undefined) return false;
    const source = sourceOf(path, bytes);
    followed.set(name, source);
    if (isSent) sent.set(name, source);
    return true;
  };
  const followGiven = async (name: string): Promise<boolean> => {
    const place = givenPlace(name, files);
    return place !== undefined && follow(place, false);
  };

  const computing = new Map<string, Place[]>();
  for (const [name, { bytes, computesSource, sources }] of followed) {
    const missing: string[] = [];
    for (const source of sources.filter((one) => !/^\/(in|mnt)\//.test(one))) {
      let isFound = false;
      for (const place of placesOf(source, name, folder)) {
        if ((await follow(place, true)) || (await followGiven(place.name))) isFound = true;
      }
      if (!isFound) missing.push(source.replace(PROJECT_ROOT, ""));
    }
    if (missing.length > 0) {
      warn(
        options,
        `${name} sources ${missing.join(", ")}, which tasks will lack. Use a path below the script's folder, relative to it, or --files`,
      );
    }
    if (!computesSource) continue;
    const named = filesNamedIn(searchableText(bytes), name, folder);
    for (const place of named) if (!(await followGiven(place.name))) await follow(place, true);
    computing.set(name, named);
  }

  for (const [name, named] of computing) {
    const names = [...new Set([...named, ...rFilesIn({ name: ".", path: folder }, true)].map((place) => place.name))];
    const lacking = names.filter((one) => !followed.has(one) && givenPlace(one, files) === undefined);
    const got = [...followed.keys()].slice(1);
    if (lacking.length > 0 || files.length === 0) warn(options, describeComputed(name, got, lacking));
  }
  for (const [name, source] of [...sent].slice(1)) warn(options, describeReplaced(name, source, files));
  for (const name of START_UP_FILES.filter((one) => !sent.has(one))) {
    const path = [join(dirname(script), name), localPathOf(name, files) ?? name].find(existsSync);
    warn(options, path && `tasks do not read ${path}. Move what they need of it into the script`);
  }
  return sent;
}

/** At home, the folder from which R is started decides which of two files with one name is sourced. */
function describeReplaced(name: string, { path }: Source, files: readonly SentPlace[]): string | undefined {
  const given = givenPlace(name, files);
  if (given?.name !== name || readFileSync(given.path).equals(readFileSync(path))) return undefined;
  return `tasks source ${path} as ${name}, and not ${resolve(given.path)} of --files. Rename one of them`;
}

/** R cannot parse the byte order mark that some editors write. */
function sourceOf(path: string, bytes: Uint8Array): Source {
  const hasMark = encodingOf(bytes, "unmarked") !== "unmarked";
  return { ...needsOf(searchableText(bytes)), path, bytes: hasMark ? Buffer.from(decodeText(bytes, path)) : bytes };
}

const isOutside = (name: string): boolean => isAbsolute(name) || /^~/.test(name) || name.split(/[/\\]/).includes("..");

/** What a path in a source file can mean. With `chdir = TRUE`, paths start from the sourcing file. */
function placesOf(text: string, sourcing: string, folder: string): Place[] {
  if (text.startsWith(PROJECT_ROOT)) {
    // A task has no project, so `here` takes the working folder for the root.
    const name = posix.normalize(text.slice(PROJECT_ROOT.length));
    return [{ name, path: resolve(projectRoot(folder) ?? folder, name) }];
  }
  if (isAbsolute(text) || text.startsWith("~/")) return [{ name: text, path: text.replace(/^~/, homedir) }];
  const names = new Set([".", posix.dirname(sourcing)].map((start) => posix.join(start, text)));
  return [...names].map((name) => ({ name, path: join(folder, name) }));
}

function projectRoot(folder: string): string | undefined {
  if (namesIn(folder).some((name) => ROOT_MARK.test(name))) return folder;
  return dirname(folder) === folder ? undefined : projectRoot(dirname(folder));
}

/** The file of --files that tasks find at a path. */
function givenPlace(name: string, files: readonly SentPlace[]): Place | undefined {
  const places = [name, name.replace(/^\/?data\//, "")]
    .filter((one) => !isOutside(one))
    .map((one) => ({ name: one, path: localPathOf(one, files) ?? "" }));
  return places.find(({ path }) => kindOf(path) === "file");
}

/** The R files that a script's literal texts name, by their own names or by their folder's. */
function filesNamedIn(script: string, sourcing: string, folder: string): Place[] {
  const isRecursive = /\b(recursive|recurse|sourceDirectory|tar_source)\b/.test(script);
  // A pattern or template, such as R/*.R, stands for its folder.
  const parts = pathPartsOf(script).map((part) => part.replace(/[^/]*[*?%{].*/s, ""));
  const direct = parts
    .filter((part) => !/^\.?\/?$/.test(part))
    .flatMap((part) => placesOf(part, sourcing, folder))
    .flatMap((place) => (isRFile(place) ? [place] : rFilesIn(place, isRecursive && !isOutside(place.name))));
  const ends = parts.filter((part) => R_FILE.test(part)).map((part) => posix.join("/", part));
  const below = rFilesIn({ name: ".", path: folder }, true);
  return [...direct, ...below.filter(({ name }) => ends.some((end) => `/${name}`.endsWith(end)))];
}

const isRFile = ({ name, path }: Place): boolean => R_FILE.test(name) && kindOf(path) === "file";

function rFilesIn(start: Place, isRecursive: boolean): Place[] {
  const files: Place[] = [];
  const folders = [start];
  for (const folder of folders) {
    for (const entry of namesIn(folder.path).filter((name) => !NOT_SEARCHED.test(name))) {
      const place = { name: posix.join(folder.name, entry), path: join(folder.path, entry) };
      if (isRFile(place)) files.push(place);
      else if (isRecursive && folders.length < MAX_SEARCHED_FOLDERS && kindOf(place.path) === "folder") {
        folders.push(place);
      }
    }
  }
  return files;
}

/** Empty for what is no readable folder. Any text of a script is tried as a path. */
function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder).sort();
  } catch {
    return [];
  }
}

function kindOf(path: string): "file" | "folder" | undefined {
  try {
    const stats = statSync(path);
    return stats.isFile() ? "file" : stats.isDirectory() ? "folder" : undefined;
  } catch {
    return undefined;
  }
}

function describeComputed(name: string, got: readonly string[], lacking: readonly string[]): string {
  const listed = (names: readonly string[]): string =>
    names.slice(0, SHOWN_NAMES).join(", ") +
    (names.length > SHOWN_NAMES ? ` and ${names.length - SHOWN_NAMES} more` : "");
  const have = got.length > 0 ? `Tasks get ${listed(got)}` : "Tasks get only the script";
  const lack = lacking.length > 0 ? `, not ${listed(lacking)}` : "";
  return `${name} sources a computed path. ${have}${lack}. Give any other file that it needs with --files`;
}
