// The files of one commit of a model, on this machine.
import type { Stats } from "node:fs";
import { stat } from "node:fs/promises";
import { join } from "node:path";
import * as z from "zod/mini";
import { failure } from "../../../errors/failure.ts";
import { totalSize } from "../../../sizes.ts";
import { findOrMake } from "../../packages/lock.ts";
import { type Following, megabytes } from "../../packages/progress.ts";
import { warn } from "../../requirements/differences.ts";
import { MAX_IMAGE_BYTES } from "../image.ts";
import { readRecord, writeRecord } from "../records.ts";
import { COMMIT, describeModel, downloadModel, type Listing, listingSchema } from "./hub-client.ts";
import { selectFiles } from "./selection.ts";
import type { WantedModel } from "./wanted.ts";

export interface SnapshotFile {
  /** Its path in the repository. */
  readonly name: string;
  readonly path: string;
  readonly stats: Stats;
}

const keyOf = (...parts: string[]): unknown => ["model", process.env.HF_ENDPOINT ?? "", ...parts];

/**
 * A branch or tag is looked up for every job, as `from_pretrained` does. A known commit needs no hub.
 *
 * @throws ConunError `IMAGE_BUILD_FAILED`, `PACKAGE_MISSING`, `CACHE_UNWRITABLE`.
 */
export async function resolveModel(model: WantedModel, following: Following): Promise<Listing> {
  const { name, commit: revision = model.revision } = model;
  const known = await readRecord(keyOf("listing", name, revision), listingSchema);
  if (known !== undefined && COMMIT.test(revision)) return known;
  try {
    const listing = await describeModel(name, revision, following);
    for (const one of [revision, listing.commit]) await writeRecord(keyOf("listing", name, one), listing);
    return listing;
  } catch (error) {
    if (known === undefined || following.signal?.aborted) throw error;
    const cause = (error as Error).message.split("\n")[1];
    warn(following, `${name} cannot be looked up, so the job gets the revision of an earlier one (${cause})`);
    return known;
  }
}

/** Downloads the files that are missing. Throws as {@link resolveModel}, and `ARGUMENT_INVALID`. */
export async function snapshotOf(
  model: WantedModel,
  { commit, sizes }: Listing,
  following: Following,
): Promise<SnapshotFile[]> {
  const { name } = model;
  const paths = selectFiles(Object.keys(sizes).sort(), model);
  const sizeOf = (some: readonly string[]): number => some.reduce((sum, path) => sum + (sizes[path] ?? 0), 0);
  const total = sizeOf(paths);
  if (paths.length === 0)
    throw failure("ARGUMENT_INVALID", `The model ${name} has no files.`, { hint: "Check its name." });
  if (total > MAX_IMAGE_BYTES) {
    const message = `The model ${name} has ${megabytes(total)}; the limit of an image is ${megabytes(MAX_IMAGE_BYTES)}.`;
    throw failure("ARGUMENT_INVALID", message, { hint: `Choose some of its weights, as in ${name}:*Q4_K_M.gguf.` });
  }

  const key = keyOf("folder", name, commit);
  const filesIn = async (folder: string): Promise<SnapshotFile[] | undefined> => {
    const read = async (one: string): Promise<SnapshotFile> => {
      const path = join(folder, one);
      return { name: one, path, stats: await stat(path) };
    };
    const files = await Promise.all(paths.map(read)).catch(() => undefined);
    return files?.every(({ name, stats }) => stats.size === (sizes[name] ?? stats.size)) ? files : undefined;
  };
  const find = async (): Promise<SnapshotFile[] | undefined> => {
    const folder = await readRecord(key, z.string());
    return folder === undefined ? undefined : filesIn(folder);
  };
  const make = async (): Promise<SnapshotFile[]> => {
    const folder = await downloadModel({ name, commit, paths }, following, (index) => {
      const share = total > 0 ? sizeOf(paths.slice(0, index)) / total : index / paths.length;
      following.onProgress?.(`downloading ${paths[index]} of ${name}`, share);
    });
    const files = await filesIn(folder);
    if (files === undefined) {
      const hint = "Delete the model's folder from that cache, and try again.";
      throw failure("IMAGE_BUILD_FAILED", `The files in ${folder} differ from those of the model ${name}.`, { hint });
    }
    await writeRecord(key, folder);
    return files;
  };
  const files = await findOrMake(key, { find, make }, following);
  const size = totalSize(files.map(({ stats }) => stats));
  following.onNotice?.(`using the model ${name}@${commit}: ${megabytes(size)}`);
  return files;
}
