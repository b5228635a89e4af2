import { readdir, rm, stat } from "node:fs/promises";
import { join } from "node:path";
import { decodeOutputsBundle, leavesOf } from "@conun/sdk/storage";
import type { ResultLeaf } from "@conun/vm";
import { remembered } from "../remembered.ts";
import { readIfThere, writeWhole } from "./whole-file.ts";

/** Outputs of results that were committed to and not yet paid, one file each. */
export class Bundles {
  readonly #directory: string;
  readonly #leaves = new Map<string, Promise<readonly ResultLeaf[] | undefined>>();

  constructor(directory: string) {
    this.#directory = directory;
  }

  /** Stores a bundle; it is on disk, whole, when this resolves. */
  async put(name: string, bytes: Uint8Array): Promise<void> {
    await writeWhole(join(this.#directory, name), bytes);
    this.#leaves.delete(name);
  }

  get(name: string): Promise<Uint8Array | undefined> {
    return readIfThere(join(this.#directory, name));
  }

  /** A bundle is hashed once, however many games and data requests are about it: a gigabyte takes ten seconds. */
  leaves(name: string): Promise<readonly ResultLeaf[] | undefined> {
    return remembered(this.#leaves, name, async () => {
      const bundle = await this.get(name);
      return bundle && leavesOf(decodeOutputsBundle(bundle));
    });
  }

  async has(name: string): Promise<boolean> {
    return (await stat(join(this.#directory, name)).catch(() => undefined)) !== undefined;
  }

  /** Removes every file that is not named; for the start, when nothing is being written. */
  async sweep(keep: ReadonlySet<string>): Promise<void> {
    const names = await readdir(this.#directory).catch(() => []);
    await Promise.all(names.filter((name) => !keep.has(name)).map((name) => this.remove(name)));
  }

  async remove(name: string): Promise<void> {
    await rm(join(this.#directory, name), { force: true });
    this.#leaves.delete(name);
  }
}

/** The name under which the outputs of a result are kept. */
export function bundleName(job: string, batch: bigint, resultRoot: string): string {
  return `${job.slice(2, 18)}-${batch}-${resultRoot.slice(2, 18)}`;
}
