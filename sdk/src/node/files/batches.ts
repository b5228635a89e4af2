import { CID } from "multiformats/cid";
import * as raw from "multiformats/codecs/raw";
import { FILE_REQUEST, LENGTH_BYTES } from "../../files/protocol.ts";

const REQUESTS_AT_ONCE = 3;

type Send = (file: string, blocks: ReadonlyMap<string, Uint8Array>) => Promise<void>;

/** Gathers blocks into requests, a few of which are sent at a time. Call its methods one after another. */
export class BlockBatches {
  readonly #send: Send;
  readonly #sending: Promise<void>[] = [];
  #blocks = new Map<string, Uint8Array>();
  #bytes = 0;
  #file = "";

  constructor(send: Send) {
    this.#send = send;
  }

  /** Blocks with different values of `file` never share a request. Throws what an earlier request failed with. */
  async add(file: string, { multihash }: CID, block: Uint8Array): Promise<void> {
    const bytes = LENGTH_BYTES + block.length;
    const isFull = this.#blocks.size === FILE_REQUEST.items || this.#bytes + bytes > FILE_REQUEST.bytes;
    if (isFull || file !== this.#file) this.#flush();
    if (this.#sending.length >= REQUESTS_AT_ONCE) await this.#sending.shift();
    this.#file = file;
    this.#bytes += bytes;
    // By its raw CID, an inner node stands for itself and not for the content below it.
    this.#blocks.set(CID.createV1(raw.code, multihash).toString(), block);
  }

  async finish(): Promise<void> {
    this.#flush();
    await Promise.all(this.#sending);
  }

  /** Resolves when no request is running. */
  async settled(): Promise<void> {
    await Promise.allSettled(this.#sending);
  }

  #flush(): void {
    if (this.#blocks.size === 0) return;
    const sending = this.#send(this.#file, this.#blocks);
    sending.catch(() => undefined); // thrown when its turn comes
    this.#sending.push(sending);
    this.#blocks = new Map();
    this.#bytes = 0;
  }
}
