import { timingSafeEqual } from "node:crypto";
import { mkdirSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { backoffDelay } from "@conun/sdk/internal";
import { writeAtomicSync } from "@conun/sdk/internal/node";
import {
  loadRelayed,
  type OpenedRun,
  type RelayedRun,
  type RelayNetwork,
  reasonOf,
  type Storage,
  StorageError,
  type StorageLogger,
  send,
  storageError,
  within,
} from "@conun/sdk/internal/storage";
import type { Hex } from "@conun/vm";
import * as z from "zod/mini";

export interface RelayOptions {
  readonly network: () => RelayNetwork | Promise<RelayNetwork>;
  /** The service's data directory; null keeps the run keys in memory. */
  readonly dataDir: string | null;
  /** The service itself, over HTTP. */
  readonly storage: () => Storage;
  /** Unpins content; undefined in a group, where the run key signs releases. */
  readonly release: ((cid: string) => Promise<void>) | undefined;
  /** URLs of the other services of its group. */
  readonly others: () => readonly string[];
  readonly logger: StorageLogger;
}

/** Runs that one relay drives at a time. */
const RUNS = { requester: 64, total: 256 } as const;
const OPEN_MS = 30_000;
const ASK_MS = 3_000;
const RETRY_MS = { first: 500, longest: 60_000 } as const;

const word = z.templateLiteral(["0x", z.string().check(z.regex(/^[0-9a-f]{64}$/))]);
/** What a requester sends, and what the relay stores. */
export const runSchema: z.ZodMiniType<Omit<RelayedRun, "jobId">> = z.strictObject({
  key: word,
  fromBlock: z.int().check(z.nonnegative()),
});

interface Hosted {
  readonly run: RelayedRun;
  /** Undefined while the chain has not answered since a restart. */
  opened: OpenedRun | undefined;
  /** Set by each registration: a top-up may have come just as the loop ended. */
  isRenewed: boolean;
}

/** Drives long runs for their requesters. It stores only their keys: all else is on the chain and in the storage. */
export class Relay {
  readonly #options: RelayOptions;
  readonly #folder: string | null;
  readonly #hosted = new Map<Hex, Hosted>();
  readonly #driving = new Set<Promise<void>>();
  readonly #stopping = new AbortController();

  constructor(options: RelayOptions) {
    this.#options = options;
    this.#folder = options.dataDir === null ? null : join(options.dataDir, "runs");
  }

  /** Resumes the stored runs. Call it once the service listens. */
  start(): void {
    if (this.#folder === null) return;
    mkdirSync(this.#folder, { recursive: true, mode: 0o700 });
    for (const name of readdirSync(this.#folder).filter((one) => /^0x[0-9a-f]{64}\.json$/.test(one))) {
      const jobId = name.slice(0, -".json".length) as Hex;
      try {
        const run = { ...runSchema.parse(JSON.parse(readFileSync(join(this.#folder, name), "utf8"))), jobId };
        this.#host({ run, opened: undefined, isRenewed: false });
      } catch {
        // The error may quote the key.
        this.#options.logger.warn("the file of a long run is damaged; its requester must hand it over again", {
          jobId,
        });
      }
    }
  }

  async stop(): Promise<void> {
    this.#stopping.abort();
    await Promise.all(this.#driving);
  }

  /** Whether this service drives the run now. */
  drives(jobId: Hex): boolean {
    return this.#hosted.get(jobId)?.opened !== undefined;
  }

  /**
   * Takes a run, unless this service or another one of its group has it.
   *
   * @throws StorageError `STORAGE_DENIED` for a wrong key, `STORAGE_FULL`, `STORAGE_UNREACHABLE` if the chain does not answer.
   */
  async take(run: RelayedRun, signal: AbortSignal): Promise<void> {
    if (this.#renew(run)) return;
    this.#requireRoom();
    const opened = await this.#open(run, signal);
    let isTaken = false;
    try {
      if ((await this.#isElsewhere(run.jobId, signal)) || this.#renew(run)) return;
      this.#stopping.signal.throwIfAborted();
      this.#requireRoom(opened.requester);
      if (this.#hosted.has(run.jobId)) throw storageError("STORAGE_DENIED", "This run has another key here.");
      this.#store(run);
      this.#host({ run, opened, isRenewed: false });
      isTaken = true;
    } finally {
      if (!isTaken) await opened.close();
    }
  }

  #renew({ jobId, key }: RelayedRun): boolean {
    const hosted = this.#hosted.get(jobId);
    if (hosted === undefined || !timingSafeEqual(Buffer.from(hosted.run.key), Buffer.from(key))) return false;
    hosted.isRenewed = true;
    return true;
  }

  #requireRoom(requester?: Hex): void {
    const own = [...this.#hosted.values()].filter(({ opened }) => requester && opened?.requester === requester);
    if (this.#hosted.size < RUNS.total && own.length < RUNS.requester) return;
    const message = `The relay drives at most ${RUNS.total} long runs, and ${RUNS.requester} of one requester.`;
    throw storageError("STORAGE_FULL", message, undefined, "Wait for a run to end, or drive this one yourself.");
  }

  async #open(run: RelayedRun, signal: AbortSignal): Promise<OpenedRun> {
    const { network, storage } = this.#options;
    try {
      const { openRelayed } = await loadRelayed();
      return await openRelayed(
        await network(),
        storage(),
        run,
        AbortSignal.any([signal, AbortSignal.timeout(OPEN_MS)]),
      );
    } catch (error) {
      if (error instanceof StorageError) throw error;
      const isInvalid = (error as { code?: unknown }).code === "ARGUMENT_INVALID";
      const message = `The relay cannot open the run: ${reasonOf(error)}`;
      throw storageError(isInvalid ? "STORAGE_BAD_INPUT" : "STORAGE_UNREACHABLE", message, error);
    }
  }

  async #isElsewhere(jobId: Hex, signal: AbortSignal): Promise<boolean> {
    const ask = (url: string): Promise<boolean> =>
      within(url, ASK_MS, signal, async (limited) => {
        await (await send({ url }, { path: `v0/runs/${jobId}`, signal: limited })).body?.cancel();
        return true;
      });
    return Promise.any(this.#options.others().map(ask)).catch(() => false);
  }

  #store({ jobId, ...run }: RelayedRun): void {
    if (this.#folder === null) return;
    writeAtomicSync(join(this.#folder, `${jobId}.json`), JSON.stringify(run), { mode: 0o600 });
  }

  #host(hosted: Hosted): void {
    const { jobId } = hosted.run;
    this.#hosted.set(jobId, hosted);
    const driving = this.#drive(hosted)
      .catch((error: unknown) => {
        if (this.#stopping.signal.aborted) return;
        this.#hosted.delete(jobId);
        this.#options.logger.warn("stopped driving a long run", { jobId, reason: reasonOf(error) });
      })
      .finally(() => hosted.opened?.close())
      .finally(() => this.#driving.delete(driving));
    this.#driving.add(driving);
  }

  async #drive(hosted: Hosted): Promise<void> {
    const [{ jobId }, { signal }, { logger }] = [hosted.run, this.#stopping, this.#options];
    let lastReason = "";
    const onTrouble = (error: unknown): void => {
      const reason = reasonOf(error);
      if (reason !== lastReason) logger.warn("a step of a long run failed, and is tried again", { jobId, reason });
      lastReason = reason;
    };
    hosted.opened ??= await this.#reopen(hosted.run, onTrouble);
    const { opened } = hosted;
    if (opened !== undefined) {
      logger.info("drives a long run", { jobId });
      // Runs of one program may share checkpoints.
      const isAlone = (): boolean =>
        [...this.#hosted.values()].every(
          (other) => other === hosted || (other.opened ?? opened).programId !== opened.programId,
        );
      const release = async (cid: string): Promise<void> => (isAlone() ? this.#options.release?.(cid) : undefined);
      do {
        hosted.isRenewed = false;
        await opened.drive({ signal, onTrouble, release: this.#options.release && release });
      } while (hosted.isRenewed);
    }
    this.#hosted.delete(jobId);
    if (this.#folder !== null) rmSync(join(this.#folder, `${jobId}.json`), { force: true });
    logger.info("has finished with a long run", { jobId });
  }

  /** Opens a stored run once the chain answers; undefined if another service of the group has taken it meanwhile. */
  async #reopen(run: RelayedRun, onTrouble: (error: unknown) => void): Promise<OpenedRun | undefined> {
    const { signal } = this.#stopping;
    for (let failures = 0; ; failures++) {
      if (await this.#isElsewhere(run.jobId, signal)) return undefined;
      try {
        return await this.#open(run, signal);
      } catch (error) {
        signal.throwIfAborted();
        onTrouble(error);
      }
      await sleep(backoffDelay(failures, RETRY_MS.first, RETRY_MS.longest), undefined, { signal });
    }
  }
}
