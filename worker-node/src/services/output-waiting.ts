import { describeError } from "@conun/sdk";
import { sleep } from "@conun/sdk/internal";
import type { Logger } from "pino";

interface Waiting {
  readonly job: string;
  readonly log: Logger;
  readonly signal: AbortSignal | undefined;
  /** Whether the output is still of use. */
  readonly mayWait: () => boolean;
  /** Hears after each attempt whether the output waits for room. */
  readonly onAttempt: (lacksRoom: boolean) => void;
}

const RETRY_MS = 5_000;
/** A failed attempt may have read all files, so the next one waits this multiple of its time. */
const RETRY_FACTOR = 4;

/** Uploads a finished task's output, and waits while storage is full or down. Another machine would fare no better. */
export async function untilStored<T>(
  upload: () => Promise<T>,
  { job, log, signal, mayWait, onAttempt }: Waiting,
): Promise<T> {
  for (let isFirst = true; ; isFirst = false) {
    const began = performance.now();
    try {
      const stored = await upload();
      onAttempt(false);
      return stored;
    } catch (cause) {
      const error = describeError(cause);
      if (!/^STORAGE_(FULL|DENIED|UNREACHABLE|TIMEOUT)$/.test(error.code) || !mayWait()) throw cause;
      const lacksRoom = /FULL|DENIED/.test(error.code);
      onAttempt(lacksRoom);
      if (isFirst) log.warn({ job, error }, "a task's output is waiting for storage");
      await sleep(Math.max(RETRY_MS, lacksRoom ? RETRY_FACTOR * (performance.now() - began) : 0), signal);
    }
  }
}
