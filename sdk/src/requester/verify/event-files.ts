/** Compares TensorBoard's event files, each of whose records begins with a reading of the clock. */
import { equalBytes } from "@conun/vm/internal";
import { bytesToHex } from "@noble/hashes/utils.js";
import type { ClockMask } from "./clock-readings.ts";
import { compareTexts } from "./compare.ts";
import { type Deviation, type Finding, isMismatch, larger } from "./finding.ts";

/** A record is its length, the checksum of that, an event, and the checksum of the event. */
const LENGTH_BYTES = 8;
const CHECKSUM_BYTES = 4;
/** An event is a protocol buffer. Its first field is the time, as a float64. */
const TIME_KEY = 0x09;
const TIME_FIELD_BYTES = 9;
const SCALAR_BYTES = 4;
/** In hexadecimal, the rest of an event with one float32: its step, the lengths of its summary and value, and its name. */
const SCALAR_EVENT = /^(?:10(?:[89a-f].)*[0-7].)?2a[0-7].0a[0-7].0a([0-7].)(.*)15.{8}$/;
const MAX_SCALAR_EVENT_BYTES = 140;

const CRC32C_TABLE = Uint32Array.from({ length: 256 }, (_, byte) => {
  let crc = byte;
  for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0x82f63b78 : 0);
  return crc;
});

interface Event {
  /** Its masked time. */
  readonly time: string;
  /** The bytes that must be equal. */
  readonly fixed: Uint8Array;
  /** Its number as text, or else empty. */
  readonly scalar: string;
}

export const isEventFile = (path: string): boolean => /(^|\/)events\.out\.tfevents\.[^/]*$/.test(path);

const viewOf = (bytes: Uint8Array): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.length);

/** So many bytes from that place, if their checksum follows. TensorBoard stops reading at a wrong one. */
function checkedPart(file: Uint8Array, start: number, length: number): Uint8Array | undefined {
  if (start + length + CHECKSUM_BYTES > file.length) return undefined;
  const part = file.subarray(start, start + length);
  const crc = ~part.reduce((sum, byte) => (sum >>> 8) ^ (CRC32C_TABLE[(sum ^ byte) & 255] as number), -1);
  const stored = (((crc >>> 15) | (crc << 17)) + 0xa282ead8) >>> 0;
  return stored === viewOf(file).getUint32(start + length, true) ? part : undefined;
}

function eventOf(record: Uint8Array, mask: ClockMask): Event {
  if (record[0] !== TIME_KEY || record.length < TIME_FIELD_BYTES) return { time: "", fixed: record, scalar: "" };
  const time = mask(String(viewOf(record).getFloat64(1, true)));
  const rest = record.subarray(TIME_FIELD_BYTES);
  const [, length = "", name] = (rest.length <= MAX_SCALAR_EVENT_BYTES && SCALAR_EVENT.exec(bytesToHex(rest))) || [];
  if (name?.length !== 2 * Number.parseInt(length, 16)) return { time, fixed: rest, scalar: "" };
  const scalar = viewOf(rest)
    .getFloat32(rest.length - SCALAR_BYTES, true)
    .toExponential(8);
  return { time, fixed: rest.subarray(0, -SCALAR_BYTES), scalar };
}

/** Yields undefined at a damaged record. */
function* eventsOf(file: Uint8Array, mask: ClockMask): Generator<Event | undefined, void> {
  for (let at = 0; at < file.length;) {
    const length = checkedPart(file, at, LENGTH_BYTES);
    at += LENGTH_BYTES + CHECKSUM_BYTES;
    const record = length && checkedPart(file, at, Number(viewOf(length).getBigUint64(0, true)));
    yield record && eventOf(record, mask);
    if (record === undefined) return;
    at += record.length + CHECKSUM_BYTES;
  }
}

/** Times may differ as in a text, and scalars by rounding. All else must be equal. */
export function compareEventFiles(a: Uint8Array, b: Uint8Array, tolerance: number, mask: ClockMask): Finding {
  if (equalBytes(a, b)) return undefined;
  if (a.length !== b.length) return "bytes";
  const others = eventsOf(b, mask);
  let largest: Deviation | undefined;
  for (const event of eventsOf(a, mask)) {
    const other = others.next().value;
    if (!event || !other || event.time !== other.time || !equalBytes(event.fixed, other.fixed)) return "bytes";
    // Scalars of different names have nothing in common, so none is judged by the size of the others.
    const finding = event.scalar === other.scalar ? undefined : compareTexts(event.scalar, other.scalar, tolerance);
    if (isMismatch(finding)) return finding;
    largest = larger(largest, finding);
  }
  return largest;
}
