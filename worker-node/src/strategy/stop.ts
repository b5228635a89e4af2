/** What a worker gives up when a requester stops its job: docs/design/economics.md, "Stopped jobs". */
import { NOBODY, ZERO_HASH } from "@conun/sdk";
import { isProvable } from "@conun/sdk/protocol";
import type { BatchView, JobView } from "./view.ts";

const DAY_SECONDS = 86_400;
/** The share of its time that a machine gives up, unpaid, for requesters that its owner has not named. */
const FORFEITED_SHARE = 0.05;

/**
 * Whether no further work is done for a batch. One that has a commitment still gets its votes, or strangers could outvote
 * its worker; and its audit, if anybody but the requester pays for the result or acts on it.
 */
export function isAbandoned(job: JobView, batch: BatchView | undefined): boolean {
  const { spec, closed, isStopped, isStoppedByAdministrator, isCofunded } = job;
  // The requester has not chosen to do without audits.
  if (!closed || !isStopped) return isStoppedByAdministrator === true && (batch?.committed ?? 0) === 0;
  if (batch === undefined || batch.committed === 0) return true;
  return isProvable(spec) && spec.project === ZERO_HASH && spec.callback === NOBODY && !isCofunded;
}

/** Seconds of the whole machine's work that stops had thrown away at some time, in seconds from any start. */
export interface Forfeited {
  readonly seconds: number;
  readonly at: number;
}

const remaining = ({ seconds, at }: Forfeited, now: number): number =>
  Math.max(0, seconds - FORFEITED_SHARE * (now - at));

/** A stop costs its requester only gas, so without a limit anybody could keep a worker busy and unpaid. */
export const mayForfeit = (before: Forfeited, now: number): boolean =>
  remaining(before, now) < FORFEITED_SHARE * DAY_SECONDS;

export const forfeit = (before: Forfeited, seconds: number, now: number): Forfeited => ({
  seconds: remaining(before, now) + seconds,
  at: now,
});
