import { randomBytes } from "node:crypto";
import { StorageError } from "@conun/sdk/internal/storage";
import { type BlockFiles, cidOf } from "../block-files.ts";
import type { Ledger } from "../ledger.ts";

/** What is read at a time: at the usual pace, 180,000 blocks or 24 GB a day. */
const BLOCKS = 256;
const BYTES = 32 * 2 ** 20;

/** Reads all blocks over time. One that the disk has lost or damaged is struck out by that, and so offered again by others. */
export class Scrub {
  readonly #ledger: Ledger;
  readonly #files: BlockFiles;
  /** Anywhere at first, so that a member that restarts often reads more than the first blocks. */
  #after = Buffer.concat([Uint8Array.of(0x12, 0x20), randomBytes(4)]).toString("base64url");

  constructor(ledger: Ledger, files: BlockFiles) {
    this.#ledger = ledger;
    this.#files = files;
  }

  /** Reads the next blocks, and goes on as long as it finds damage. @returns How many were damaged. */
  async step(signal: AbortSignal): Promise<number> {
    const page = this.#ledger.statement(`SELECT hash, size FROM blocks WHERE hash > ? ORDER BY hash LIMIT ${BLOCKS}`);
    let [damaged, bytes] = [0, 0];
    const rows = page.all(this.#after);
    for (const { hash, size } of rows) {
      signal.throwIfAborted();
      if (bytes >= BYTES) return damaged;
      this.#after = String(hash);
      if (!this.#ledger.hasBlock(this.#after)) continue;
      try {
        await this.#files.read(cidOf(this.#after));
        bytes += Number(size);
      } catch (error) {
        if (!(error instanceof StorageError) || error.code !== "STORAGE_NOT_FOUND") throw error;
        damaged++;
      }
    }
    if (rows.length < BLOCKS) this.#after = "";
    return damaged > 0 ? damaged + (await this.step(signal)) : 0;
  }
}
