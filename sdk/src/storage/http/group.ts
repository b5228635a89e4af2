import * as z from "zod/mini";
import { ProviderBook } from "../blocks/source.ts";
import { StorageError, type StorageErrorCode } from "../errors.ts";
import { firstOf } from "../first-of.ts";
import { within } from "../signals.ts";
import type { AbortOptions, Storage } from "../storage.ts";
import { httpStorage } from "./http-storage.ts";
import { readJson, send } from "./requests.ts";

/** What a member says of its group. */
export interface ServiceGroup {
  /** Who signs the group's receipts. */
  readonly keeper: string | undefined;
  /** Base addresses of all members. */
  readonly urls: readonly string[];
}

const statusSchema = z.object({
  keeper: z.optional(z.string()),
  group: z.object({ members: z.array(z.object({ url: z.string() })) }),
});
const STATUS_MS = 15_000;
const PATIENCE_MS = 1_000;
/** Failures that another member need not have. */
const OF_ONE_MEMBER: readonly StorageErrorCode[] = ["STORAGE_UNREACHABLE", "STORAGE_TIMEOUT", "STORAGE_FULL"];

/** The group of a storage service; undefined if it stands alone. Throws StorageError if it does not answer. */
export async function fetchGroup(url: string, { signal }: AbortOptions = {}): Promise<ServiceGroup | undefined> {
  const status = await within(url, STATUS_MS, signal, async (limited) =>
    readJson(await send({ url }, { path: "v0/status", signal: limited })),
  );
  const { data } = statusSchema.safeParse(status);
  return data && { keeper: data.keeper, urls: data.group.members.map((member) => member.url) };
}

/**
 * The first of some services, and when it fails, another one of its group. One that is not of its group never stands in: a job
 * would be half here and half there.
 */
export function anyMember(first: string, others: readonly string[]): Storage {
  const book = new ProviderBook();
  const at = (url: string) => ({ url, storage: httpStorage({ url, book }) as Required<Storage> });
  const bare = (url: string): string => url.replace(/\/+$/, "");
  const standsIn = async (url: string, signal: AbortSignal): Promise<string> => {
    const group = await fetchGroup(url, { signal });
    return group?.urls.map(bare).includes(bare(first)) ? url : Promise.reject(new Error("of another group"));
  };
  let current = at(first);

  async function ask<T>(work: (storage: Required<Storage>) => Promise<T>, { signal }: AbortOptions = {}): Promise<T> {
    for (let left = [first, ...others]; ;) {
      const { url, storage } = current;
      try {
        return await work(storage);
      } catch (error) {
        if (!(error instanceof StorageError) || !OF_ONE_MEMBER.includes(error.code)) throw error;
        left = left.filter((other) => other !== url);
        const next = await firstOf(left, standsIn, { patience: PATIENCE_MS, signal }).catch(() => undefined);
        signal?.throwIfAborted();
        if (next === undefined) throw error;
        current = at(next);
      }
    }
  }

  return {
    // Readers name the others as providers.
    get: (cid, options) => current.storage.get(cid, options),
    async put(content, options) {
      if (content instanceof Uint8Array) return ask((one) => one.put(content, options), options);
      // A stream can be read only once.
      await ask((one) => one.addresses(options), options);
      return current.storage.put(content, options);
    },
    endpoint: () => current.storage.endpoint(),
    has: (cid, options) => ask((one) => one.has(cid, options), options),
    pin: (cid, options) => ask((one) => one.pin(cid, options), options),
    unpin: (cid, options) => ask((one) => one.unpin(cid, options), options),
    addresses: (options) => ask((one) => one.addresses(options), options),
    limits: (options) => ask((one) => one.limits(options), options),
    keeper: (options) => ask((one) => one.keeper(options), options),
    describeOutputs: (cid, options) => ask((one) => one.describeOutputs(cid, options), options),
    joinOutputs: (join, options) => ask((one) => one.joinOutputs(join, options), options),
    resumeOutput: (output, options) => ask((one) => one.resumeOutput(output, options), options),
    hasRelay: (options) => ask((one) => one.hasRelay(options), options),
    relayRun: (run, options) => ask((one) => one.relayRun(run, options), options),
  };
}
