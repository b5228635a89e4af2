// Node's decoder stops after the first frame, and a `zstd:chunked` layer has one for each file. Format: RFC 8878.
import zlib from "node:zlib";
import { failure } from "../../errors/failure.ts";
import type { ByteStream } from "./image.ts";
import { transformed } from "./layers.ts";

const FRAME_MAGIC = 0xfd2fb528;
const REPEATED_BYTE_BLOCK = 1;
const SKIP_BYTES = 2 ** 16;

const isSkippable = (magic: number): boolean => magic >>> 4 === 0x184d2a5;
const damaged = (): Error => failure("IMAGE_INVALID", "A layer of the image is not valid zstd data.");

class Reader {
  readonly #source: AsyncIterator<Uint8Array>;
  #buffered: Buffer = Buffer.alloc(0);

  constructor(source: AsyncIterator<Uint8Array>) {
    this.#source = source;
  }

  async has(count: number): Promise<boolean> {
    while (this.#buffered.length < count) {
      const { done, value } = await this.#source.next();
      if (done) return false;
      this.#buffered = Buffer.concat([this.#buffered, value]);
    }
    return true;
  }

  async take(count: number): Promise<Buffer> {
    if (!(await this.has(count))) throw damaged();
    const taken = this.#buffered.subarray(0, count);
    this.#buffered = this.#buffered.subarray(count);
    return taken;
  }
}

/** @throws ConunError `IMAGE_INVALID` */
export async function* unzstd(content: ByteStream): ByteStream {
  if (zlib.createZstdDecompress === undefined) {
    const hint = "Use Node.js 22.15 or newer, or save the image with gzip.";
    throw failure("IMAGE_INVALID", "This Node.js cannot read layers that are compressed with zstd.", { hint });
  }
  const source = content[Symbol.asyncIterator]();
  const reader = new Reader(source);
  try {
    while (await reader.has(1)) {
      const magic = await reader.take(4);
      if (isSkippable(magic.readUInt32LE())) await skipFrame(reader);
      else if (magic.readUInt32LE() !== FRAME_MAGIC) throw damaged();
      else yield* transformed(frameOf(reader, magic), zlib.createZstdDecompress());
    }
  } finally {
    await source.return?.();
  }
}

async function skipFrame(reader: Reader): Promise<void> {
  const size = (await reader.take(4)).readUInt32LE();
  for (let left = size; left > 0; left -= SKIP_BYTES) await reader.take(Math.min(left, SKIP_BYTES));
}

/** The compressed bytes of exactly one frame. */
async function* frameOf(reader: Reader, magic: Buffer): ByteStream {
  const descriptor = await reader.take(1);
  const flags = descriptor.readUInt8();
  const isSingleSegment = (flags & 0x20) !== 0;
  const windowBytes = isSingleSegment ? 0 : 1;
  const dictionaryBytes = (1 << (flags & 3)) >> 1;
  const sizeBytes = flags >> 6 === 0 ? Number(isSingleSegment) : 1 << (flags >> 6);
  const checksumBytes = flags & 0x04 ? 4 : 0;
  yield Buffer.concat([magic, descriptor, await reader.take(windowBytes + dictionaryBytes + sizeBytes)]);
  for (let isLast = false; !isLast; ) {
    const header = await reader.take(3);
    const fields = header.readUIntLE(0, 3);
    isLast = (fields & 1) === 1;
    const size = ((fields >> 1) & 3) === REPEATED_BYTE_BLOCK ? 1 : fields >> 3;
    yield Buffer.concat([header, await reader.take(size + (isLast ? checksumBytes : 0))]);
  }
}
