import { failure } from "../errors/failure.ts";
import { useInvitation } from "../http/invitations.ts";
import { anyMember } from "./http/group.ts";
import { httpStorage } from "./http/http-storage.ts";
import { isHttpAddress } from "./manifest-uri.ts";
import type { Storage } from "./storage.ts";

/**
 * Base addresses of storage services, or any adapter. All are read from. The first is written to, and when it fails, another
 * one of its group.
 */
export type StorageSource = string | readonly string[] | Storage;

/** Where a requester's data goes, and where results are looked for. */
export interface Storages {
  readonly storage: Storage;
  /** Further places to ask. */
  readonly providers: readonly string[];
}

/**
 * @param token Bearer token of the service that is written to.
 * @throws ConunError `ARGUMENT_INVALID` for what is neither an http(s) address nor an adapter.
 */
export function openStorages(source: StorageSource | undefined, token?: string): Storages | undefined {
  if (source === undefined) return undefined;
  if (typeof source !== "string" && !isList(source)) return { storage: source, providers: [] };
  const urls = [source].flat().map(useInvitation);
  const bad = urls.find((url) => !isHttpAddress(url));
  if (bad !== undefined) throw failure("ARGUMENT_INVALID", `storage: "${bad}" is not an http(s) address.`);
  const [first, ...others] = urls;
  if (first === undefined) return undefined;
  // A token is for the first one alone.
  const isAlone = others.length === 0 || token !== undefined;
  return { storage: isAlone ? httpStorage({ url: first, token }) : anyMember(first, others), providers: urls };
}

function isList(source: StorageSource): source is readonly string[] {
  return Array.isArray(source);
}
