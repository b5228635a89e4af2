import { collectGarbage } from "@conun/sdk/internal/node";

/** Milliseconds without work after which memory goes back to the system: a process that runs programs, or garbage. */
export const IDLE_MS = 5_000;
/** Share of a core below which this process counts as idle. */
const IDLE_SHARE = 0.1;
/** Growth since the last collection that is worth another: one takes a tenth of a second. */
const GROWTH = 1.06;
/**
 * The least time between two collections. A worker that waits for its tasks looks idle, and each collection also discards
 * compiled code that it needs again at once.
 */
const PAUSE_MS = 30_000;

/** Collects all garbage and shrinks the heap, as the engine does by itself only when the system has no memory left. */
function collectAll(): void {
  collectGarbage({ type: "major", execution: "sync", flavor: "last-resort" });
}

/**
 * Gives memory back whenever this process is idle, until the signal fires. The engine would keep it for hours: 128 MB from
 * unlocking the key alone.
 */
export function spareMemory(signal: AbortSignal): void {
  let cpu = process.cpuUsage();
  /** Bytes after the last collection; undefined until the system has taken back what that freed. */
  let least: number | undefined = 0;
  let pausedMs = PAUSE_MS;
  const timer = setInterval(() => {
    pausedMs += IDLE_MS;
    const { user, system } = process.cpuUsage(cpu);
    const resident = process.memoryUsage.rss();
    least = Math.min(least ?? resident, resident);
    const isIdle = (user + system) / 1000 < IDLE_SHARE * IDLE_MS;
    if (isIdle && pausedMs >= PAUSE_MS && resident > least * GROWTH) {
      collectAll();
      pausedMs = 0;
      least = undefined;
    }
    cpu = process.cpuUsage();
  }, IDLE_MS).unref();
  signal.addEventListener("abort", () => clearInterval(timer), { once: true });
}
