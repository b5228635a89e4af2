import {
  copyFileSync,
  existsSync,
  linkSync,
  lstatSync,
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { basename, dirname, join } from "node:path";

const ABOUT = "about.json";
const SUFFIX = process.platform === "win32" ? ".exe" : "";

/** What is known of the program that was in use before. */
export interface Former {
  readonly version: string;
  /** Version of the journal that it writes. */
  readonly schema: number;
}

/**
 * The files of a program that is one executable, and in a folder beside them those of the next version and of the one
 * before: on the same disk, so that they change places at once.
 */
export class Versions {
  readonly #home: string;
  /** A program may have two names; links to one of them follow it. */
  readonly #names: readonly string[];
  readonly #store: string;

  /** @param program The executable that runs. */
  constructor(program: string) {
    this.#home = dirname(program);
    this.#store = join(this.#home, ".conun-versions");
    const usual = [`conun${SUFFIX}`, `conun-worker${SUFFIX}`].filter((name) => {
      return lstatSync(join(this.#home, name), { throwIfNoEntry: false })?.isFile();
    });
    this.#names = [...new Set([...usual, basename(program)])];
    // An update that was cut short, by a loss of power for example, has left the version before it.
    if (existsSync(this.#at("leaving", ABOUT))) this.keep();
  }

  /** An empty folder for the next version. */
  makeRoom(): string {
    const room = this.#at("next");
    rmSync(room, { recursive: true, force: true });
    mkdirSync(room, { recursive: true });
    return room;
  }

  /** Gives the next version all names. @returns The executable. */
  complete(file: string): string {
    for (const name of this.#names) {
      const path = this.#at("next", name);
      if (path !== file && !existsSync(path)) twice(file, path);
    }
    return file;
  }

  /** What was in use before the last update; undefined if there was none. */
  former(): Former | undefined {
    const about = this.#at("previous", ABOUT);
    return existsSync(about) ? (JSON.parse(readFileSync(about, "utf8")) as Former) : undefined;
  }

  /** Makes the version before the next one. @returns The executable. */
  recall(): string {
    this.makeRoom();
    for (const name of this.#names) {
      if (!existsSync(this.#at("previous", name))) continue;
      // Windows would not let `keep` replace a second name of the program that runs by then.
      (SUFFIX === "" ? twice : copyFileSync)(this.#at("previous", name), this.#at("next", name));
    }
    return this.complete(this.#at("next", this.#names[0] ?? ""));
  }

  /**
   * Puts the next version in place of the one in use, which {@link undo} brings back.
   *
   * @param about Of the one in use.
   */
  exchange(about: Former): void {
    rmSync(this.#at("leaving"), { recursive: true, force: true });
    mkdirSync(this.#at("leaving"));
    for (const name of this.#names) {
      const [current, leaving] = [join(this.#home, name), this.#at("leaving", name)];
      // Windows replaces no program that runs, but lets it move away.
      if (SUFFIX === "") twice(current, leaving);
      else renameSync(current, leaving);
      renameSync(this.#at("next", name), current);
    }
    writeFileSync(this.#at("leaving", ABOUT), JSON.stringify(about));
  }

  undo(): void {
    for (const name of this.#names) {
      const leaving = this.#at("leaving", name);
      if (!existsSync(leaving)) continue;
      // The failed version may still be ending.
      if (SUFFIX !== "" && existsSync(join(this.#home, name)))
        renameSync(join(this.#home, name), this.#at("next", name));
      renameSync(leaving, join(this.#home, name));
    }
    rmSync(this.#at("leaving", ABOUT), { force: true });
  }

  /** Keeps the version that was in use for {@link recall}. */
  keep(): void {
    mkdirSync(this.#at("previous"), { recursive: true });
    for (const name of [...this.#names, ABOUT]) {
      const leaving = this.#at("leaving", name);
      if (existsSync(leaving)) renameSync(leaving, this.#at("previous", name));
    }
  }

  /** Removes what a download or an unpacked version left. */
  tidy(): void {
    for (const name of ["next", "leaving"]) rmSync(this.#at(name), { recursive: true, force: true, maxRetries: 10 });
  }

  #at(...path: string[]): string {
    return join(this.#store, ...path);
  }
}

/** Gives a file a second name; where a disk has no such links, it is copied. */
export function twice(file: string, name: string): void {
  try {
    linkSync(file, name);
  } catch {
    copyFileSync(file, name);
  }
}
