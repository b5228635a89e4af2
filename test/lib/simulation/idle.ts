// Finds the moment at which this process has nothing left to do but wait for a timer.
import { AsyncResource } from "node:async_hooks";
import { access } from "node:fs";
import { setImmediate } from "node:timers/promises";

const holds = new Set<Promise<unknown>>();

/** Stops the clock until some work outside this process, or on one of V8's threads, has ended. */
export function holdClock<T>(work: Promise<T>): Promise<T> {
  const hold: Promise<unknown> = work.catch(() => undefined).then(() => holds.delete(hold));
  holds.add(hold);
  return work;
}

/** Node numbers its asynchronous resources: file requests, socket writes, cryptographic jobs and ticks, but not promises. */
const nextResourceId = (): number => new AsyncResource("idle").asyncId();

/** The thread pool has one thread, so it answers this request after all earlier ones. */
const drainThreadPool = (): Promise<unknown> => new Promise((resolve) => access("/", resolve));

export function requireOneThread(): void {
  if (process.env.UV_THREADPOOL_SIZE === "1") return;
  throw new Error("A simulation needs UV_THREADPOOL_SIZE=1 from the start of its process. Run it with `pnpm test`.");
}

/**
 * Runs an action, and waits until all that it has set off waits for a timer. Data that is written to a loopback socket can be
 * read at once, so a server in this process answers within these turns of the event loop.
 */
export async function runUntilIdle(action: () => void): Promise<void> {
  let before = nextResourceId();
  action();
  await setImmediate();
  // The turn above is one resource, and each reading of the number is another.
  if (nextResourceId() - before === 2 && holds.size === 0) return;
  do {
    while (holds.size > 0) await Promise.all(holds);
    before = nextResourceId();
    await drainThreadPool();
    await setImmediate();
  } while (nextResourceId() - before > 3 || holds.size > 0);
}
