/** The files that a task wrote, as the `result` events of `--stream` carry them. */
import { createHash, randomUUID } from "node:crypto";
import { resolve } from "node:path";
import type { JobSpec, TaskResult } from "@conun/sdk";
import { decodeExtension } from "@conun/sdk/protocol";
import { splitOutput } from "@conun/vm/internal/pack";
import type { Context } from "../../globals.ts";
import { announcedLayout } from "./results/layout.ts";
import { writeStored } from "./results/stored-files.ts";
import { writeFiles } from "./results/task-files.ts";

export interface SaveOptions {
  readonly saveFiles?: string | undefined;
}

export interface WrittenFiles {
  readonly names: readonly string[];
  /** Tells a corrected result from a repeated one. */
  readonly digest: string;
  /** A new folder with these files and the task's empty folders, if they were saved. */
  readonly folder?: string;
}

/** The folder of `--save-files`, unless strangers may run the job's tasks. */
export const savingFolder = ({ saveFiles }: SaveOptions, spec: JobSpec, isTrustedLab: boolean): string | undefined =>
  isTrustedLab || decodeExtension(spec).pool !== 0 ? saveFiles : undefined;

/**
 * Lists a task's files, and saves them below `parent` if there is one.
 *
 * @returns Undefined if it left neither files nor folders.
 * @throws As {@link writeStored}.
 */
export async function writtenFiles(
  { out, signal }: Pick<Context, "out" | "signal">,
  { output, stored }: Pick<TaskResult, "output" | "stored">,
  parent: string | undefined,
): Promise<WrittenFiles | undefined> {
  const { files, folders } = stored ?? splitOutput(output);
  if (files.size + folders.length === 0) return undefined;
  const hash = createHash("sha256");
  for (const [name, file] of files) hash.update(`${name}\0`).update("cid" in file ? file.cid : file);
  const listed = { names: [...files.keys()], digest: hash.digest("hex") };
  if (parent === undefined) return listed;
  const folder = resolve(parent, randomUUID());
  if (stored === undefined) await writeFiles(folder, await announcedLayout(out, folder, splitOutput(output)));
  else await writeStored(folder, await announcedLayout(out, folder, stored), stored, { signal });
  return { ...listed, folder };
}
