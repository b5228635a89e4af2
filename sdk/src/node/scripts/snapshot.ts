import { readFile } from "node:fs/promises";
import { basename } from "node:path";
import { type Snapshot, type SnapshotOptions, snapshotProgram } from "@conun/vm/internal/pack";
import { failure } from "../../errors/failure.ts";
import { withData } from "../../scripts/files.ts";
import type { Following } from "../packages/progress.ts";
import type { FilesOptions } from "../upload/places.ts";
import { reviewSources } from "../upload/sources.ts";
import { readFiles } from "./folder.ts";
import { nodePreparer } from "./preparer.ts";

export interface BuildSnapshotOptions extends FilesOptions, Following, Pick<SnapshotOptions, "prepare" | "start"> {}

/**
 * Runs the preparation of a WebAssembly file, or of sources in C or C++, and gives the program as it is then.
 *
 * @throws What `buildProgram` and `snapshotProgram` of `@conun/vm/pack` throw.
 *
 * @example
 * const { program } = await buildSnapshot("lookup.c", { files: "tables" });
 * const job = await conun.map(program, inputs);
 */
export async function buildSnapshot(path: string, options: BuildSnapshotOptions = {}): Promise<Snapshot> {
  const { prepare, start } = options;
  const files = withData(await readFiles(options));
  const sources = await (await import("../compile/project.ts")).projectAt(path);
  if (sources !== undefined) await reviewSources(sources.folder, sources.included, options);
  const bytes = sources
    ? await (await import("../compile/compile.ts")).compile(sources, {
        ...options,
        name: basename(path),
        isLibrary: true,
      })
    : await readFile(path).catch((cause: unknown) => {
        throw failure("PROGRAM_UNREADABLE", `The program at ${path} cannot be read.`, { cause });
      });
  return snapshotProgram(bytes, {
    prepare,
    start,
    files,
    deepStack: sources !== undefined,
    run: nodePreparer(options).run,
  });
}
