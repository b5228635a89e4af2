/** Tells what a command wrote from the user's files in a folder that has no record, such as that of a very large job. */
import { appendFile, readFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import type { StoredFile } from "@conun/sdk/internal/node";
import { splitOutput } from "@conun/vm/internal/pack";
import { makeFolder, writing } from "../../../files.ts";
import { layoutOf } from "./layout.ts";
import { RECORD_FOLDER } from "./names.ts";
import type { Computed } from "./outcomes.ts";
import { cidsOf, type Inspection, inspect } from "./own-files.ts";
import type { TableVersions } from "./table-file.ts";

/** Compares a file or folder with the result that belongs there. */
export async function compareWithResult(
  path: string,
  { output, stored }: Computed,
  signal: AbortSignal | undefined,
): Promise<Inspection> {
  const layout = await layoutOf<Uint8Array | StoredFile>(path, stored ?? splitOutput(output));
  return inspect(path, await cidsOf(layout, path), signal);
}

/** The versions of a folder's index that commands have written. */
export async function indexVersions(out: string): Promise<TableVersions> {
  const path = join(out, RECORD_FOLDER, "index.sha256");
  const digests = (await readFile(path, "utf8").catch(() => "")).split("\n").filter((line) => line !== "");
  const add = async (digest: string): Promise<void> => {
    await writing(path, makeFolder(dirname(path)));
    if (!digests.includes(digest)) await writing(path, appendFile(path, `\n${digest}`));
  };
  return { digests, add };
}
