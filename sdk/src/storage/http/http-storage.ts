import type { Hex } from "@conun/vm";
import type { Signer } from "ethers";
import * as z from "zod/mini";
import { withoutCredentials } from "../../credentials.ts";
import { readFile } from "../blocks/read-file.ts";
import { type BlockSource, fetchBlock, ProviderBook } from "../blocks/source.ts";
import { writeFile } from "../blocks/write-file.ts";
import { DAG_PB, LEAF_BYTES, parseCid, rawCid } from "../cid.ts";
import type { InputsIndex } from "../codec/manifest.ts";
import { StorageError, storageError } from "../errors.ts";
import { isHttpAddress, isPeerAddress, MAX_PROVIDERS } from "../manifest-uri.ts";
import {
  type ExpectedJob,
  type OutputsPush,
  type PushDomain,
  pushPath,
  SIGNATURE_HEADER,
  signPush,
} from "../outputs/push.ts";
import { DEFAULT_MAX_BYTES, DEFAULT_TIMEOUT, within } from "../signals.ts";
import type {
  AbortOptions,
  Content,
  GetOptions,
  OutputRef,
  OutputsJoin,
  Pin,
  PinOptions,
  PutOptions,
  RelayedRun,
  RelayOptions,
  ResumeChunk,
  ServiceLimits,
  Storage,
  Stored,
} from "../storage.ts";
import { type HttpEndpoint, type HttpRequest, httpBlockSource, readBytes, readJson, send } from "./requests.ts";

/** Outputs of an assignment that its operator stores. */
export interface PushOutputs extends Omit<OutputsPush, "cid">, PushDomain, AbortOptions {
  /** The operator's key. */
  readonly signer: Signer;
  /** Milliseconds for the whole upload. Default 600,000. */
  readonly timeout?: number | undefined;
}

/** A storage service over HTTP: beside what every storage does, workers' outputs. */
export interface ServiceClient extends Storage {
  /** Without a token nothing is asked: who stores without one lets everybody store. */
  expectOutputs(job: ExpectedJob, options?: AbortOptions): Promise<void>;
  /** Whether workers of this job may store their outputs with {@link ServiceClient.pushOutputs}. */
  takesOutputs(jobId: Hex, options?: AbortOptions): Promise<boolean>;
  /** Whether this caller may store at all: without a token only where everybody may. */
  mayStore(options?: AbortOptions): Promise<boolean>;
  /** Stores an outputs bundle without the service's token, as the operator of a committed assignment. */
  pushOutputs(bundle: Uint8Array, push: PushOutputs): Promise<Pin>;
}

export interface HttpStorageOptions extends HttpEndpoint {
  /** Milliseconds for one small request or one block. Default 15,000. */
  readonly requestTimeout?: number | undefined;
  /** Blocks uploaded at once for one object. Default 4. */
  readonly concurrency?: number | undefined;
  /** Shared memory of bad providers. Default: one for each storage. */
  readonly book?: ProviderBook | undefined;
}

type Request = Omit<HttpRequest, "signal">;

/** Seconds for which the service keeps what it fetched from peers on behalf of a reader. */
const FETCHED_FOR_READER = 3600;
const untilRead = (): number => Math.ceil(Date.now() / 1000) + FETCHED_FOR_READER;

const storedSchema = z.object({ cid: z.string(), size: z.int().check(z.nonnegative()) });
const pinSchema = z.extend(storedSchema, { until: z.nullable(z.int()) });
const objectSchema = z.object({ complete: z.boolean() });
/** How long a status without allowances holds. A validator reports none until it has read that its network is open. */
const NO_ALLOWANCES_MS = 30_000;

