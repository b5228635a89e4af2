import type { Hex } from "@conun/vm";
import type { Client } from "../client/client.ts";
import { mapAtOnce } from "../concurrent.ts";
import type { Storage } from "../storage/storage.ts";
import type { StoredFile } from "./stored-file.ts";

/** Keeps stored files for a job. @throws StorageError `STORAGE_NOT_FOUND` if one is gone. */
export async function holdFiles(
  _client: Client,
  storage: Storage,
  { until }: { readonly jobId: Hex; readonly until: number },
  files: readonly StoredFile[],
  signal?: AbortSignal,
): Promise<void> {
  await mapAtOnce(4, files, ({ cid }) => storage.pin(cid, { until, signal }));
}
