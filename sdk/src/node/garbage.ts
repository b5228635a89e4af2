import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

/** A transfer counts as large after `bytes` without a pause of `pauseMs`. */
const LARGE = { bytes: 64 * 2 ** 20, pauseMs: 5_000 } as const;
/** More than an upload has in flight, because what survives a collection is freed only by a full one. */
const COLLECT_BYTES = 16 * 2 ** 20;
const HEAP_GROWTH_PERCENT = 200;

let collect = globalThis.gc;
let uncollected = 0;
let transfer: { bytes: number; readonly end: NodeJS.Timeout } | undefined;

export function collectGarbage(options: NodeJS.GCOptions): void {
  if (collect === undefined) {
    setFlagsFromString("--expose-gc");
    collect = runInNewContext("globalThis.gc") as NodeJS.GCFunction | undefined;
    // Compiled code that is kept on disk fits only the flags with which it was made.
    setFlagsFromString("--no-expose-gc");
  }
  collect?.(options);
}

/**
 * Keeps garbage collection cheap during a large transfer. Buffers hardly fill the young generation, yet count against a heap
 * that V8 lets grow by only a tenth. That means a full collection every few megabytes, at twice the cost of the transfer itself.
 */
export function noteStreamed(bytes: number): void {
  uncollected += bytes;
  if (uncollected < COLLECT_BYTES) return;
  transfer ??= { bytes: 0, end: setTimeout(endTransfer, LARGE.pauseMs).unref() };
  transfer.end.refresh();
  transfer.bytes += uncollected;
  uncollected = 0;
  if (transfer.bytes < LARGE.bytes) return;
  setFlagsFromString(`--heap-growing-percent=${HEAP_GROWTH_PERCENT}`);
  collectGarbage({ type: "minor", execution: "sync" });
}

function endTransfer(): void {
  if ((transfer?.bytes ?? 0) >= LARGE.bytes) setFlagsFromString("--heap-growing-percent=0");
  transfer = undefined;
}
