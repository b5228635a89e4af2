import { type Address, describeError, type Hex, sameAddress } from "@conun/sdk";
import { fetchRoom } from "@conun/sdk/internal/pools";
import { mismatchOfService, type PushOutputs, type Receipt, type WantedReceipt } from "@conun/sdk/internal/storage";
import {
  buildManifestUri,
  contentCid,
  fetchGroup,
  fetchReceipt,
  firstOf,
  type GetOptions,
  httpStorage,
  ProviderBook,
  type PutOptions,
  type ServiceClient,
  type Storage,
  StorageError,
} from "@conun/sdk/storage";
import type { HeliaStorage } from "@conun/storage-node";
import { LRUCache } from "lru-cache";
import { workerError } from "../errors.ts";
import { remembered } from "../remembered.ts";
import { type Places, storagesAmong } from "./storage-groups.ts";

/** Addresses that a hint names, at most. */
const MAX_NAMED = 8;
/** A service is asked the same question once a minute. The clock is read anew each time, so that tests can replace it. */
const ANSWERS = { max: 1_000, ttl: 60_000, ttlResolution: 0, perf: { now: (): number => Date.now() } } as const;
/** Milliseconds after which the next member of a group is asked beside a slow one; for outputs, one more for 100 bytes. */
const PATIENCE_MS = 2_000;

/** Outputs to publish: how long they are to be kept, and whose they are. */
export interface PublishOptions extends PutOptions {
  /** The assignment and its operator, for services that ask strangers for that. */
  readonly push?: PushOutputs | undefined;
}

/** How a service takes outputs: from anybody, from the operators of a job that it keeps, or not at all. */
type Access = "all" | "operators" | "none";

interface Service {
  readonly storage: ServiceClient;
  /** What it answered lately, by question. */
  readonly answers: LRUCache<string, Promise<unknown>>;
}

/**
 * Connections to the storages that jobs name: over HTTP where there is an HTTP address, over libp2p otherwise, by a
 * node that only dials out and is started when it is first needed.
 */
export class StorageClients {
  readonly #services = new Map<string, Service>();
  readonly #book = new ProviderBook();
  readonly #own: readonly string[];
  #spares: readonly string[];
  #node: Promise<HeliaStorage> | undefined;

  /**
   * @param own Places where outputs are stored beside those that a job names.
   * @param spares The network's storage services, for jobs whose own are gone.
   */
  constructor(own: readonly string[] = [], spares: readonly string[] = []) {
    this.#own = own;
    this.#spares = spares;
  }

  /** The network's storage services. */
  get spares(): readonly string[] {
    return this.#spares;
  }

  /** Takes in that the network's storage services are others now. */
  useSpares(spares: readonly string[]): void {
    this.#spares = spares;
  }

  /** Whether the worker's configuration or its network names a storage service. */
  isConfigured(url: string): boolean {
    return this.#own.includes(url) || this.#spares.includes(url);
  }

