/** Keeps what must make way in a results folder, because it may be the only copy. */
import { existsSync } from "node:fs";
import { appendFile, constants, cp, readdir, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { renameWhenFree, temporaryBeside } from "@conun/sdk/internal/node";
import { csvLine } from "@conun/sdk/tables";
import { makeFolder, writing } from "../../../files.ts";
import { INDEX } from "./names.ts";

/** Spreadsheets know the encoding by the first character. */
export const EARLIER_HEAD = "\uFEFFoutput,input,status,job\n";

export const earlierText = (path: string): string => `the results of an earlier run are now in ${path}`;

/** Moves a task's file or folder aside, if it exists. */
export type Keep = (path: string) => Promise<void>;

/** A file or folder that moves, with its row of the index. */
export interface Moved {
  readonly path: string;
  /** Its name in the folder of earlier results. */
  readonly name: string;
  readonly input?: string | undefined;
  readonly status: string;
  readonly job?: string | undefined;
}

/** The folder `earlier-N` of one command. It is made when something first moves there, and no later command changes it. */
export class EarlierFolder {
  readonly #out: string;
  readonly #reserved: ReadonlySet<string>;
  #name: string | undefined;

  /** @param inputs The files after which results will be named. */
  constructor(out: string, inputs: readonly (string | undefined)[] = []) {
    this.#out = out;
    this.#reserved = new Set(inputs.flatMap((input) => /^earlier-\d+/i.exec(input ?? "")?.[0].toLowerCase() ?? []));
  }

  /** Undefined if nothing has moved. */
  get path(): string | undefined {
    return this.#name && join(this.#out, this.#name);
  }

  /**
   * Moves those that exist. They are listed first, so that a killed command leaves no result without its row.
   *
   * @returns The name of their folder, if any has moved.
   */
  async take(all: readonly Moved[]): Promise<string | undefined> {
    const moved = all.filter(({ path }) => existsSync(path));
    if (moved.length === 0) return undefined;
    const folder = await this.open(moved.map(({ name }) => name));
    const index = join(folder, INDEX);
    const rows = moved.map(({ name, input = "", status, job = "" }) => csvLine([name, input, status, job]));
    const head = existsSync(index) ? "" : EARLIER_HEAD;
    await writing(index, appendFile(index, `${head}${rows.join("\n")}\n`));
    for (const { path, name } of moved) await moveTo(path, join(folder, name));
    return this.#name;
  }

  /** Returns the path of a folder in which some names are free. */
  async open(names: readonly string[]): Promise<string> {
    const { path } = this;
    if (path !== undefined && !names.some((name) => existsSync(join(path, name)))) return path;
    const numbers = (await readdir(this.#out)).map((name) => Number(/^earlier-(\d{1,9})$/i.exec(name)?.[1] ?? 0));
    let number = numbers.reduce((most, one) => Math.max(most, one), 0) + 1;
    while (this.#reserved.has(`earlier-${number}`)) number++;
    this.#name = `earlier-${number}`;
    const made = join(this.#out, this.#name);
    await writing(made, makeFolder(made));
    return made;
  }
}

export async function moveTo(path: string, target: string): Promise<void> {
  await writing(target, makeFolder(dirname(target)));
  await writing(path, renameWhenFree(path, target));
}

/** Copies a file or folder. The copy appears only when it is complete. */
export async function copyTo(path: string, target: string): Promise<void> {
  const draft = temporaryBeside(target);
  const options = { recursive: true, preserveTimestamps: true, verbatimSymlinks: true };
  try {
    await writing(target, cp(path, draft, { ...options, mode: constants.COPYFILE_FICLONE }));
    await moveTo(draft, target);
  } finally {
    await rm(draft, { recursive: true, force: true });
  }
}
