import { promisify } from "node:util";
import { deflateRawSync, gzip } from "node:zlib";

/** Smaller blocks are sent as they are. */
const LEAST_BYTES = 64 * 1024;
/** Bytes from the middle of a block that show whether it shrinks, and the share of them that may remain. */
const PROBE = { bytes: 8 * 1024, share: 0.9 } as const;
/** About 50 MB a second on one core. Higher levels save few bytes of WebAssembly. */
const LEVEL = 3;
/** What a process compresses at most. A link that takes more is faster without. */
const BUDGET = { bytes: 256 * 2 ** 20, periodMs: 30_000 } as const;

let period = { endsAt: 0, bytes: 0 };

function fitsBudget(bytes: number): boolean {
  const now = performance.now();
  if (now >= period.endsAt) period = { endsAt: now + BUDGET.periodMs, bytes: 0 };
  period.bytes += bytes;
  return period.bytes <= BUDGET.bytes;
}

/** A block in gzip; undefined if the client does not accept that, or little would be saved. */
export async function gzipped(block: Uint8Array, acceptEncoding = ""): Promise<Uint8Array | undefined> {
  if (block.length < LEAST_BYTES || !/(^|,)\s*gzip\s*(,|$|;\s*q=(?!0(\.0*)?\s*(,|$)))/i.test(acceptEncoding)) return;
  if (!fitsBudget(block.length)) return;
  const middle = block.length >> 1;
  const probe = deflateRawSync(block.subarray(middle, middle + PROBE.bytes), { level: 1 });
  if (probe.length > PROBE.share * PROBE.bytes) return;
  const packed = await promisify(gzip)(block, { level: LEVEL });
  return packed.length < block.length ? packed : undefined;
}