  placesOf({ hint }: { readonly hint: string }): readonly string[] {
    return [...hint.split(" ").slice(1), ...this.#own];
  }

  reader(providers: readonly string[]): Storage {
    const [url] = providers.filter(isHttp);
    const http = url === undefined ? undefined : this.#service(url).storage;
    const peers = providers.some((provider) => !isHttp(provider));
    const get = async (cid: string, options: GetOptions = {}): Promise<Uint8Array> => {
      if (http !== undefined) {
        try {
          return await http.get(cid, {
            ...options,
            providers: [...new Set([...(options.providers ?? []), ...this.#spares])],
          });
        } catch (error) {
          const elsewhere = error instanceof StorageError && error.code !== "STORAGE_TOO_LARGE";
          if (!peers || !elsewhere) throw error;
        }
      }
      return (await this.#dialler()).get(cid, options);
    };
    return Object.assign(Object.create(http ?? null), { get }) as Storage;
  }

  /**
   * Stores content at each of the HTTP places, at one of a group, and pins it there.
   *
   * @returns A hint that names all places that took it.
   * @throws WorkerError OUTPUT_NOT_STORED if none did.
   */
  async publish(content: Uint8Array, places: readonly string[], options: PublishOptions): Promise<string> {
    const storages = await this.#storages(places);
    const store = async (url: string, signal: AbortSignal) => {
      const service = this.#service(url);
      const cid = await this.#store(service, content, { ...options, signal });
      return { cid, providers: [url, ...(await this.#addresses(service))] };
    };
    const patience = PATIENCE_MS + content.length / 100;
    const outcomes = await Promise.allSettled(storages.map((urls) => this.#any(urls, store, options.signal, patience)));
    options.signal?.throwIfAborted();
    const stored = outcomes.filter((outcome) => outcome.status === "fulfilled").map(({ value }) => value);
    const [first] = stored;
    if (first === undefined) {
      const failures = outcomes.filter((outcome) => outcome.status === "rejected").map(({ reason }) => reason);
      const why = failures.map((failure) => describeError(failure).message).join(" ");
      const message = storages.length === 0 ? "The job's manifest URI names no HTTP storage that takes outputs." : why;
      throw workerError("OUTPUT_NOT_STORED", message, { cause: failures[0] });
    }
    return buildManifestUri({
      cid: first.cid,
      providers: stored.flatMap(({ providers }) => providers).slice(0, MAX_NAMED),
    });
  }

  /**
   * The hint that {@link publish} will give for content, without storing any of it.
   *
   * @throws WorkerError OUTPUT_NOT_STORED if none of the places takes the job's outputs.
   */
  async hintFor(content: Uint8Array, job: Hex, places: readonly string[]): Promise<string> {
    const found = (await this.#storages(places)).map(async ([url]) => {
      const service = this.#service(url);
      const access = await this.#access(service, job).catch((): Access => "all");
      return access === "none" ? [] : [url, ...(await this.#addresses(service))];
    });
    const providers = (await Promise.all(found)).flat().slice(0, MAX_NAMED);
    if (providers.length === 0) throw workerError("OUTPUT_NOT_STORED", "No HTTP storage takes the job's outputs.");
    return buildManifestUri({ cid: await contentCid(content), providers });
  }

  /**
   * Whether any of the HTTP places takes the outputs of a job: what is known before a bond is risked for them. Where
   * one does not answer, that is not known, and counts as yes.
   */
  async takesOutputs(job: Hex, places: readonly string[]): Promise<boolean> {
    const found = (await this.#storages(places)).map(([url]) =>
      this.#access(this.#service(url), job).catch((): Access => "all"),
    );
    return (await Promise.all(found)).some((access) => access !== "none");
  }

  /**
   * The HTTP places at which a keeper answers.
   *
   * @throws WorkerError KEEPER_NOT_FOUND if there is none.
   */
  async placesOfKeeper(keeper: Address, places: readonly string[]): Promise<readonly string[]> {
    const storages = await this.#storages(places);
    const keeperAt = (url: string) => {
      const { storage, answers } = this.#service(url);
      return answerOf(answers, "keeper", async () => storage.keeper?.());
    };
    const asked = await Promise.allSettled(storages.map((urls) => this.#any(urls, keeperAt)));
    const found = storages
      .filter((_, i) => asked[i]?.status === "fulfilled" && sameAddress(asked[i].value, keeper))
      .flat();
    if (found.length > 0) return found;
    const why = asked.flatMap((one) => (one.status === "rejected" ? [describeError(one.reason).message] : []));
    throw workerError(
      "KEEPER_NOT_FOUND",
      [`None of the job's storage providers responds as its storage attester ${keeper}.`, ...why].join(" "),
    );
  }

  /** A keeper's receipt, from any of the places. Throws as {@link placesOfKeeper}, and what they failed with. */
  async receipt(wanted: WantedReceipt, places: readonly string[], options: GetOptions): Promise<Receipt> {
    const urls = await this.placesOfKeeper(wanted.keeper, places);
    return this.#any(urls, (url, signal) => fetchReceipt(url, wanted, { ...options, signal }), options.signal);
  }

  /** Whether a service has lately deleted content for lack of space. Only an open network's validators do. */
  async isEvicting(url: string, signal: AbortSignal): Promise<boolean> {
    return (await fetchRoom(this.#service(url).storage, signal))?.isEvicting === true;
  }

  has(url: string, cid: string, signal: AbortSignal): Promise<boolean> {
    return this.#service(url).storage.has(cid, { signal });
  }

  /** Names the machine to upgrade, if a storage service has another protocol. Throws if the service does not answer. */
  async mismatchAt(url: string, signal: AbortSignal): Promise<string | undefined> {
    const limits = await this.#service(url).storage.limits?.({ signal });
    return limits && mismatchOfService(url, limits);
  }

  async stop(): Promise<void> {
    await (await this.#node?.catch(() => undefined))?.stop();
    this.#node = undefined;
  }

  #storages(places: readonly string[]): Promise<Places[]> {
    const groupOf = (url: string) => answerOf(this.#service(url).answers, "group", () => fetchGroup(url));
    return storagesAmong([...new Set(places.filter(isHttp))], { spares: this.#spares, own: this.#own }, groupOf);
  }

  /** The first answer of places of which any will do. That one lacks something is thrown before that another is away. */
  async #any<T>(
    urls: readonly string[],
    ask: (url: string, signal: AbortSignal) => Promise<T>,
    signal?: AbortSignal,
    patience = PATIENCE_MS,
  ): Promise<T> {
    return firstOf(urls, ask, { patience, book: this.#book, signal }).catch((error: unknown) => {
      if (!(error instanceof AggregateError)) throw error;
      throw (
        error.errors.find((one) => one instanceof StorageError && one.code === "STORAGE_NOT_FOUND") ?? error.errors[0]
      );
    });
  }

  #service(url: string): Service {
    const known = this.#services.get(url);
    if (known !== undefined) return known;
    const service: Service = {
      storage: httpStorage({ url, book: this.#book, outputs: true }),
      answers: new LRUCache(ANSWERS),
    };
    this.#services.set(url, service);
    return service;
  }

  async #store(
    { storage, answers }: Service,
    content: Uint8Array,
    { push, ...options }: PublishOptions,
  ): Promise<string> {
    const operators = push !== undefined && (await this.#access({ storage, answers }, push.jobId)) === "operators";
    const { cid } = operators
      ? await storage.pushOutputs(content, { ...push, signal: options.signal })
      : await storage.put(content, options);
    return cid;
  }

  #access({ storage, answers }: Service, job: Hex): Promise<Access> {
    return answerOf(answers, `access ${job}`, async () => {
      if (await storage.mayStore()) return "all";
      return (await storage.takesOutputs(job)) ? "operators" : "none";
    });
  }

  async #addresses({ storage, answers }: Service): Promise<readonly string[]> {
    return answerOf(answers, "addresses", () => storage.addresses()).catch(() => []);
  }

  #dialler(): Promise<HeliaStorage> {
    this.#node ??= (async () => {
      // Few workers ever need libp2p, and its code takes much memory.
      const { HeliaStorage } = await import("@conun/storage-node");
      const node = new HeliaStorage({ dataDir: null, listen: [] });
      await node.start();
      return node;
    })();
    return this.#node;
  }
}

/** A hint for content that names the HTTP places, whatever they would say. */
export async function unaskedHint(content: Uint8Array, places: readonly string[]): Promise<string> {
  return buildManifestUri({ cid: await contentCid(content), providers: places.filter(isHttp).slice(0, MAX_NAMED) });
}

/** Each question has its own type of answer. */
function answerOf<T>(answers: Service["answers"], question: string, ask: () => Promise<T>): Promise<T> {
  return remembered(answers, question, ask) as Promise<T>;
}

function isHttp(place: string): boolean {
  return place.startsWith("http://") || place.startsWith("https://");
}
