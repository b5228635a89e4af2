/** Decides which entries of a local folder are never uploaded, and which the user has excluded or allowed. */
import { realpathSync } from "node:fs";
import { open } from "node:fs/promises";
import { basename, dirname, isAbsolute, join, resolve, sep } from "node:path";
import { failure } from "../../errors/failure.ts";
import { PATH_PATTERNS } from "../../requester/request/values.ts";
import { matchesName } from "../../requester/verify/ignored-files.ts";
import { isResultsMarker, isVersionHistory } from "../../scripts/files.ts";
import { patternsIn, type SecretOptions } from "../../scripts/secrets.ts";
import { isInside } from "./paths.ts";

export interface UploadOptions extends SecretOptions {
  /** Files and folders to leave out of `files` and of input folders, such as `[".env", "*.log", "data/raw"]`. */
  readonly excludeFiles?: string | readonly string[] | undefined;
  /** @internal The folder in which relative patterns, and the places of several `files`, begin. Default: the current one. */
  readonly baseFolder?: string | undefined;
  /** @internal Files and folders that the job's results are written to. They need not exist yet. */
  readonly outputs?: readonly (string | undefined)[] | undefined;
}

const LISTED = 5;
/** The default names of results folders. */
const DEFAULT_OUT = /^conun-(here-)?[0-9a-f]{8}$/;
/** How the index.csv of a results folder begins. */
const INDEX_HEAD = Buffer.from("\uFEFFinput,output,exit code,steps,cost");

/** Whether a folder holds the results of a job. @param names Those of its entries. */
export async function isResultsFolder(path: string, names: readonly string[]): Promise<boolean> {
  if (DEFAULT_OUT.test(basename(path)) || names.some(isResultsMarker)) return true;
  if (!names.includes("index.csv")) return false;
  try {
    await using file = await open(join(path, "index.csv"));
    return (await file.read(Buffer.alloc(INDEX_HEAD.length))).buffer.equals(INDEX_HEAD);
  } catch {
    return false;
  }
}

export const describeSkippedResults = (folders: readonly string[]): string =>
  `left out results of earlier jobs: ${folders.slice(0, LISTED).join(", ")}${folders.length > LISTED ? " and others" : ""}. To send such a folder, name it too`;

/** Resolves the links in the part of a path that exists. */
function realPath(path: string): string {
  try {
    return realpathSync.native(path);
  } catch {
    return dirname(path) === path ? path : join(realPath(dirname(path)), basename(path));
  }
}

const namesOf = (path: string): string[] => path.normalize().split(sep).filter(Boolean);

/** A pattern matches the last names of a path. One that is absolute, or begins with `./` or `../`, matches the whole path. */
function matcherOf(option: "excludeFiles" | "allowSecret", options: UploadOptions): (path: string) => boolean {
  const patterns = patternsIn(options[option]).map((pattern) => {
    if (PATH_PATTERNS.parse(pattern) === undefined) {
      throw failure("ARGUMENT_INVALID", `${option} must be ${PATH_PATTERNS.expected}.`);
    }
    const isWhole = isAbsolute(pattern) || /^\.\.?([/\\]|$)/.test(pattern);
    return { isWhole, parts: namesOf(isWhole ? resolve(options.baseFolder ?? ".", pattern) : join(pattern)) };
  });
  return (path) =>
    patterns.some(({ isWhole, parts }) => {
      const names = namesOf(resolve(path));
      const start = names.length - parts.length;
      return (
        (isWhole ? start === 0 : start >= 0) && parts.every((part, i) => matchesName(part, names[start + i] ?? ""))
      );
    });
}

/** Applies the options of one upload to local paths. */
export class Selection {
  readonly #excludes: (path: string) => boolean;
  readonly #allows: (path: string) => boolean;
  readonly #base: string;
  readonly #outputs: readonly string[];

  /** @throws ConunError `ARGUMENT_INVALID` for a malformed pattern. */
  constructor(options: UploadOptions) {
    this.#excludes = matcherOf("excludeFiles", options);
    this.#allows = matcherOf("allowSecret", options);
    this.#base = resolve(options.baseFolder ?? ".");
    this.#outputs = (options.outputs ?? []).flatMap((path) => (path === undefined ? [] : realPath(resolve(path))));
  }

  /** Whether `excludeFiles` matches a path itself. */
  isExcluded(path: string): boolean {
    return this.#excludes(path);
  }

  /** Whether an entry of a folder is version history, or matches `excludeFiles`. */
  skips(path: string): boolean {
    return isVersionHistory(basename(path)) || this.#excludes(path);
  }

  /** Whether `excludeFiles` matches a file or one of its folders. */
  isWithinExcluded(path: string): boolean {
    return this.#matchesUpwards(this.#excludes, path);
  }

  /** Whether `allowSecret` matches a file or one of its folders. */
  allows(path: string): boolean {
    return this.#matchesUpwards(this.#allows, path);
  }

  /** @param real A path without links. */
  isOutput(real: string): boolean {
    return this.#outputs.includes(real);
  }

  /** Whether the job would create a folder for its results. @param real A path without links. */
  leadsToOutput(real: string): boolean {
    return this.#outputs.some((output) => isInside(real, output));
  }

  /** The folders above the project do not count: `data` must not match every file of /data/project. */
  #matchesUpwards(matches: (path: string) => boolean, path: string): boolean {
    for (let one = resolve(path); dirname(one) !== one && !isInside(one, this.#base); one = dirname(one)) {
      if (matches(one)) return true;
    }
    return false;
  }
}
