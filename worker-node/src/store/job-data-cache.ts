import { link, mkdir, readdir, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import type { Hex } from "@conun/sdk";
import type { GetOptions, Storage } from "@conun/sdk/storage";
import { readIfThere, writeWhole } from "./whole-file.ts";

/** From this size on, jobs with the same content share one file. */
const LINKED_BYTES = 2 ** 20;

/**
 * What was fetched of jobs whose results may have to be defended: manifest, program, index and inputs, by job and CID.
 * Storage that a job names may be gone, or its owner's, just when a result is challenged.
 */
export class JobDataCache {
  readonly #folder: string;
  /** For each large content, by CID, the last job that has its file. */
  readonly #owners = new Map<string, Hex>();

  constructor(folder: string) {
    this.#folder = folder;
  }

  /** A storage that keeps what it gets for a job, and gets it from here when it is asked again. */
  keeping(job: Hex, storage: Storage): Storage {
    const get = async (cid: string, options: GetOptions = {}): Promise<Uint8Array> => {
      if (!/^[a-zA-Z0-9]+$/.test(cid)) return storage.get(cid, options);
      const path = join(this.#folder, job, cid);
      const kept = await readIfThere(path);
      if (kept !== undefined && kept.length <= (options.maxBytes ?? Number.POSITIVE_INFINITY)) return kept;
      const fetched = await storage.get(cid, options);
      if (!(await this.#link(cid, path))) await writeWhole(path, fetched);
      if (fetched.length >= LINKED_BYTES) this.#owners.set(cid, job);
      return fetched;
    };
    return Object.assign(Object.create(storage), { get }) as Storage;
  }

  /** Gives another job's file a second name. False if there is none, or the file system has no hard links. */
  async #link(cid: string, path: string): Promise<boolean> {
    const owner = this.#owners.get(cid);
    if (owner === undefined) return false;
    try {
      await mkdir(dirname(path), { recursive: true, mode: 0o700 });
      await link(join(this.#folder, owner, cid), path);
      return true;
    } catch {
      return false;
    }
  }

  /** Never fails: what is being written at that moment, or cannot be removed, goes with the next start. */
  async forget(job: Hex): Promise<void> {
    for (const [cid, owner] of this.#owners) if (owner === job) this.#owners.delete(cid);
    await rm(join(this.#folder, job), { recursive: true, force: true }).catch(() => undefined);
  }

  /** Forgets all jobs but these; for the start, when nothing is being fetched. */
  async sweep(jobs: ReadonlySet<Hex>): Promise<void> {
    const names = (await readdir(this.#folder).catch(() => [])) as Hex[];
    await Promise.all(names.filter((name) => !jobs.has(name)).map((name) => this.forget(name)));
  }
}
