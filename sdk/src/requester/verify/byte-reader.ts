import { concat } from "@conun/vm/internal";

/** Reads a stream in pieces of any length. */
export class ByteReader {
  readonly #source: AsyncIterator<Uint8Array>;
  #buffer: Uint8Array = new Uint8Array(0);

  constructor(source: AsyncIterable<Uint8Array>) {
    this.#source = source[Symbol.asyncIterator]();
  }

  /** The next bytes, which stay unread. Fewer only at the end. */
  async peek(length: number): Promise<Uint8Array> {
    const pieces = [this.#buffer];
    for (let bytes = this.#buffer.length; bytes < length;) {
      const { done, value } = await this.#source.next();
      if (done) break;
      pieces.push(value);
      bytes += value.length;
    }
    if (pieces.length > 1) this.#buffer = concat(pieces);
    return this.#buffer.subarray(0, length);
  }

  async read(length: number): Promise<Uint8Array> {
    const bytes = await this.peek(length);
    this.#buffer = this.#buffer.subarray(bytes.length);
    return bytes;
  }

  async close(): Promise<void> {
    await this.#source.return?.();
  }
}
