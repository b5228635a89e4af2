import { lstatSync, readdirSync, type Stats } from "node:fs";
import { below, entriesIn } from "./folders.ts";
import { execute } from "./host.ts";

/** Longer than a tick of any file system's clock. */
const TICK_MS = 2000;
/** For so many files, du would cost more than a short task. */
const FEW_FILES = 16;

/**
 * A folder that is examined after every task. It is listed again only if its change time has moved, which a task cannot set back.
 * It opens no file, so the container may be running.
 */
export class SmallFolder {
  readonly path: string | Buffer;
  readonly #most: number;
  #listed: { readonly stats: Stats; readonly names: readonly string[] } | undefined;

  /** @param most The most entries that it is expected to have. */
  constructor(path: string | Buffer, most: number = FEW_FILES) {
    this.path = path;
    this.#most = most;
  }

  /** In Latin-1. Undefined if it has more, or cannot be read. */
  names(): readonly string[] | undefined {
    try {
      return this.#list(lstatSync(this.path));
    } catch {
      return undefined;
    }
  }

  /**
   * Its disk space, or undefined if only du can tell that.
   *
   * @param isFrozen Whether no process can replace a subfolder with a link, so that a few of them may be entered.
   */
  bytes(isFrozen: boolean): number | undefined {
    const folders: SmallFolder[] = [this];
    let blocks = 0;
    try {
      for (const folder of folders) {
        const stats = lstatSync(folder.path);
        const names = folder.#list(stats);
        if (names === undefined) return undefined;
        blocks += stats.blocks;
        for (const path of names.map((name) => below(folder.path, name))) {
          const file = lstatSync(path);
          const mayEnter = isFrozen && folders.length < FEW_FILES;
          if (file.isDirectory() && mayEnter) folders.push(new SmallFolder(path));
          else if (!file.isDirectory() && file.nlink <= 1) blocks += file.blocks;
          else return undefined;
        }
      }
      return 512 * blocks;
    } catch {
      return undefined;
    }
  }

  #list(stats: Stats): readonly string[] | undefined {
    const last = this.#listed;
    if (last?.stats.ino === stats.ino && last.stats.ctimeMs === stats.ctimeMs) return last.names;
    // A second change within the same tick would leave the time as it is.
    const isSettled = stats.ctimeMs < Date.now() - TICK_MS;
    const count = stats.isDirectory() ? entriesIn(this.path, this.#most + 1) : undefined;
    if (count === undefined || count > this.#most) return undefined;
    const names = count === 0 ? [] : readdirSync(this.path, "latin1");
    this.#listed = isSettled ? { stats, names } : undefined;
    return names;
  }
}

/** The disk space that folders occupy. It follows no links. */
export async function usedBytes(folders: readonly SmallFolder[], isFrozen = false): Promise<number> {
  const sizes = folders.map((folder) => folder.bytes(isFrozen));
  if (sizes.every((size) => size !== undefined)) return sizes.reduce((sum, size) => sum + size, 0);
  const paths = folders.map(({ path }) => path.toString());
  // du fails if a file disappears meanwhile, but still prints its totals.
  const stdout = await execute("du", ["-skc", "--", ...paths], { maxBuffer: 2 ** 26 }).then(
    (result) => result.stdout,
    (error: { stdout?: string }) => error.stdout ?? "",
  );
  const total = Number.parseInt(stdout.trimEnd().split("\n").at(-1) ?? "", 10);
  if (Number.isNaN(total)) throw new Error(`du cannot measure ${paths.join(", ")}.`);
  return total * 1024;
}
