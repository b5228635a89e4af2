import { noteStreamed } from "@conun/sdk/internal/node";
import {
  checkBlock,
  firstOf,
  type GroupMember,
  MAX_BLOCK_BYTES,
  ProviderBook,
  parseCid,
  readBytes,
  readJson,
  StorageError,
  send,
  storageError,
  within,
} from "@conun/sdk/internal/storage";
import type { CID } from "multiformats/cid";
import { shardOfContent } from "./placement.ts";
import type { Roster } from "./roster.ts";

/** Milliseconds that a member has for a block, and after which the next one is asked beside it. */
const BLOCK_MS = 12_000;
const PATIENCE_MS = 1_000;
/** The same where all are asked, of whom few have it. */
const SEARCH_MS = 20;
/** Blocks that are fetched at once; who wants more is sent away. */
const MAX_READS = 256;

/** Gets what other members have. It connects to members alone, and asks each only for what it has itself. */
export class Reader {
  readonly #roster: Roster;
  readonly #book = new ProviderBook();
  /** Who delivered last: where the blocks of a large file are, only its root tells. */
  #last: string | undefined;
  #reads = 0;

  constructor(roster: Roster) {
    this.#roster = roster;
  }

  /**
   * A block, hashed again.
   *
   * @param named Who is said to have it; what is no member's address is passed over.
   * @throws StorageError `STORAGE_NOT_FOUND`; `STORAGE_UNREACHABLE` if those who did not answer may have all its copies.
   */
  block(cid: CID, named: readonly string[], signal: AbortSignal | undefined): Promise<Uint8Array> {
    const reachable = this.#roster.reachable(shardOfContent(cid.toString()));
    const likely = [
      // Who offers something may be back before that is known here.
      ...this.#roster.others.filter(({ url }) => named.includes(url)),
      ...reachable.filter(({ url }) => url === this.#last),
      ...reachable.slice(0, this.#roster.placement.copies),
    ];
    return this.#search(`Block ${cid}`, likely, reachable, signal, async (url, limited) => {
      const response = await send({ url }, { path: `v0/group/blocks/${cid}`, signal: limited });
      const bytes = await readBytes(response, MAX_BLOCK_BYTES);
      await checkBlock(cid, bytes);
      noteStreamed(bytes.length);
      this.#last = url;
      return bytes;
    });
  }

  /** What a member says is the CID of the bundle with a root. Throws as {@link Reader.block}. */
  result(root: string, signal: AbortSignal): Promise<string> {
    return this.#search(`The bundle ${root}`, [], this.#roster.reachable(0), signal, async (url, limited) => {
      const { cid } = await readJson(await send({ url }, { path: `v0/group/results/${root}`, signal: limited }));
      return parseCid(String(cid)).toString();
    });
  }

  async #search<T>(
    what: string,
    likely: readonly GroupMember[],
    reachable: readonly GroupMember[],
    signal: AbortSignal | undefined,
    ask: (url: string, signal: AbortSignal) => Promise<T>,
  ): Promise<T> {
    if (this.#reads >= MAX_READS) {
      throw storageError("STORAGE_UNREACHABLE", "Too much is read at once.", undefined, "Ask another validator.");
    }
    // One that has lied or failed is not waited for before all others have been asked.
    const first = new Set(likely.map(({ url }) => url).filter((url) => !this.#book.isBad(url)));
    const rest = [...new Set([...likely, ...reachable])].map(({ url }) => url).filter((url) => !first.has(url));
    let unsure = this.#roster.others.length;
    const asked = (url: string, wanted: AbortSignal): Promise<T> =>
      within(url, BLOCK_MS, wanted, (limited) => ask(url, limited)).catch((error: unknown) => {
        if (error instanceof StorageError && error.code === "STORAGE_NOT_FOUND") unsure--;
        throw error;
      });
    const among = (urls: readonly string[], patience: number, wanted: AbortSignal): Promise<T> =>
      firstOf(urls, asked, { patience, book: this.#book, signal: wanted });
    this.#reads++;
    try {
      return await firstOf(
        ["likely", "rest"],
        (who, wanted) => (who === "likely" ? among([...first], PATIENCE_MS, wanted) : among(rest, SEARCH_MS, wanted)),
        { patience: first.size * PATIENCE_MS, signal },
      );
    } catch (error) {
      signal?.throwIfAborted();
      if (unsure < this.#roster.placement.copies)
        throw storageError("STORAGE_NOT_FOUND", `${what}: no validator has it.`, error);
      throw storageError("STORAGE_UNREACHABLE", `${what}: ${unsure} validators who may have it do not deliver.`, error);
    } finally {
      this.#reads--;
    }
  }
}
