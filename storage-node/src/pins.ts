import {
  type AbortOptions,
  DEFAULT_TIMEOUT,
  type Pin,
  type PinOptions,
  parseCid,
  StorageError,
  storageError,
  type UploadTerms,
  within,
  writeFile,
} from "@conun/sdk/internal/storage";
import type { CID } from "multiformats/cid";
import { type BlockFiles, hashOf } from "./block-files.ts";
import { walkFile } from "./dag.ts";
import type { Ledger } from "./ledger.ts";
import type { BlockFetcher } from "./peers.ts";
import type { NodeSettings } from "./settings.ts";

interface Parts {
  readonly ledger: Ledger;
  readonly files: BlockFiles;
  readonly fetcher: BlockFetcher;
}

/** What is kept, and until when. */
export class Pins {
  readonly #parts: Parts;
  readonly #settings: NodeSettings;

  constructor(parts: Parts, settings: NodeSettings) {
    this.#parts = parts;
    this.#settings = settings;
  }

  /** Unix time in seconds of a new pin, by what was asked for and what the retention allows; null: for good. */
  until(wanted: number | undefined): number | null {
    const { defaultSeconds = null, maxSeconds = null } = this.#settings.retention;
    const now = Math.floor(this.#settings.now() / 1000);
    const until = wanted ?? (defaultSeconds === null ? null : now + defaultSeconds);
    return maxSeconds === null ? until : Math.min(until ?? Number.MAX_SAFE_INTEGER, now + maxSeconds);
  }

  /** Pins content until a time that {@link Pins.until} gave, fetching what is missing. */
  async pin(cid: string, until: number | null, options: Omit<PinOptions, "until"> = {}): Promise<Pin> {
    const { ledger, fetcher } = this.#parts;
    const { quotaBytes: maxBytes } = this.#settings;
    const root = parseCid(cid);
    const known = ledger.getPin(root.toString());
    if (known !== null && ledger.isWhole(known.cid)) return ledger.pin({ ...known, until }, []) ?? known;
    return within(`Pin ${cid}`, options.timeout ?? DEFAULT_TIMEOUT, options.signal, async (signal) => {
      const get = fetcher(options.providers ?? [], signal);
      for (;;) {
        const { size, hashes } = await walkFile(root, get, { maxBytes, signal });
        // Null if a block was collected in the meantime: fetch it again.
        const pin = await this.enter({ cid: root.toString(), size, until }, hashes);
        if (pin !== null) return pin;
      }
    });
  }

  /** Pins a file whose blocks are here; null if one no longer is. Throws StorageError `STORAGE_FULL`. */
  async enter(pin: Pin, blocks: readonly string[]): Promise<Pin | null> {
    const { ledger, files } = this.#parts;
    await files.eviction?.makeRoom();
    const hashes = new Set(blocks);
    const surcharge = ledger.surcharge(pin, hashes);
    const enter = (): Pin | null => ledger.pin(pin, hashes, surcharge);
    return surcharge === 0 ? enter() : files.withRoom(surcharge, enter);
  }

  /** What is here of some content, and its pin if there is one. */
  async describe(cid: string, { signal }: AbortOptions = {}): Promise<{ complete: boolean; pin: Pin | null }> {
    const { ledger, files } = this.#parts;
    const { quotaBytes: maxBytes } = this.#settings;
    const root = parseCid(cid);
    const pin = ledger.getPin(root.toString());
    if (pin !== null) return { complete: ledger.isWhole(pin.cid), pin };
    try {
      await walkFile(root, (block: CID) => files.read(block), { maxBytes, signal });
      return { complete: true, pin };
    } catch (error) {
      if (error instanceof StorageError && error.code === "STORAGE_NOT_FOUND") return { complete: false, pin };
      throw error;
    }
  }
}

/**
 * Stores and pins content that somebody announced by its CID. Of content that turns out to be other, or that breaks
 * off, nothing stays behind.
 *
 * @throws StorageError `STORAGE_CORRUPT`, `STORAGE_TOO_LARGE`, `STORAGE_FULL`, and whatever the content throws.
 */
export async function storeChecked(
  content: AsyncIterable<Uint8Array>,
  { cid, maxBytes, until, signal }: UploadTerms,
  { files, ledger, pins }: Omit<Parts, "fetcher"> & { readonly pins: Pins },
): Promise<Pin> {
  const cids: CID[] = [];
  const put = async (block: CID, bytes: Uint8Array): Promise<void> => {
    cids.push(block);
    await files.put(block, bytes);
  };
  try {
    const stored = await writeFile(content, put, { signal, maxBytes });
    if (stored.cid !== cid) throw storageError("STORAGE_CORRUPT", `The bytes have the CID ${stored.cid}, not ${cid}.`);
    const pin = await pins.enter({ ...stored, until }, cids.map(hashOf));
    if (pin !== null) return pin;
    throw storageError("STORAGE_UNREACHABLE", `Blocks of ${cid} were removed while it was stored.`);
  } catch (error) {
    await files.removeFiles(ledger.dropLoose(cids.map(hashOf)));
    throw error;
  }
}
