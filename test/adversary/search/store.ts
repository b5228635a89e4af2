import { existsSync, globSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { CACHE } from "../chain/commit.ts";
import { newProgress, type Progress } from "./search.ts";

/** A search, and the seconds of CPU that it has taken in all its pieces. */
export interface Kept extends Progress {
  seconds: number;
  /** Sequences that ended with an error, by its kind. */
  readonly failures: Record<string, { count: number; readonly first: string }>;
}

/** The searches on one code, a file for each seed. */
export class Store {
  readonly folder: string;

  constructor(code: string) {
    this.folder = join(CACHE, code);
    mkdirSync(this.folder, { recursive: true });
  }

  load(seed: number): Kept {
    const file = this.#file(seed);
    return existsSync(file) ? read(file) : { ...newProgress(seed), seconds: 0, failures: {} };
  }

  save(kept: Kept): void {
    const file = this.#file(kept.seed);
    writeFileSync(`${file}.new`, JSON.stringify(kept));
    renameSync(`${file}.new`, file);
  }

  all = (): Kept[] => globSync(join(this.folder, "seed-*.json")).sort().map(read);

  #file = (seed: number): string => join(this.folder, `seed-${seed}.json`);
}

const read = (file: string): Kept => ({ failures: {}, ...JSON.parse(readFileSync(file, "utf8")) }) as Kept;
