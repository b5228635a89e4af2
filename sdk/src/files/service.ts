import * as z from "zod/mini";
import { transferLimit } from "../outages/limit.ts";
import { isOutage, throughOutage } from "../outages/retry.ts";
import { encryptedBlobSize } from "../private/blobs.ts";
import { storageError } from "../storage/errors.ts";
import { type HttpEndpoint, type HttpRequest, readJson, send } from "../storage/http/requests.ts";
import { SIGNATURE_HEADER } from "../storage/outputs/push.ts";
import type { Room } from "../storage/service/room.ts";
import { within } from "../storage/signals.ts";
import type { AbortOptions, Storage, Stored } from "../storage/storage.ts";
import { type Claim, encodeBlocks, FILE_REQUEST, type FileOwner, type HeldStorage } from "./protocol.ts";
import type { StoredFile } from "./stored-file.ts";

/** Who stores. A worker adds its claim, and its signature of that. */
export interface Writer extends FileOwner {
  readonly claim?: (Claim & { readonly signature: string }) | undefined;
}

export interface ServiceOptions extends AbortOptions {
  /** How long a service may be down. */
  readonly outageSeconds?: number | undefined;
  /** Counts uploads as a worker's outputs. */
  readonly outputs?: boolean | undefined;
}

interface ServiceStatus {
  readonly takesReleases?: boolean | undefined;
  readonly room?: Room | undefined;
  readonly others: { url: string; away: boolean }[];
}

const REQUEST_MS = 300_000;
const STATUS_MS = 15_000;
/** After this, another service of the group takes over, and gets the unfinished files again. */
const FAILOVER_SECONDS = 60;
const MAX_ANSWER_BYTES = 2 * 2 ** 20;
/** Files are named in lists of about this size, which a service walks in a second or two. */
const LIST_BYTES = 8 * 2 ** 30;

const count = z.int().check(z.nonnegative());
const nothing = z.object({});
const statusSchema = z.object({
  takesReleases: z.optional(z.boolean()),
  room: z.optional(z.object({ capacityBytes: count.check(z.gte(1)), reservedBytes: count, isEvicting: z.boolean() })),
  group: z.optional(
    z.object({
      self: z.string(),
      members: z.array(z.object({ account: z.string(), url: z.string(), away: z.boolean() })),
    }),
  ),
});
const missingSchema = z.object({ missing: z.array(z.nullable(count)) });
const holdSchema = z.object({ isComplete: z.boolean() });
const bytesSchema = z.object({ bytes: count });
const jobSchema = z.string().check(z.regex(/^\w{1,66}$/));
const heldSchema = z.extend(bytesSchema, {
  jobs: z.array(z.object({ job: jobSchema, bytes: count, until: count })),
});

/** The distinct objects that these files are in storage. */
export function objectsOf(files: readonly StoredFile[]): Stored[] {
  const sizes = new Map(files.map(({ cid, size, key }) => [cid, key === undefined ? size : encryptedBlobSize(size)]));
  return [...sizes].map(([cid, size]) => ({ cid, size }));
}

function* listsOf(objects: readonly Stored[]): Generator<Stored[]> {
  let list: Stored[] = [];
  let bytes = 0;
  for (const { cid, size } of objects) {
    bytes += size;
    if (list.push({ cid, size }) < FILE_REQUEST.items && bytes < LIST_BYTES) continue;
    yield list;
    list = [];
    bytes = 0;
  }
  if (list.length > 0) yield list;
}

function writing(route: string, { owner, job, claim }: Writer): Pick<HttpRequest, "path" | "headers"> {
  const path = `${route}owner=${owner}&job=${job}`;
  if (claim === undefined) return { path };
  return { path: `${path}&batch=${claim.batch}&slot=${claim.slot}`, headers: { [SIGNATURE_HEADER]: claim.signature } };
}

/** The requests about files to one storage service. All throw StorageError. */
export class FileService {
  readonly #endpoint: HttpEndpoint;
  readonly #signal: AbortSignal | undefined;
  readonly #outageSeconds: number;

  constructor(endpoint: HttpEndpoint, { signal, outageSeconds = 0, outputs }: ServiceOptions) {
    this.#endpoint = { ...endpoint, outputs };
    this.#signal = signal;
    this.#outageSeconds = outageSeconds;
  }

  /** Its room, and the rest of its group. */
  async status(): Promise<ServiceStatus> {
    const { group, ...rest } = await this.#ask({ method: "GET", path: "v0/status" }, statusSchema, STATUS_MS);
    return { ...rest, others: group?.members.filter(({ account }) => account !== group.self) ?? [] };
  }

