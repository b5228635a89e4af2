import { mkdir, rm, stat } from "node:fs/promises";
import { dirname } from "node:path";
import { sleep } from "../abort.ts";
import { backoffDelay } from "../backoff.ts";
import { touch } from "./last-use.ts";

const POLL_MS = { first: 10, longest: 200 } as const;
const HEARTBEAT_MS = 2_000;
/** The holder of a lock without a heartbeat for this long was killed or suspended. */
const STALE_MS = 30_000;

interface LockOptions {
  readonly signal?: AbortSignal | undefined;
  /** Called each time that another holder is found. */
  readonly onWait?: () => void;
}

/** Waits for a lock between processes, which is a folder at `path`. Throws if that folder cannot be made. */
export async function acquireLock(path: string, { signal, onWait }: LockOptions = {}): Promise<AsyncDisposable> {
  const remove = (): Promise<void> => rm(path, { recursive: true, force: true });
  await mkdir(dirname(path), { recursive: true, mode: 0o700 });
  for (let polls = 0; !(await makeIfAbsent(path)); polls++) {
    onWait?.();
    await sleep(backoffDelay(polls, POLL_MS.first, POLL_MS.longest), signal);
    const held = await stat(path).catch(() => undefined);
    if (held !== undefined && Math.abs(Date.now() - held.mtimeMs) > STALE_MS) await remove();
  }
  const heartbeat = setInterval(() => void touch(path), HEARTBEAT_MS).unref();
  return {
    [Symbol.asyncDispose]: () => {
      clearInterval(heartbeat);
      return remove();
    },
  };
}

async function makeIfAbsent(path: string): Promise<boolean> {
  try {
    await mkdir(path);
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "EEXIST") return false;
    throw error;
  }
}
