import { setTimeout as sleep } from "node:timers/promises";
import { workerError } from "../../errors.ts";
import { readStatus } from "../../services/status/status-file.ts";
import { isLocked, lockHolder } from "../../store/lock.ts";
import { readMembership } from "../../store/shared/membership.ts";
import type { Kept } from "./service.ts";

const LOOK_MS = 500;
/** Not every manager has started a program when it says so, and a busy PC takes most of a minute to load one. */
const APPEARS_MS = 60_000;

export interface Patience {
  /** Unix milliseconds: what an earlier worker said does not count. */
  readonly since: number;
  /** How long it may take until it works. */
  readonly seconds: number;
  /** How long it has to work without a break. */
  readonly steadySeconds: number;
}

/**
 * Waits until a service's worker says that it works, and goes on to do so.
 *
 * @throws WorkerError SERVICE_FAILED if it ends, or takes too long.
 */
export async function untilItWorks(
  service: Kept,
  stateDir: string,
  { since, seconds, steadySeconds }: Patience,
  signal?: AbortSignal,
): Promise<void> {
  const until = Date.now() + seconds * 1000;
  let appeared = false;
  let steady: { readonly pid: number; readonly from: number } | undefined;
  for (;;) {
    await sleep(LOOK_MS, undefined, { signal });
    const { running, detail } = await service.state();
    appeared ||= running;
    if (!running && (appeared || Date.now() > since + APPEARS_MS))
      throw await failed(service, `The worker ended soon after its start: ${detail}.`);
    const pid = await workerSince(since, stateDir);
    if (pid === undefined) steady = undefined;
    else if (steady?.pid !== pid) steady = { pid, from: Date.now() };
    if (steady !== undefined && Date.now() >= steady.from + steadySeconds * 1000) return;
    if (Date.now() > until) throw await failed(service, `The worker did not report ready within ${seconds} s.`);
  }
}

/** The process that has said since then that it works, or stands by for another hub; or a seat, which says nothing. */
async function workerSince(since: number, stateDir: string): Promise<number | undefined> {
  const status = readStatus(stateDir);
  if (status !== undefined && status.startedAt >= since && status.state === "working") return status.pid;
  if (status === undefined && isLocked(stateDir, "seat")) return lockHolder(stateDir, "seat");
  const { standsBy } = await readMembership(stateDir);
  return standsBy !== undefined && standsBy.since >= since ? standsBy.pid : undefined;
}

async function failed(service: Kept, message: string): Promise<Error> {
  const error = await service.lastError();
  const cause = error === undefined ? {} : { cause: new Error(error) };
  return workerError("SERVICE_FAILED", message, { hint: `Look at its log: ${service.log}`, ...cause });
}