const statusSchema = z.object({
  addresses: z.array(z.string()),
  writes: z.optional(z.string()),
  relay: z.optional(z.boolean()),
  protocol: z.optional(z.int()),
  quotaBytes: z.optional(z.number()),
  room: z.optional(z.object({})),
  keeper: z.optional(z.string().check(z.regex(/^0x[0-9a-fA-F]{40}$/))),
});
const jobSchema = z.object({ jobId: z.string() });
const chunksSchema = z.object({ chunks: z.array(z.extend(storedSchema, { root: z.string() })) });
const resumedSchema = z.extend(storedSchema, {
  parts: z.templateLiteral(["0x", z.string().check(z.regex(/^([0-9a-f]{64})*$/))]),
});
/** Milliseconds in which a relay checks a run on the chain. */
const RELAY_TIMEOUT = 45_000;
/** Milliseconds for what is done with whole bundles: what a service allows for one request. */
const BUNDLE_TIMEOUT = 600_000;
/** The slowest disk of a service that is waited for: 10 MB a second. */
const PINNED_BYTES_PER_MS = 10_000;
/** Most that a service says of the outputs of a batch. */
const MAX_HEAD_BYTES = 64 * 2 ** 20;

/**
 * A storage service over HTTP. Runs in browsers. Content is cut into blocks here and the service checks each of them,
 * so neither side has to trust the other. Reading asks the service, then the HTTP providers, and at last has the
 * service fetch from the libp2p providers.
 */
export function httpStorage(options: HttpStorageOptions): ServiceClient {
  if (!isHttpAddress(options.url)) {
    throw storageError(
      "STORAGE_BAD_INPUT",
      `"${withoutCredentials(options.url)}" is not an http(s) address of a storage service. It cannot have a user name, password or query.`,
    );
  }
  return new HttpStorage(options);
}

class HttpStorage implements ServiceClient {
  readonly #endpoint: HttpStorageOptions;
  readonly #timeout: number;
  readonly #book: ProviderBook;
  #noAllowancesUntil = 0;

  constructor(options: HttpStorageOptions) {
    this.#endpoint = options;
    this.#timeout = options.requestTimeout ?? 15_000;
    this.#book = options.book ?? new ProviderBook();
  }

  endpoint(): HttpEndpoint & { readonly hasNoAllowances: boolean } {
    return { ...this.#endpoint, hasNoAllowances: performance.now() < this.#noAllowancesUntil };
  }

  async #status(signal: AbortSignal | undefined): Promise<z.infer<typeof statusSchema>> {
    const status = await this.#json({ path: "v0/status" }, statusSchema, signal);
    this.#noAllowancesUntil = status.room ? 0 : performance.now() + NO_ALLOWANCES_MS;
    return status;
  }

