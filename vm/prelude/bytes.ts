import { decode, encode } from "./system.ts";

export type Data = string | ArrayBufferView;

const ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

function toBase64(bytes: Uint8Array): string {
  let text = "";
  for (let at = 0; at < bytes.length; at += 3) {
    const left = bytes.length - at;
    const word = ((bytes[at] ?? 0) << 16) | ((bytes[at + 1] ?? 0) << 8) | (bytes[at + 2] ?? 0);
    text += (ALPHABET[word >> 18] as string) + ALPHABET[(word >> 12) & 63];
    text += (left > 1 ? ALPHABET[(word >> 6) & 63] : "=") as string;
    text += (left > 2 ? ALPHABET[word & 63] : "=") as string;
  }
  return text;
}

function fromBase64(text: string): number[] {
  const bytes: number[] = [];
  let word = 0;
  let bits = 0;
  for (const letter of text.replaceAll("-", "+").replaceAll("_", "/")) {
    const value = ALPHABET.indexOf(letter);
    if (value < 0) continue;
    word = ((word << 6) | value) & 0xffffff;
    bits += 6;
    if (bits < 8) continue;
    bits -= 8;
    bytes.push((word >> bits) & 255);
  }
  return bytes;
}

interface Codec {
  from(text: string): ArrayLike<number>;
  to(bytes: Uint8Array): string;
}

const codesOf = (text: string): number[] => text.split("").map((unit) => unit.charCodeAt(0));
const textOf = (codes: ArrayLike<number>): string => Array.from(codes, (code) => String.fromCharCode(code)).join("");
const LATIN1: Codec = { from: codesOf, to: textOf };
const CODECS: Readonly<Record<string, Codec>> = {
  utf8: { from: encode, to: decode },
  hex: {
    from: (text) => (text.match(/../g) ?? []).map((pair) => Number.parseInt(pair, 16)),
    to: (bytes) => Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join(""),
  },
  base64: { from: fromBase64, to: toBase64 },
  base64url: {
    from: fromBase64,
    to: (bytes) => toBase64(bytes).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", ""),
  },
  latin1: LATIN1,
  binary: LATIN1,
  ascii: { from: codesOf, to: (bytes) => textOf(bytes.map((byte) => byte & 127)) },
  utf16le: {
    from: (text) => new Uint8Array(Uint16Array.from(codesOf(text)).buffer),
    to: (bytes) => textOf(new Uint16Array(Uint8Array.from(bytes).buffer, 0, bytes.length >> 1)),
  },
};

function codecOf(encoding: unknown): Codec {
  const name = typeof encoding === "string" && encoding !== "" ? encoding : "utf8";
  const codec = CODECS[name.toLowerCase().replace("-", "").replace("ucs2", "utf16le")];
  if (codec === undefined) throw new TypeError(`Unknown encoding: ${name}`);
  return codec;
}

/** The bytes of a text in an encoding, or of any typed array. */
export function bytesOf(data: Data, encoding?: unknown): Uint8Array {
  if (ArrayBuffer.isView(data)) return new Uint8Array(data.buffer, data.byteOffset, data.byteLength);
  if (typeof data !== "string") throw new TypeError(`The data must be a string or a typed array, not ${typeof data}.`);
  const bytes = codecOf(encoding).from(data);
  return bytes instanceof Uint8Array ? bytes : Uint8Array.from(bytes);
}

/** What scripts use of Node's `Buffer`. */
export class Buffer extends Uint8Array {
  static override from(value: unknown, how?: unknown, length?: unknown): Buffer {
    if (value instanceof ArrayBuffer) return new Buffer(value, how as number, length as number);
    return new Buffer(typeof value === "string" ? bytesOf(value, how) : Uint8Array.from(value as ArrayLike<number>));
  }
  static alloc(size: number, fill: number | Data = 0): Buffer {
    if (typeof fill === "number") return new Buffer(size).fill(fill);
    const pattern = bytesOf(fill);
    return new Buffer(size).map((_, at) => pattern[at % pattern.length] ?? 0) as Buffer;
  }
  static concat(list: readonly Uint8Array[], length = list.reduce((sum, one) => sum + one.length, 0)): Buffer {
    const all = new Buffer(length);
    let at = 0;
    for (const one of list) {
      if (at < length) all.set(one.subarray(0, length - at), at);
      at += one.length;
    }
    return all;
  }
  static isBuffer(value: unknown): boolean {
    return value instanceof Buffer;
  }
  static byteLength(data: Data | ArrayBuffer, encoding?: string): number {
    return (typeof data === "string" ? bytesOf(data, encoding) : data).byteLength;
  }
  /** Shares its memory, as in Node. */
  override slice(start?: number, end?: number): Buffer {
    return this.subarray(start, end) as Buffer;
  }
  override indexOf(value: number | Data, from?: number): number {
    if (typeof value === "number") return super.indexOf(value, from);
    const wanted = bytesOf(value);
    let at = super.indexOf(wanted[0] as number, from);
    while (at >= 0 && wanted.some((byte, index) => byte !== this[at + index]))
      at = super.indexOf(wanted[0] as number, at + 1);
    return at;
  }
  override includes(value: number | Data, from?: number): boolean {
    return this.indexOf(value, from) >= 0;
  }
  override toString(encoding?: string, start?: number, end?: number): string {
    return codecOf(encoding).to(this.subarray(start, end));
  }
  toJSON(): object {
    return { type: "Buffer", data: [...this] };
  }
}

// readUInt32BE, writeDoubleLE and so on.
for (const type of "Int8 UInt8 Int16 UInt16 Int32 UInt32 BigInt64 BigUInt64 Float Double".split(" ")) {
  const name = type.replace("UInt", "Uint").replace("Float", "Float32").replace("Double", "Float64");
  const size = Number(name.replace(/\D/g, "")) / 8;
  const call = (verb: string, { buffer, byteOffset, length }: Buffer, ...values: unknown[]): unknown =>
    Reflect.get(DataView.prototype, verb + name).apply(new DataView(buffer, byteOffset, length), values);
  for (const order of size === 1 ? [""] : ["LE", "BE"]) {
    Object.assign(Buffer.prototype, {
      [`read${type}${order}`](this: Buffer, at = 0) {
        return call("get", this, at, order === "LE");
      },
      [`write${type}${order}`](this: Buffer, value: unknown, at = 0) {
        call("set", this, at, value, order === "LE");
        return at + size;
      },
    });
  }
}

export class TextEncoder {
  readonly encoding = "utf-8";
  encode(text = ""): Uint8Array {
    return encode(String(text));
  }
}

export class TextDecoder {
  readonly encoding = "utf-8";
  constructor(label = "utf-8") {
    if (!/^utf-?8$/i.test(label)) throw new RangeError(`The encoding ${label} is not supported: only utf-8 is.`);
  }
  decode(bytes: ArrayBuffer | ArrayBufferView = new ArrayBuffer(0)): string {
    if (bytes instanceof ArrayBuffer) return decode(new Uint8Array(bytes));
    return decode(new Uint8Array(bytes.buffer as ArrayBuffer, bytes.byteOffset, bytes.byteLength));
  }
}
