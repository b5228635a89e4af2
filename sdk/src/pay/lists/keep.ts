import { utf8ToBytes } from "@noble/hashes/utils.js";
import pLimit from "p-limit";
import { failure } from "../../errors/failure.ts";
import type { Storage } from "../../storage/storage.ts";
import type { Storages } from "../../storage/storages.ts";
import { payError } from "../errors.ts";
import type { ListSource } from "./source.ts";

/** Rows can be claimed after a list's end too, until its payer takes the rest back. */
const SECONDS_AFTER_END = 30 * 86_400;
const AT_ONCE = 4;

/** How a storage keeps a list. */
export interface KeptList {
  /** Of its head. */
  readonly cid: string;
  /** Unix seconds. Services have limits of their own: where this is before the list's end, it has to be kept again by then. */
  readonly until: number;
}

export function requireStorage(storages: Storages | undefined): Storage {
  if (storages !== undefined) return storages.storage;
  throw failure("STORAGE_MISSING", "A list's rows have to be stored, and no storage is named.");
}

/** Stores a list, or has it kept for longer. */
export async function keepList(source: ListSource, storage: Storage, signal?: AbortSignal): Promise<KeptList> {
  const until = Math.max(source.head.terms.until, Math.floor(Date.now() / 1000)) + SECONDS_AFTER_END;
  const limit = pLimit(AT_ONCE);
  await limit
    .map(source.head.pages, async ({ cid }, page) => {
      const stored = await storage.put(utf8ToBytes(await source.pageLine(page, signal)), { until, signal });
      if (stored.cid !== cid) throw payError("LIST_INVALID", `Page ${page + 1} of the list is not as it was written.`);
    })
    .finally(() => limit.clearQueue());
  const { cid } = await storage.put(utf8ToBytes(source.headLine), { until, signal });
  // Only a pin says what was granted.
  return { cid, until: (await storage.pin(cid, { until, signal })).until ?? until };
}
