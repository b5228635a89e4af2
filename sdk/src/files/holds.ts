import type { Hex } from "@conun/vm";
import type { Client } from "../client/client.ts";
import { signing } from "../client/write.ts";
import { mapAtOnce } from "../concurrent.ts";
import type { Storage } from "../storage/storage.ts";
import { atFileService, objectsOf } from "./service.ts";
import { explainIfGone, type StoredFile } from "./stored-file.ts";

const PINS_AT_ONCE = 4;

/** Keeps stored files for a job of the client's account. @throws StorageError `STORAGE_NOT_FOUND` if one is gone. */
export async function holdFiles(
  client: Client,
  storage: Storage,
  { jobId, until }: { readonly jobId: Hex; readonly until: number },
  files: readonly StoredFile[],
  signal?: AbortSignal,
): Promise<void> {
  if (files.length === 0) return;
  const owner = { owner: signing(client).address.toLowerCase(), job: jobId };
  const objects = objectsOf(files);
  try {
    if (await atFileService(storage, { signal }, (service) => service.hold(owner, objects, until))) return;
    await mapAtOnce(PINS_AT_ONCE, objects, ({ cid }) => storage.pin(cid, { until, signal }));
  } catch (error) {
    throw explainIfGone(error);
  }
}
