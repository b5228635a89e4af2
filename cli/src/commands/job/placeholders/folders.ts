/** `{//}` stands for a folder that holds only the task's own files. */
import { readdirSync } from "node:fs";
import { basename, dirname, posix } from "node:path";
import { count } from "../../../output/output.ts";
import { pathText } from "../../../output/words.ts";
import { excerpt, listed } from "../inputs/reading.ts";

/** Compares the folders that tasks get with the local ones. */
export class FolderComparison {
  readonly #sizes = new Map<string, number>();

  /**
   * @param placeholder As the user wrote it.
   * @param file The local file whose folder it stands for.
   * @param names The names below /in of all the task's files, by local path.
   * @returns A warning if the two folders differ.
   */
  warning(placeholder: string, file: string, names: ReadonlyMap<string, string>): string | undefined {
    const folder = dirname(file);
    const inTask = posix.dirname(names.get(file) ?? "");
    const sent = [...names].filter(([, name]) => posix.dirname(name) === inTask).map(([path]) => path);
    const local = this.#sizes.get(folder) ?? entriesIn(folder);
    this.#sizes.set(folder, local);
    if (sent.length === local && sent.every((path) => dirname(path) === folder)) return undefined;
    const holds = `holds only the task's own files (${listed(sent.map((path) => basename(path)))})`;
    const advice = "to send a whole folder, name it in a column or line of its own, or put it in --files";
    return `${excerpt(placeholder)} is not the local folder ${excerpt(pathText(folder))}, which has ${count(local, "entry", "entries")}: it ${holds}; ${advice}`;
  }
}

function entriesIn(folder: string): number {
  try {
    return readdirSync(folder).length;
  } catch {
    return 0;
  }
}
