import { createHash } from "node:crypto";
import { constants } from "node:fs";
import { open } from "node:fs/promises";
import { below } from "../folders.ts";
import type { WorkingFolder } from "../working-folder.ts";
import { type CopyEntry, entryOf, type Roots } from "./copy-file.ts";
import { type Listing, listFolder, stampOf } from "./listing.ts";

/** Of each end of a file, to see later whether it was appended to or written anew. */
const SAMPLE_BYTES = 4096;
/** An open file that grows by more than this after a save is no log. */
const LOG_GROWTH_BYTES = 2 ** 20;

interface MarkedFile {
  readonly stamp: string;
  readonly size: number;
  readonly sample: string;
  readonly isOpen: boolean;
}

interface OutState {
  readonly entries: readonly CopyEntry[];
  /** The names of files that the program keeps open. */
  readonly logs: readonly string[];
}

/** The files of /out just after a save. No process may be able to write while a method runs. */
export class OutMark {
  readonly #out: WorkingFolder;
  readonly #files = new Map<string, MarkedFile>();

  private constructor(out: WorkingFolder) {
    this.#out = out;
  }

  /** @param written The inodes of files that are open for writing. */
  static async take(out: WorkingFolder, written: ReadonlySet<number>): Promise<OutMark> {
    const mark = new OutMark(out);
    for (const [name, stats] of await mark.#list()) {
      if (!stats.isFile()) continue;
      const { ino, size } = stats;
      const sample = await mark.#sample(name, size);
      mark.#files.set(name, { stamp: stampOf(stats), size, sample, isOpen: written.has(ino) });
    }
    return mark;
  }

  /**
   * What a resumed run should find. It repeats what was appended since the mark, so that is cut off. Other files are taken as
   * they are now, because they may belong to the save.
   *
   * @returns Undefined while a file is half written.
   */
  async state(roots: Roots, written: ReadonlySet<number>): Promise<OutState | undefined> {
    const entries: CopyEntry[] = [];
    const logs: string[] = [];
    for (const [name, stats] of await this.#list()) {
      const entry = await entryOf(roots, "/out", name, stats);
      if (entry === undefined) continue;
      const marked = stats.isFile() ? this.#files.get(name) : undefined;
      const hasGrown =
        marked !== undefined && stats.size > marked.size && marked.sample === (await this.#sample(name, marked.size));
      if (written.has(stats.ino)) {
        const isLog = hasGrown ? stats.size <= marked.size + LOG_GROWTH_BYTES : marked?.stamp === stampOf(stats);
        if (!isLog || !marked?.isOpen) return undefined;
        logs.push(name);
      }
      const wasHalfWritten = marked?.isOpen && !written.has(stats.ino);
      entries.push(hasGrown && !wasHalfWritten ? { ...entry, size: marked.size } : entry);
    }
    return { entries, logs };
  }

  async #list(): Promise<Listing> {
    const listing = new Map(await listFolder(this.#out.path));
    for (const [name, stats] of listing) {
      if (!stats.isDirectory() && (await this.#out.isSent(name, stats))) listing.delete(name);
    }
    return listing;
  }

  async #sample(name: string, size: number): Promise<string> {
    await using file = await open(below(this.#out.path, name), constants.O_RDONLY | constants.O_NOFOLLOW);
    const length = Math.min(SAMPLE_BYTES, size);
    const hash = createHash("sha256");
    for (const at of [0, size - length]) hash.update((await file.read(Buffer.alloc(length), 0, length, at)).buffer);
    return hash.digest("hex");
  }
}
