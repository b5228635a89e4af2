/** Decides which entries of a folder are inputs, and reports every other one. */

import type { Dirent } from "node:fs";
import { lstat, readdir, realpath, stat } from "node:fs/promises";
import { join } from "node:path";
import {
  isInside,
  isResultsFolder,
  isTemporary,
  misencodedName,
  Selection,
  type UploadOptions,
} from "@conun/sdk/internal/node";
import { isJunk } from "junk";
import { cliError } from "../../../errors.ts";
import { isFailedFolder } from "../results/failed-output.ts";
import { hasOwnIndex } from "../results/index-file.ts";
import { EARLIER, INDEX, isMark, LOGS, NUMBERED_RESULT, RECORD_FOLDER } from "../results/names.ts";
import { RENAMED_LOG } from "../results/renamed-files.ts";
import { placeOf, unreadable } from "./place.ts";
import { listed } from "./reading.ts";

/** Lock files of office programs and Emacs. */
const LOCK = /^(~\$|\.~lock\.|\.#)/;
/** What Windows and macOS keep at the root of a drive. */
const OF_DRIVE = /^(\$RECYCLE\.BIN|System Volume Information|\.fseventsd|\.TemporaryItems)$/i;

/** What a results folder has beside its results. */
const isSideFile = (name: string): boolean => name === LOGS || name === RENAMED_LOG || isFailedFolder(name);

/** The order of people: `file2` before `file10`; the same on every machine. */
const natural = new Intl.Collator("en", { numeric: true });
const byName = (a: string, b: string) => natural.compare(a.normalize(), b.normalize()) || (a < b ? -1 : 1);

/** What is reported about entries, by the reason. */
const WARNINGS = {
  special: "skipped pipes, sockets and devices",
  subfolder: "skipped subfolders (to include them, give the folder without --inputs)",
  results: "skipped results of earlier jobs (to use them as inputs, name their folder)",
  numbered: "these folders look like results of earlier jobs, but are used as inputs",
  notFinal: "the inputs are results that are not final yet, as this file says",
} as const;
const NOTES = {
  ...WARNINGS,
  output: "skipped this command's own output",
  linkedFolder: "skipped links to folders that are inside the folder anyway",
  index: "skipped the index of an earlier job",
  side: "skipped the logs and failed outputs of an earlier job",
  excluded: "skipped version history and excluded files",
  earlier: "skipped results that were moved aside (to use them as inputs, name their folder)",
  junk: "skipped system, lock and backup files",
} as const;

/** Links that may stand for inputs, but give none. */
const REFUSALS = {
  broken: ["These links among the inputs lead nowhere", "Restore the files that they name, or remove the links."],
  leaving: [
    "These links among the inputs lead to folders elsewhere",
    "To use their files, replace each link with a folder of links, as `cp -rs` makes. Otherwise remove the links.",
  ],
} as const;

export interface Listing {
  /** Relative to the folder, with `/` between names, in the order of the tasks. */
  readonly names: readonly string[];
  /** The names that are links to files outside the folder, with their targets. */
  readonly outside: ReadonlyMap<string, string>;
  readonly notes: readonly string[];
}

export interface ListingOptions extends UploadOptions {
  /** Whether to include subfolders, in natural order. Without them, names are sorted as programs sort them. */
  readonly recursive: boolean;
}

/** Throws CliError INPUTS_UNREADABLE, INPUTS_EMPTY. */
export async function listInputs(folder: string, options: ListingOptions): Promise<Listing> {
  const place = await placeOf(folder);
  const root = await realpath(place).catch((cause: unknown) => {
    throw unreadable("folder", folder, cause);
  });
  const source = { folder, place, root, selection: new Selection(options), recursive: options.recursive };
  const listing = await new Walk(source, true).run();
  if (listing.names.length > 0) return listing;
  // A folder that holds nothing but folders of results was named for them.
  const walk = new Walk(source, false);
  const withResults = await walk.run();
  if (withResults.names.length > 0) return withResults;
  const notes = ["", ...walk.notes("")].join("; ");
  if (options.recursive) throw cliError("INPUTS_EMPTY", `The folder ${folder} contains no files${notes}.`);
  throw cliError("INPUTS_EMPTY", `The folder ${folder} has no files at its top level${notes}.`, {
    hint: "To include subfolders, give the folder after the program, without --inputs.",
  });
}

interface Source {
  /** As the user named it. */
  readonly folder: string;
  readonly place: string;
  /** The same without links. */
  readonly root: string;
  readonly selection: Selection;
  readonly recursive: boolean;
}

class Walk {
  readonly #source: Source;
  readonly #skipsResults: boolean;
  readonly #names: string[] = [];
  readonly #outside = new Map<string, string>();
  readonly #noted = new Map<keyof typeof NOTES, string[]>();
  readonly #refused: Record<keyof typeof REFUSALS, string[]> = { broken: [], leaving: [] };

  constructor(source: Source, skipsResults: boolean) {
    this.#source = source;
    this.#skipsResults = skipsResults;
  }

  notes(warningPrefix: string): string[] {
    return [...this.#noted].map(
      ([reason, names]) => `${reason in WARNINGS ? warningPrefix : ""}${NOTES[reason]}: ${listed(names)}`,
    );
  }

  async run(): Promise<Listing> {
    await this.#folder("");
    for (const reason of ["broken", "leaving"] as const) {
      const links = this.#refused[reason].map((name) => join(this.#source.folder, name));
      const [problem, hint] = REFUSALS[reason];
      if (links.length > 0) throw cliError("INPUTS_UNREADABLE", `${problem}: ${listed(links)}.`, { hint });
    }
    const notes = this.notes("warning: ");
    return { names: this.#source.recursive ? this.#names : this.#names.sort(), outside: this.#outside, notes };
  }

  #note(reason: keyof typeof NOTES, name: string): void {
    const names = this.#noted.get(reason) ?? [];
    names.push(join(this.#source.folder, name));
    this.#noted.set(reason, names);
  }

  /** @param below Empty, or a path that ends with `/`. */
  async #folder(below: string): Promise<void> {
    const path = join(this.#source.root, below);
    const all = await readdir(path, { withFileTypes: true }).catch((cause: unknown) => {
      throw unreadable("folder", join(this.#source.folder, below), cause);
    });
    const names = all.map(({ name }) => name);
    const maySkip = below !== "" && this.#skipsResults;
    if (maySkip && (await isResultsFolder(path, names))) return this.#note("results", below);
    const entries = await this.#entries(below, all);
    const isIndexed = entries.some(({ name }) => name === INDEX) && (await hasOwnIndex(path));
    if (maySkip && entries.length > 0 && entries.every(({ name }) => NUMBERED_RESULT.test(name)))
      this.#note("numbered", below);
    for (const entry of entries) {
      const name = `${below}${entry.name}`;
      // On Windows, a listing also calls the files and folders of OneDrive links.
      const kind = entry.isSymbolicLink() ? await lstat(join(path, entry.name)).catch(() => entry) : entry;
      if (this.#source.selection.isOutput(join(path, entry.name))) this.#note("output", name);
      else if (isIndexed && entry.name === INDEX) this.#note("index", name);
      else if (isMark(entry.name)) this.#note("notFinal", name);
      else if (kind.isFile()) this.#names.push(name);
      else if (kind.isSymbolicLink()) await this.#link(name);
      else if (!kind.isDirectory()) this.#note("special", name);
      else if (!this.#source.recursive) this.#note("subfolder", name);
      else await this.#folder(`${name}/`);
    }
  }

  async #entries(below: string, all: Dirent[]): Promise<Dirent[]> {
    const { place, root, selection } = this.#source;
    const path = join(root, below);
    const isOfResults =
      all.some(({ name }) => name === RECORD_FOLDER || NUMBERED_RESULT.test(name)) ||
      (all.some(({ name }) => name === INDEX) && (await hasOwnIndex(path)));
    const entries: Dirent[] = [];
    for (const entry of all.sort((a, b) => byName(a.name, b.name))) {
      const { name } = entry;
      if (name === RECORD_FOLDER) continue;
      if (selection.skips(join(place, below, name))) this.#note("excluded", `${below}${name}`);
      else if (isJunk(name) || LOCK.test(name) || OF_DRIVE.test(name) || isTemporary(name))
        this.#note("junk", `${below}${name}`);
      else if (isOfResults && isSideFile(name)) this.#note("side", `${below}${name}`);
      else if (isOfResults && EARLIER.test(name) && (await hasOwnIndex(join(path, name))))
        this.#note("earlier", `${below}${name}`);
      else entries.push(entry);
    }
    const misencoded = await misencodedName(path, entries);
    if (misencoded !== undefined) throw cliError("INPUTS_UNREADABLE", misencoded.message, { hint: misencoded.hint });
    return entries;
  }

  async #link(name: string): Promise<void> {
    const { root, selection, recursive } = this.#source;
    const target = await realpath(join(root, name)).catch(() => undefined);
    if (target === undefined) return void this.#refused.broken.push(name);
    const kind = await stat(target);
    if (kind.isDirectory()) {
      if (selection.isOutput(target)) return this.#note("output", name);
      if (!recursive) return this.#note("subfolder", name);
      return isInside(root, target) ? this.#note("linkedFolder", name) : void this.#refused.leaving.push(name);
    }
    if (!kind.isFile()) return this.#note("special", name);
    this.#names.push(name);
    if (!isInside(root, target)) this.#outside.set(name, target);
  }
}
