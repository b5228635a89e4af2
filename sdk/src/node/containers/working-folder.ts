// A container's /out, which may begin with the image's files: docs/design/containers.md, "The working folder".
import { lstatSync, readdirSync, type Stats } from "node:fs";
import { chmod, lstat, mkdir, realpath } from "node:fs/promises";
import { release } from "node:os";
import { join } from "node:path";
import { below, haveEqualContent } from "./folders.ts";
import { execute, isAtLeast, isRoot } from "./host.ts";
import { CHANGES_FOLDER, SENT_VARIABLE, type SentFiles } from "./sent-files.ts";
import { SmallFolder, usedBytes } from "./small-folder.ts";
import { TaskLinks } from "./task-links.ts";
import type { Volume } from "./volumes.ts";

const ROOTLESS_OVERLAY_SINCE = "5.11";
/** Some kernels otherwise record a renamed file without its content. Without root, `userxattr` turns that off too. */
const overlayOptions = (): string[] => (isRoot() ? ["redirect_dir=off", "metacopy=off", "index=off"] : ["userxattr"]);

const stampOf = ({ ino, mtimeMs, ctimeMs }: Stats): string => `${ino} ${mtimeMs} ${ctimeMs}`;

/** Names are paths in the folder. They are in Latin-1, because their bytes need not be UTF-8. */
export class WorkingFolder {
  /** On the host. Of an overlay, it has only what tasks have made or changed. */
  readonly path: string;
  /** The disk space of the copies, which is not the task's. */
  copiedBytes = 0;
  readonly #scratch: string;
  readonly #inputs: string;
  readonly #sources: readonly string[];
  readonly #hasSentFiles: boolean;
  readonly #isOverlay: boolean;
  /** The copied files, as they were when they last had the image's content. */
  readonly #stamps = new Map<string, string>();
  /** Each folder, with the number of entries that it began with. */
  readonly #folders = new Map<string, { readonly folder: SmallFolder; readonly count: number }>();

  /** @param parent The folder of the container's files. @param inputs The one that is its /in. */
  constructor(parent: string, sent: SentFiles | undefined, inputs: string) {
    this.#inputs = inputs;
    this.path = join(parent, "out");
    this.#noteFolder("", 0);
    this.#scratch = join(parent, "out-overlay");
    this.#hasSentFiles = sent !== undefined;
    this.#sources = sent?.folders ?? [];
    this.#isOverlay = sent?.areFew === false && (isRoot() || isAtLeast(release(), ROOTLESS_OVERLAY_SINCE));
  }

  get volumes(): Volume[] {
    if (!this.#isOverlay) return [{ source: this.path, target: "/out", access: "rw" }];
    const layers = { lower: this.#sources.toReversed(), upper: this.path, work: this.#scratch };
    return [
      { source: { ...layers, options: overlayOptions() }, target: "/out", access: "rw" },
      { source: this.path, target: CHANGES_FOLDER, access: "ro" },
    ];
  }

  /** What tells the image that its files are in place. */
  get variables(): string[] {
    return this.#hasSentFiles ? [`${SENT_VARIABLE}=${this.#isOverlay ? "overlay" : "copies"}`] : [];
  }

  /** Puts the image's files into the new, empty folder. */
  async fill(): Promise<void> {
    if (this.#isOverlay) await mkdir(this.#scratch);
    else if (this.#sources.length > 0) await this.#copy();
  }

  /** Whether it has the image's files and nothing else. It opens no file, so the container may be running. */
  isUntouched(): boolean {
    try {
      return (
        [...this.#folders.values()].every(({ folder, count }) => folder.names()?.length === count) &&
        [...this.#stamps].every(([name, stamp]) => stampOf(lstatSync(below(this.path, name))) === stamp)
      );
    } catch {
      return false;
    }
  }

  /** Whether an entry is the image's, or stands for the deletion of one. No process may be able to write to the folder. */
  async isSent(name: string, stats: Stats): Promise<boolean> {
    if (stats.isCharacterDevice()) return this.#isOverlay;
    if (this.#stamps.get(name) === stampOf(stats)) return true;
    const original = await this.#original(name);
    if (original === undefined) return false;
    if (stats.isDirectory()) return original.stats.isDirectory();
    const { size, mtimeMs } = original.stats;
    const mayBeEqual = stats.isFile() && original.stats.isFile() && stats.size === size && stats.mtimeMs === mtimeMs;
    // A copy of another sent file can have the same size and time.
    if (!mayBeEqual || !(await haveEqualContent(original.path, below(this.path, name)))) return false;
    if (this.#stamps.has(name)) this.#stamps.set(name, stampOf(stats));
    return true;
  }

  /** Resolves the links of the task that has just ended. @param checkpoint The folder that is its /checkpoint. */
  links(checkpoint: string): TaskLinks {
    const lower = this.#isOverlay ? this.#sources.toReversed() : [];
    return new TaskLinks({ out: [this.path, ...lower], in: [this.#inputs], checkpoint: [checkpoint] });
  }

  async #original(name: string): Promise<{ path: Buffer; stats: Stats } | undefined> {
    for (const source of this.#sources.toReversed()) {
      const path = below(source, name);
      const real = await realpath(path, "buffer").catch(() => undefined);
      if (real?.equals(path)) return { path, stats: await lstat(path) };
    }
    return undefined;
  }

  #noteFolder(name: string, count: number): void {
    this.#folders.set(name, { folder: new SmallFolder(below(this.path, name), count), count });
  }

  async #copy(): Promise<void> {
    // A link that one layer has must not redirect the files of the next.
    const flags = ["-RPT", "--remove-destination", "--reflink=auto", "--preserve=mode,ownership,timestamps"];
    for (const source of this.#sources) await execute("cp", [...flags, "--", source, this.path]);
    await chmod(this.path, 0o777);
    this.copiedBytes = await usedBytes([new SmallFolder(this.path)]);
    for (const folder of this.#folders.keys()) {
      const names = readdirSync(below(this.path, folder), "latin1");
      this.#noteFolder(folder, names.length);
      for (const name of names.map((one) => join(folder, one))) {
        const stats = lstatSync(below(this.path, name));
        if (stats.isDirectory()) this.#noteFolder(name, 0);
        else this.#stamps.set(name, stampOf(stats));
      }
    }
  }
}
