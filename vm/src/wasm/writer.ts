import { Op } from "./opcodes.ts";
import type { LocalRun } from "./types.ts";
import { VECTOR } from "./vectors.ts";

const utf8 = new TextEncoder();

/** Growing byte buffer with the encodings of the binary format, instructions included. LEB128 takes its shortest form. */
export class Writer {
  private buffer: Uint8Array;
  length = 0;

  constructor(capacity = 1024) {
    this.buffer = new Uint8Array(capacity);
  }

  private reserve(count: number): void {
    if (this.length + count <= this.buffer.length) return;
    const grown = new Uint8Array(Math.max(this.buffer.length * 2, this.length + count));
    grown.set(this.buffer.subarray(0, this.length));
    this.buffer = grown;
  }

  byte(value: number): void {
    if (this.length === this.buffer.length) this.reserve(1);
    this.buffer[this.length++] = value;
  }

  u32(value: number): void {
    this.reserve(5);
    let rest = value >>> 0;
    while (rest >= 0x80) {
      this.buffer[this.length++] = (rest & 0x7f) | 0x80;
      rest >>>= 7;
    }
    this.buffer[this.length++] = rest;
  }

  s32(value: number): void {
    this.reserve(5);
    let rest = value | 0;
    for (;;) {
      const bits = rest & 0x7f;
      rest >>= 7;
      if ((rest === 0 && !(bits & 0x40)) || (rest === -1 && bits & 0x40)) {
        this.buffer[this.length++] = bits;
        return;
      }
      this.buffer[this.length++] = bits | 0x80;
    }
  }

  /** A 64-bit integer from two 32-bit halves, as signed LEB128. */
  s64(low: number, high: number): void {
    this.reserve(10);
    let l = low | 0;
    let h = high | 0;
    for (;;) {
      const bits = l & 0x7f;
      l = (l >>> 7) | (h << 25);
      h >>= 7;
      if ((l === 0 && h === 0 && !(bits & 0x40)) || (l === -1 && h === -1 && bits & 0x40)) {
        this.buffer[this.length++] = bits;
        return;
      }
      this.buffer[this.length++] = bits | 0x80;
    }
  }

  fixed32(value: number): void {
    this.reserve(4);
    this.buffer[this.length++] = value & 0xff;
    this.buffer[this.length++] = (value >>> 8) & 0xff;
    this.buffer[this.length++] = (value >>> 16) & 0xff;
    this.buffer[this.length++] = (value >>> 24) & 0xff;
  }

  raw(bytes: Uint8Array): void {
    this.reserve(bytes.length);
    this.buffer.set(bytes, this.length);
    this.length += bytes.length;
  }

  /** The few bytes of an instruction, from `start` to `end`: without a view of them. */
  copy(bytes: Uint8Array, start: number, end: number): void {
    this.reserve(end - start);
    const { buffer } = this;
    let { length } = this;
    for (let at = start; at < end; at++) buffer[length++] = bytes[at] as number;
    this.length = length;
  }

  name(value: string): void {
    const bytes = utf8.encode(value);
    this.u32(bytes.length);
    this.raw(bytes);
  }

  /** Writes what `fill` writes, prefixed with its length. */
  sized(fill: (inner: Writer) => void): void {
    const inner = new Writer(256);
    fill(inner);
    this.u32(inner.length);
    this.raw(inner.view());
  }

  /** Instructions without operands, and single bytes. */
  op(...bytes: readonly number[]): this {
    for (const byte of bytes) this.byte(byte);
    return this;
  }

  /** Instructions on vectors, without what stands behind them. */
  vector(...ops: readonly number[]): this {
    for (const op of ops) {
      this.byte(0xfd);
      this.u32(op - VECTOR);
    }
    return this;
  }

  /** An instruction that names a local, a global, a function or a label. */
  indexed(op: number, index: number): this {
    this.byte(op);
    this.u32(index);
    return this;
  }

  get(local: number): this {
    return this.indexed(Op.localGet, local);
  }

  set(local: number): this {
    return this.indexed(Op.localSet, local);
  }

  tee(local: number): this {
    return this.indexed(Op.localTee, local);
  }

  call(func: number): this {
    return this.indexed(Op.call, func);
  }

  i32(value: number): this {
    this.byte(Op.i32Const);
    this.s32(value);
    return this;
  }

  /** A constant between -2^63 and 2^63 that a double holds. */
  i64(value: number): this {
    this.byte(Op.i64Const);
    this.s64(value | 0, Math.floor(value / 2 ** 32));
    return this;
  }

  /** The locals that a body begins with. */
  locals(runs: readonly LocalRun[]): this {
    this.u32(runs.length);
    for (const { count, type } of runs) {
      this.u32(count);
      this.byte(type);
    }
    return this;
  }

  /** The bytes written so far, as a view that the next write may invalidate. */
  view(): Uint8Array {
    return this.buffer.subarray(0, this.length);
  }

  /** The bytes written so far, copied. */
  bytes(): Uint8Array {
    return this.buffer.slice(0, this.length);
  }
}

/** What `write` writes. */
export function written(write: (out: Writer) => void): Uint8Array {
  const out = new Writer();
  write(out);
  return out.view();
}
