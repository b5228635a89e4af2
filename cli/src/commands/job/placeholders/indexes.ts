/** The indexes beside a task's files. All files in /in have the same time, so only this machine can see that one is outdated. */
import { readdirSync, type Stats, statSync } from "node:fs";
import { join } from "node:path";
import { isInside } from "@conun/sdk/internal/node";
import { pathText } from "../../../output/words.ts";
import { listed } from "../inputs/reading.ts";

/** Tools look for these beside a file, without being told. */
const INDEXES: readonly (readonly [file: RegExp, indexes: readonly string[]])[] = [
  [/\.bam$/, ["$&.bai", ".bai", "$&.csi"]],
  [/\.cram$/, ["$&.crai", ".crai"]],
  [/\.(b?gz|bcf|vcf)$/, ["$&.tbi", "$&.csi", "$&.gzi", "$&.idx"]],
  [/\.(fa|fna|fasta)(\.gz)?$/, ["$&.fai", ".dict"]],
];
/** A checkout or a copy may write an index before its file: by a moment, and by the time that copying the file takes. */
const COPYING = { momentMs: 2_000, bytesPerMs: 10_000 } as const;

interface Index {
  readonly path: string;
  /** `doubtful` if it is older than its file, but no more than copying explains. */
  readonly age: "current" | "doubtful" | "outdated";
}

/** Reading the file reports why it cannot be read. */
function statOf(path: string): Stats | undefined {
  try {
    return statSync(path, { throwIfNoEntry: false });
  } catch {
    return undefined;
  }
}

function indexesOf(file: string): Index[] {
  const paths = INDEXES.filter(([ending]) => ending.test(file)).flatMap(([ending, indexes]) =>
    indexes.map((index) => file.replace(ending, index)),
  );
  return paths.flatMap((path): Index[] => {
    const index = statOf(path);
    const data = index && statOf(file);
    if (index === undefined || data === undefined) return [];
    const olderMs = data.mtimeMs - index.mtimeMs - COPYING.momentMs;
    if (olderMs <= 0) return [{ path, age: "current" }];
    return [{ path, age: olderMs <= data.size / COPYING.bytesPerMs ? "doubtful" : "outdated" }];
  });
}

export const indexesToSend = (file: string): string[] =>
  indexesOf(file).flatMap(({ path, age }) => (age === "outdated" ? [] : path));

/** The paths below a folder; for a file, only its own. */
function filesIn(path: string): string[] {
  if (statOf(path)?.isDirectory() !== true) return [path];
  try {
    return readdirSync(path, { recursive: true, withFileTypes: true }).map((one) => join(one.parentPath, one.name));
  } catch {
    return [];
  }
}

/** Finds the indexes that are older than their files, in all tasks of a job. */
export class OldIndexes {
  /** By a file or folder that a task names. */
  readonly #found = new Map<string, readonly Index[]>();
  readonly #leftOut = new Set<string>();
  readonly #sent = new Set<string>();

  /** @param paths The files and folders that one task names. */
  add(paths: readonly string[]): void {
    for (const named of paths) {
      const old =
        this.#found.get(named) ??
        filesIn(named)
          .flatMap(indexesOf)
          .filter(({ age }) => age !== "current");
      this.#found.set(named, old);
      for (const { path, age } of old) {
        const isNamed = paths.includes(path) || isInside(named, path);
        (age === "doubtful" || isNamed ? this.#sent : this.#leftOut).add(path);
      }
    }
  }

  warnings(): string[] {
    const warning = (paths: ReadonlySet<string>, fate: string): string[] => {
      const which =
        paths.size === 1
          ? "an index is older than its file, and is"
          : `${paths.size} indexes are older than their files, and are`;
      const advice = "rebuild such an index, or `touch` it if it is up to date";
      return paths.size === 0 ? [] : [`${which} ${fate}: ${listed([...paths].map(pathText))}; ${advice}`];
    };
    return [...warning(this.#leftOut, "not sent"), ...warning(this.#sent, "sent, but tasks cannot see that")];
  }
}
