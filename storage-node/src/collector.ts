import type { BlockFiles } from "./block-files.ts";
import type { Ledger } from "./ledger.ts";
import { type NodeSettings, UNPINNED_SECONDS } from "./settings.ts";

/** Removes what is no longer kept, from time to time, and once what an earlier process left behind. */
export class Collector {
  readonly #ledger: Ledger;
  readonly #files: BlockFiles;
  readonly #settings: NodeSettings;
  readonly #timer: NodeJS.Timeout;
  readonly #sweeping: Promise<void>;

  constructor(ledger: Ledger, files: BlockFiles, settings: NodeSettings) {
    this.#ledger = ledger;
    this.#files = files;
    this.#settings = settings;
    this.#timer = setInterval(() => void this.#quietly("collection failed", this.collect()), settings.collectEvery);
    this.#timer.unref();
    this.#sweeping = this.#quietly("could not look for leftover files", this.#sweep());
  }

  async stop(): Promise<void> {
    clearInterval(this.#timer);
    await this.#sweeping;
  }

  /** Drops expired pins and jobs, and the blocks that no pin holds any more. */
  async collect(): Promise<void> {
    const { retention, logger, now } = this.#settings;
    const seconds = Math.floor(now() / 1000);
    const pins = this.#ledger.dropExpired(seconds);
    this.#ledger.jobs.dropExpired(seconds);
    this.#ledger.holds.dropExpired(seconds);
    const hashes = this.#ledger.dropUnpinned(now() - (retention.unpinnedSeconds ?? UNPINNED_SECONDS) * 1000);
    await this.#files.removeFiles(hashes);
    if (pins + hashes.length > 0) logger.info("collected", { pins, blocks: hashes.length });
  }

  async #sweep(): Promise<void> {
    this.#ledger.receipts.dropUnpinned();
    const files = await this.#files.sweep();
    if (files > 0) this.#settings.logger.info("removed files of an interrupted upload", { files });
  }

  #quietly(failed: string, work: Promise<void>): Promise<void> {
    return work.catch((error: unknown) => this.#settings.logger.warn(failed, { error }));
  }
}
