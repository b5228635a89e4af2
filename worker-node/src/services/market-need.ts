// A machine of a trusted lab follows the chain only once the market has work for it: docs/design/scheduler.md, "Machines".
import { describeError, type Hex } from "@conun/sdk";
import type { Bookmark } from "../chain/bookmark.ts";
import { Component } from "../component.ts";
import type { LabShared } from "./directory-watch.ts";
import type { Service } from "./service.ts";

interface MarketNeedParts extends Pick<LabShared, "client" | "directory" | "log"> {
  readonly bookmark: Pick<Bookmark, "last" | "skipTo">;
  /** Whether the worker has other reasons to follow the chain, such as transactions to finish or a fleet to supply. */
  readonly hasOwnNeed: () => boolean;
}

/** The bookmark moves in steps of this many blocks, so that a later start reads few of the scheduler's statements. */
const SKIP_BLOCKS = 1_000;

export class MarketNeed extends Component<MarketNeedParts> implements Service {
  /** No job of the market is unfinished at this block. Zero if that is not known. */
  quietBlock = 0;
  readonly #arisen = Promise.withResolvers<void>();
  #hasArisen = false;
  #firstMarketBlock: number | undefined;

  /** Resolves when the worker has to follow the chain. It then does until it stops. */
  get arisen(): Promise<void> {
    return this.#arisen.promise;
  }

  /** Looks at the current directory. @returns Whether the worker has to follow the chain. */
  check(): boolean {
    const { directory, hasOwnNeed } = this.parts;
    if (this.#hasArisen) return true;
    const { block = 0, marketBlock = 0 } = directory.current ?? {};
    this.#firstMarketBlock ??= marketBlock;
    // After a restore from a backup, the bookmark may be ahead of the chain and of its new jobs.
    const isRead = marketBlock <= this.#readBlock && this.#readBlock <= block && marketBlock === this.#firstMarketBlock;
    this.#hasArisen = !directory.mayAvoidMarket || !isRead || hasOwnNeed();
    if (this.#hasArisen) this.#arisen.resolve();
    else this.quietBlock = block;
    return this.#hasArisen;
  }

  async round(): Promise<void> {
    const { bookmark, client, directory, log } = this.parts;
    if (this.check() || directory.error !== undefined || this.quietBlock < this.#readBlock + SKIP_BLOCKS) return;
    const block = this.quietBlock;
    try {
      const hash = (await client.provider.getBlock(block))?.hash;
      if (hash) bookmark.skipTo({ block, hash: hash as Hex });
    } catch (error) {
      log.debug({ error: describeError(error) }, "the bookmark was not moved");
    }
  }

  /** The worker has seen the end of each job that was posted up to this block. */
  get #readBlock(): number {
    const { bookmark, client } = this.parts;
    return bookmark.last?.block ?? client.deployment.block;
  }
}
