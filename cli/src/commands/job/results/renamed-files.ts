import { appendFile } from "node:fs/promises";
import { join } from "node:path";
import { writing } from "../../../files.ts";
import { count } from "../../../output/output.ts";
import { LISTED } from "../inputs/reading.ts";
import { renamingWarning } from "./layout.ts";

/** Hidden, so that it never becomes an input. */
export const RENAMED_LOG = ".renamed.txt";

/** Logs the original name of each renamed file of a results folder. */
export class RenamedFiles {
  readonly #log: string;
  #first: string | undefined;
  readonly #folders = new Set<string>();

  constructor(results: string) {
    this.#log = join(results, RENAMED_LOG);
  }

  async add(folder: string, changes: readonly string[]): Promise<void> {
    await writing(this.#log, appendFile(this.#log, `${renamingWarning(folder, changes)}\n`));
    this.#first ??= renamingWarning(folder, changes.slice(0, LISTED));
    this.#folders.add(folder);
  }

  /** About what this command has renamed; undefined if nothing. */
  get warning(): string | undefined {
    return (
      this.#first && `${this.#first}\n${this.#log} lists all renamed files of ${count(this.#folders.size, "task")}.`
    );
  }
}