  async put(content: Content, { until, signal, onlyMissing, cid: known }: PutOptions = {}): Promise<Stored> {
    const query = until === undefined ? "" : `&until=${until}`;
    if (content instanceof Uint8Array && content.length <= LEAF_BYTES) {
      const cid = await rawCid(content);
      await this.#send({ method: "PUT", path: `v0/blocks/${cid}?pin=true${query}`, body: content }, signal);
      return { cid: cid.toString(), size: content.length };
    }
    if (known !== undefined && (await this.has(known, { signal }))) {
      return { cid: known, size: (await this.pin(known, { until, signal })).size };
    }
    const stored = await writeFile(
      content,
      async (cid, bytes) => {
        // A raw block is a whole file, which every service tells of.
        if (onlyMissing && cid.code !== DAG_PB && (await this.has(`${cid}`, { signal }))) return;
        await this.#send({ method: "PUT", path: `v0/blocks/${cid}`, body: bytes }, signal);
      },
      { signal, concurrency: this.#endpoint.concurrency },
    );
    // The service reads all blocks again before it pins them.
    const timeout = Math.min(BUNDLE_TIMEOUT, DEFAULT_TIMEOUT + Math.floor(stored.size / PINNED_BYTES_PER_MS));
    await this.pin(stored.cid, { until, signal, timeout });
    return stored;
  }

  async get(cid: string, options: GetOptions = {}): Promise<Uint8Array> {
    const { providers = [], maxBytes = DEFAULT_MAX_BYTES, timeout = DEFAULT_TIMEOUT } = options;
    return within(`Content ${cid}`, timeout, options.signal, async (signal) => {
      const http = providers.filter((place) => isHttpAddress(place) && place !== this.#endpoint.url);
      const sources = [this.#endpoint, ...http.slice(0, MAX_PROVIDERS).map((url) => this.#other(url))].map(
        httpBlockSource,
      );
      const { keepBlock = (_, fetch) => fetch(), startsAnywhere } = options;
      const reading = { maxBytes, signal, startsAnywhere };
      const fetching = { book: this.#book, signal, timeout: this.#timeout };
      const read = (from: readonly BlockSource[]): Promise<Uint8Array> =>
        readFile(cid, (block) => keepBlock(`${block}`, () => fetchBlock(block, from, fetching)), reading);
      try {
        return await read(sources);
      } catch (error) {
        const peers = providers.filter(isPeerAddress);
        if (peers.length === 0 || !(error instanceof StorageError) || error.code === "STORAGE_TOO_LARGE") throw error;
        await this.#fetchFromPeers(cid, peers, signal, error);
        return await read(sources.slice(0, 1));
      }
    });
  }

  async has(cid: string, { signal }: PutOptions = {}): Promise<boolean> {
    parseCid(cid);
    try {
      return (await this.#json({ path: `v0/objects/${cid}` }, objectSchema, signal)).complete;
    } catch (error) {
      if (error instanceof StorageError && error.code === "STORAGE_NOT_FOUND") return false;
      throw error;
    }
  }

  async pin(cid: string, options: PinOptions = {}): Promise<Pin> {
    parseCid(cid);
    const { until, providers = [], timeout = DEFAULT_TIMEOUT, signal } = options;
    const body = JSON.stringify({ until, providers: providers.slice(0, MAX_PROVIDERS), timeout });
    const headers = { "content-type": "application/json" };
    return this.#json({ method: "PUT", path: `v0/pins/${cid}`, body, headers }, pinSchema, signal, timeout);
  }

  async unpin(cid: string, { signal }: PutOptions = {}): Promise<void> {
    parseCid(cid);
    await this.#send({ method: "DELETE", path: `v0/pins/${cid}` }, signal);
  }

  async addresses({ signal }: PutOptions = {}): Promise<readonly string[]> {
    return (await this.#status(signal)).addresses;
  }

  async keeper({ signal }: AbortOptions = {}): Promise<Hex | undefined> {
    return (await this.#status(signal)).keeper as Hex | undefined;
  }

  async limits({ signal }: AbortOptions = {}): Promise<ServiceLimits> {
    const status = await this.#status(signal);
    return { protocol: status.protocol, quotaBytes: status.quotaBytes ?? Number.POSITIVE_INFINITY };
  }

  async mayStore({ signal }: AbortOptions = {}): Promise<boolean> {
    if (this.#endpoint.token !== undefined) return true;
    return (await this.#status(signal)).writes !== "token";
  }

  async expectOutputs({ jobId, ...job }: ExpectedJob, { signal }: AbortOptions = {}): Promise<void> {
    if (this.#endpoint.token === undefined) return;
    const [headers, body] = [{ "content-type": "application/json" }, JSON.stringify(job)];
    await this.#json({ method: "PUT", path: `v0/jobs/${jobId}`, body, headers }, jobSchema, signal);
  }

  async takesOutputs(jobId: Hex, { signal }: AbortOptions = {}): Promise<boolean> {
    try {
      await this.#json({ path: `v0/jobs/${jobId}` }, jobSchema, signal);
      return true;
    } catch (error) {
      if (error instanceof StorageError && error.code === "STORAGE_NOT_FOUND") return false;
      throw error;
    }
  }

  async pushOutputs(bundle: Uint8Array, push: PushOutputs): Promise<Pin> {
    const { jobId, batch, slot, turn, signer, signal, timeout = BUNDLE_TIMEOUT } = push;
    const { cid } = await writeFile(bundle, async () => undefined, { signal });
    const signed = { jobId, batch, slot, turn, cid };
    const headers = { [SIGNATURE_HEADER]: await signPush(signed, push, signer) };
    const request = { method: "PUT", path: pushPath(signed), body: bundle, headers } as const;
    return this.#json(request, pinSchema, signal, timeout);
  }

  async describeOutputs(cid: string, options: Pick<PinOptions, "providers" | "signal"> = {}): Promise<Uint8Array> {
    const { providers, signal } = options;
    await this.pin(cid, { providers, signal, until: untilRead(), timeout: BUNDLE_TIMEOUT });
    const read = (response: Response): Promise<Uint8Array> => readBytes(response, MAX_HEAD_BYTES);
    return this.#ask({ path: `v0/outputs/${cid}` }, read, signal, BUNDLE_TIMEOUT);
  }

  async joinOutputs(join: OutputsJoin, { signal }: AbortOptions = {}): Promise<InputsIndex["chunks"]> {
    const headers = { "content-type": "application/json" };
    const request = { method: "POST", path: "v0/inputs", body: JSON.stringify(join), headers } as const;
    const { chunks } = await this.#json(request, chunksSchema, signal, BUNDLE_TIMEOUT);
    return chunks as InputsIndex["chunks"];
  }

  async resumeOutput(output: OutputRef, { until, signal }: PutOptions = {}): Promise<ResumeChunk> {
    const [headers, body] = [{ "content-type": "application/json" }, JSON.stringify({ ...output, until })];
    return this.#json({ method: "POST", path: "v0/checkpoints", body, headers }, resumedSchema, signal, BUNDLE_TIMEOUT);
  }

  async hasRelay({ mayReceive, signal }: RelayOptions): Promise<boolean> {
    if (!mayReceive(this.#endpoint.url)) return false;
    return (await this.#status(signal)).relay === true;
  }

  async relayRun({ jobId, ...run }: RelayedRun, options: RelayOptions): Promise<boolean> {
    if (!(await this.hasRelay(options))) return false;
    const [headers, body] = [{ "content-type": "application/json" }, JSON.stringify(run)];
    await this.#json(
      { method: "PUT", path: `v0/runs/${jobId}`, body, headers },
      jobSchema,
      options.signal,
      RELAY_TIMEOUT,
    );
    return true;
  }

  /** Another service: it gets neither our token nor our long timeouts. */
  #other(url: string): HttpEndpoint {
    return { url, fetch: this.#endpoint.fetch };
  }

  async #fetchFromPeers(
    cid: string,
    providers: readonly string[],
    signal: AbortSignal,
    before: StorageError,
  ): Promise<void> {
    try {
      await this.pin(cid, { providers, signal, until: untilRead() });
    } catch (error) {
      if (!(error instanceof StorageError)) throw error;
      const cause = new AggregateError([before, error], "Neither HTTP nor libp2p providers delivered.");
      throw storageError(error.code, `${before.message} Over libp2p: ${error.message}`, cause);
    }
  }

  async #json<T>(request: Request, schema: z.ZodMiniType<T>, signal?: AbortSignal, timeout?: number): Promise<T> {
    const parsed = schema.safeParse(await this.#ask(request, readJson, signal, timeout));
    if (parsed.success) return parsed.data;
    throw storageError("STORAGE_UNREACHABLE", `${this.#endpoint.url} is not a storage service.`, parsed.error);
  }

  #send(request: Request, signal?: AbortSignal): Promise<void> {
    return this.#ask(request, async (response) => response.body?.cancel(), signal);
  }

  #ask<T>(
    request: Request,
    read: (response: Response) => Promise<T>,
    signal?: AbortSignal,
    timeout?: number,
  ): Promise<T> {
    return within(this.#endpoint.url, timeout ?? this.#timeout, signal, async (limited) =>
      read(await send(this.#endpoint, { ...request, signal: limited })),
    );
  }
}
