// Node cannot read bzip2, and small systems have no program for it.

const BLOCK_MAGIC = 0x314159;
const MAX_BLOCK_BYTES = 900_000;
const MAX_CODE_BITS = 20;
/** Symbols that are read with one Huffman table. */
const GROUP_SIZE = 50;

class Bits {
  readonly #bytes: Uint8Array;
  #position = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
  }

  bit(): number {
    const byte = this.#bytes[this.#position >>> 3];
    if (byte === undefined) throw new Error("The bzip2 data ends early.");
    return (byte >> (7 - (this.#position++ & 7))) & 1;
  }

  read(count: number): number {
    let value = 0;
    for (let i = 0; i < count; i++) value = 2 * value + this.bit();
    return value;
  }
}

/** Decompresses one stream. It skips the checksums, so the caller must have verified the file's digest. */
export function bunzip2(packed: Uint8Array): Buffer {
  const bits = new Bits(packed);
  const blocks: Uint8Array[] = [];
  bits.read(32); // "BZh" and the block size
  while (bits.read(24) === BLOCK_MAGIC) {
    bits.read(24 + 32 + 1); // the rest of the magic number, the checksum and an obsolete flag
    const origin = bits.read(24);
    blocks.push(expandRuns(unsort(readBlock(bits), origin)));
  }
  return Buffer.concat(blocks);
}

function moveToFront(list: Uint8Array, index: number): number {
  const value = list[index] as number;
  list.copyWithin(1, 0, index);
  list[0] = value;
  return value;
}

/** Undoes the Huffman code, the runs of zeros and the move-to-front coding. */
function readBlock(bits: Bits): Uint8Array {
  const setBits = (): number[] => [...Array(16).keys()].filter(() => bits.bit());
  const used = Uint8Array.from(setBits().flatMap((high) => setBits().map((low) => 16 * high + low)));
  const order = Uint8Array.from(Array(bits.read(3)).keys());
  const selectors = Array.from({ length: bits.read(15) }, () => {
    let index = 0;
    while (bits.bit()) index++;
    return moveToFront(order, index);
  });
  const tables = Array.from(order, () => readTable(bits, used.length + 2));
  const block = new Uint8Array(MAX_BLOCK_BYTES);
  let size = 0;
  let weight = 1;
  for (const selector of selectors) {
    const nextSymbol = tables[selector] as () => number;
    for (let i = 0; i < GROUP_SIZE; i++) {
      const symbol = nextSymbol();
      if (symbol > used.length) return block.subarray(0, size);
      if (symbol < 2) {
        block.fill(used[0] as number, size, size + (weight << symbol));
        size += weight << symbol;
        weight *= 2;
      } else {
        block[size++] = moveToFront(used, symbol - 1);
        weight = 1;
      }
    }
  }
  throw new Error("A bzip2 block has no end.");
}

/** Reads a canonical Huffman code, and returns the function that reads a symbol with it. */
function readTable(bits: Bits, symbolCount: number): () => number {
  const byLength: number[][] = Array.from({ length: MAX_CODE_BITS }, () => []);
  for (let symbol = 0, length = bits.read(5); symbol < symbolCount; symbol++) {
    while (bits.bit()) length += bits.bit() ? -1 : 1;
    byLength[length - 1]?.push(symbol);
  }
  return () => {
    let index = 0;
    for (const symbols of byLength) {
      index = 2 * index + bits.bit();
      if (index < symbols.length) return symbols[index] as number;
      index -= symbols.length;
    }
    throw new Error("The bzip2 data has an invalid code.");
  };
}

/** Undoes the Burrows-Wheeler transform. */
function unsort(block: Uint8Array, origin: number): Uint8Array {
  const counts = new Uint32Array(256);
  for (const byte of block) (counts[byte] as number)++;
  const starts = counts.map((_, byte) => counts.subarray(0, byte).reduce((sum, count) => sum + count, 0));
  const next = new Uint32Array(block.length);
  for (let i = 0; i < block.length; i++) next[(starts[block[i] as number] as number)++] = i;
  let position = origin;
  return block.map(() => {
    position = next[position] as number;
    return block[position] as number;
  });
}

/** The byte after four equal ones is the number of further repetitions. */
function expandRuns(block: Uint8Array): Uint8Array {
  const parts: Uint8Array[] = [];
  let start = 0;
  for (let i = 0, run = 0; i < block.length; i++) {
    if (run === 4) {
      parts.push(block.subarray(start, i), Buffer.alloc(block[i] as number, block[i - 1]));
      start = i + 1;
      run = 0;
    } else run = block[i] === block[i - 1] ? run + 1 : 1;
  }
  return Buffer.concat([...parts, block.subarray(start)]);
}
