import { randomBytes } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { writeAtomicSync } from "@conun/sdk/internal/node";
import { signerOfKey, storageError } from "@conun/sdk/internal/storage";

/** What signs a service's receipts. */
export type KeeperKey = ReturnType<typeof signerOfKey>;

const newKey = (): string => `0x${randomBytes(32).toString("hex")}`;

/**
 * The key of a service, made when it is first asked for.
 *
 * @param dataDir A folder that this process has for itself; null: the key ends with the process.
 * @throws StorageError `STORAGE_CORRUPT` if its file holds no key.
 */
export function openKeeperKey(dataDir: string | null): KeeperKey {
  if (dataDir === null) return signerOfKey(newKey());
  const file = join(dataDir, "keeper.key");
  if (!existsSync(file)) writeAtomicSync(file, `${newKey()}\n`, { mode: 0o600 });
  const key = readFileSync(file, "utf8").trim();
  try {
    return signerOfKey(key);
  } catch {
    // What was thrown may quote the file.
    const hint = "Restore it. If you remove it a new key is made, and jobs that name the old one get no receipts.";
    throw storageError("STORAGE_CORRUPT", `${file} holds no key.`, undefined, hint);
  }
}
