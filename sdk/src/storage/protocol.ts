import { protocolMismatch } from "../protocol/version.ts";
import { type StorageError, storageError } from "./errors.ts";
import type { AbortOptions, ServiceLimits, Storage } from "./storage.ts";

export const UPGRADE_HINT = "Install the same release on both machines: docs/operate/upgrade.md.";

/** Every release knows this code, shows its message and does not retry it. */
export const mismatchError = (mismatch: string): StorageError =>
  storageError("STORAGE_DENIED", mismatch, undefined, UPGRADE_HINT);

/** Names the machine to upgrade, if a storage service has another protocol. */
export const mismatchOfService = (url: string, { protocol }: ServiceLimits): string | undefined =>
  protocolMismatch(protocol, { own: "this machine", peer: url });

/**
 * The limits of the storage service on which a new job is about to be stored; undefined for storage without any.
 *
 * @throws StorageError `STORAGE_DENIED` if the service has another protocol.
 */
export async function limitsForNewJob(
  storage: Storage,
  { signal }: AbortOptions = {},
): Promise<ServiceLimits | undefined> {
  const limits = await storage.limits?.({ signal });
  const url = storage.endpoint?.().url;
  const mismatch = limits && url !== undefined ? mismatchOfService(url, limits) : undefined;
  if (mismatch !== undefined) throw mismatchError(mismatch);
  return limits;
}