  /** The objects that are not complete there, with the bytes that each lacks. */
  async missing(objects: readonly Stored[]): Promise<Map<string, number>> {
    const lacking = new Map<string, number>();
    for (const files of listsOf(objects)) {
      const { missing } = await this.#ask({ path: "v0/files/missing", body: JSON.stringify({ files }) }, missingSchema);
      for (const [at, { cid, size }] of files.entries())
        if (missing[at] !== null) lacking.set(cid, missing[at] ?? size);
    }
    return lacking;
  }

  async requireRoom(bytes: number): Promise<void> {
    await this.#ask({ path: `v0/files/room?bytes=${bytes}` }, nothing);
  }

  /** Sends the blocks that the service lacks. @param file The CID of the large file that all belong to, or "". */
  async upload(writer: Writer, file: string, blocks: ReadonlyMap<string, Uint8Array>): Promise<void> {
    // A repetition asks again, because the blocks may have arrived and would count against the quota twice.
    const once = new FileService(this.#endpoint, { signal: this.#signal, outputs: this.#endpoint.outputs });
    await this.#patiently(async () => {
      const missing = await once.missing([...blocks].map(([cid, { length }]) => ({ cid, size: length })));
      if (missing.size === 0) return;
      const body = encodeBlocks([...blocks].filter(([cid]) => missing.has(cid)).map(([, block]) => block));
      await once.#ask({ ...writing(`v0/uploads?file=${file}&`, writer), body }, nothing);
    });
  }

  async hold(writer: Writer, objects: readonly Stored[], until: number): Promise<void> {
    for (const files of listsOf(objects)) {
      const request = { ...writing("v0/holds?", writer), body: JSON.stringify({ files, until }) };
      while (!(await this.#ask(request, holdSchema)).isComplete);
    }
  }

  list(owner: string): Promise<HeldStorage> {
    return this.#ask({ method: "GET", path: `v0/holds?owner=${owner}` }, heldSchema);
  }

  /** @returns The bytes that it has deleted. */
  async free(owner: string, jobs: readonly string[], time: number, signature: string): Promise<number> {
    const body = JSON.stringify({ jobs, time });
    const headers = { [SIGNATURE_HEADER]: signature };
    return (await this.#ask({ path: `v0/files/free?owner=${owner}`, body, headers }, bytesSchema)).bytes;
  }

  async #ask<T>(request: Omit<HttpRequest, "signal">, schema: z.ZodMiniType<T>, timeout = REQUEST_MS): Promise<T> {
    const { url } = this.#endpoint;
    const answer = await this.#patiently(() =>
      within(url, timeout, this.#signal, async (signal) =>
        readJson(await send(this.#endpoint, { method: "POST", ...request, signal }), MAX_ANSWER_BYTES),
      ),
    );
    const parsed = schema.safeParse(answer);
    if (parsed.success) return parsed.data;
    throw storageError("STORAGE_UNREACHABLE", `${url} is not a storage service.`, parsed.error);
  }

  #patiently<T>(action: () => Promise<T>): Promise<T> {
    return this.#outageSeconds === 0 ? action() : throughOutage(action, this.#signal, { seconds: this.#outageSeconds });
  }
}

/**
 * Runs work at the service behind a storage, and again at another of its group if that one stays down.
 *
 * @returns False, with nothing done, for an adapter.
 */
export async function atFileService(
  storage: Storage,
  options: Omit<ServiceOptions, "outageSeconds">,
  work: (service: FileService, others: readonly FileService[]) => Promise<void>,
): Promise<boolean> {
  const { signal } = options;
  const seconds = transferLimit([storage.endpoint?.().url]);
  const find = async () => {
    // A group's client moves on to a service that answers.
    await storage.limits?.({ signal });
    const endpoint = storage.endpoint?.();
    return endpoint && { endpoint, ...(await new FileService(endpoint, { signal }).status()) };
  };
  for (let attempt = 0; ; attempt++) {
    const found = await throughOutage(find, signal, { seconds });
    if (found === undefined) return false;
    const others = found.others.filter(({ away }) => !away).map(({ url }) => new FileService({ url }, { signal }));
    const isLast = attempt >= others.length;
    const waiting = { ...options, outageSeconds: isLast ? seconds : FAILOVER_SECONDS };
    try {
      await work(new FileService(found.endpoint, waiting), others);
      return true;
    } catch (error) {
      if (isLast || !isOutage(error)) throw error;
    }
  }
}
