import pTimeout from "p-timeout";
import { fetchLogPage, type LoggedJob, type LogQuery, logPlacesOf, type StoredLogChunk } from "../../logs/http.ts";
import { StorageError, storageError } from "../../storage/errors.ts";

/** Pages of one service that are held in memory. */
const MAX_PAGES = 32;
/** How long silent services are waited for once one has answered. Late answers count for the next read. */
const PATIENCE_MS = { first: 3_000, later: 500 } as const;

interface Service {
  readonly url: string;
  cursor: number;
  hasMore: boolean;
  /** Whether it has begun to answer the current reading. It is then waited for, however much it has. */
  isAnswering?: boolean;
  reading?: Promise<void> | undefined;
}

export const isNotFound = (error: unknown): boolean =>
  error instanceof StorageError && error.code === "STORAGE_NOT_FOUND";

/** The chunks of one job from all its storage services, each of which may have missed some. */
export class LogFeed {
  readonly #job: LoggedJob;
  readonly #query: Omit<LogQuery, "after">;
  readonly #services: readonly Service[];
  readonly #arrived: StoredLogChunk[] = [];
  readonly #maxPages: number;
  #patienceMs: number;

  /** @param isBrief As in `LogOptions`. */
  constructor(job: LoggedJob, query: Omit<LogQuery, "after">, isBrief = false) {
    this.#maxPages = isBrief ? 1 : MAX_PAGES;
    this.#patienceMs = isBrief ? PATIENCE_MS.later : PATIENCE_MS.first;
    this.#job = job;
    this.#query = query;
    this.#services = logPlacesOf(job).map((url) => ({ url, cursor: 0, hasMore: false }));
  }

  get hasMore(): boolean {
    return this.#services.some(({ hasMore }) => hasMore);
  }

  /** New chunks, with duplicates. @throws StorageError if no service answers. */
  async read(signal: AbortSignal): Promise<StoredLogChunk[]> {
    const readings = this.#services.map((service) => {
      service.reading ??= this.#readFrom(service, signal).finally(() => {
        service.reading = undefined;
      });
      return service.reading;
    });
    await Promise.any(readings).catch(({ errors }: AggregateError) => {
      const hint = "It needs a connection to the chain for that. The result of a failed task has the end of its log.";
      const noLogs = storageError("STORAGE_NOT_FOUND", "The job's storage service keeps no logs.", undefined, hint);
      throw errors.find((error) => !isNotFound(error)) ?? noLogs;
    });
    await pTimeout(Promise.allSettled(readings), { milliseconds: this.#patienceMs, message: false });
    await Promise.allSettled(this.#services.map(({ isAnswering, reading }) => isAnswering && reading));
    this.#patienceMs = PATIENCE_MS.later;
    return this.#arrived.splice(0);
  }

  async #readFrom(service: Service, signal: AbortSignal): Promise<void> {
    service.hasMore = false;
    service.isAnswering = false;
    const onAnswer = (): void => {
      service.isAnswering = true;
    };
    for (let pages = 0; pages < this.#maxPages; pages++) {
      const after = service.cursor;
      const page = await fetchLogPage(service.url, this.#job.id, { ...this.#query, after }, { signal, onAnswer });
      for (const chunk of page.chunks) this.#arrived.push(chunk);
      service.cursor = page.cursor;
      if (!page.hasMore || page.cursor <= after) return;
    }
    service.hasMore = true;
  }
}
