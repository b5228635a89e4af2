// Which workers the driver of a run takes to be offline. Other readers learn of it from the jobs that it posts and closes.
import { sum } from "../../protocol/amounts.ts";
import type { Address } from "../../protocol/primitives.ts";
import { HEARTBEAT_SECONDS } from "../../storage/service/heartbeat.ts";
import { holdersIn, offlineAmong } from "../track/liveness.ts";
import type { Allocation } from "../track/stakes.ts";
import type { RunReading } from "./chains.ts";
import { NOBODY_OFFLINE, type Offline, type RunView } from "./jobs.ts";
import type { Owner } from "./tally.ts";

/** An idle worker sends no heartbeats. It gets this long to notice that a run has begun or resumed. */
const NOTICE_MS = 60_000;

/**
 * An owner is offline if all its workers are. Nobody is if such owners hold more than two thirds of the stake: a forger that
 * suppresses the heartbeats of all others would be sure to confirm its own segments.
 */
export function offlineOf(allocations: readonly Allocation[], operators: ReadonlySet<Address>): Offline {
  const present = new Set(allocations.filter(({ operator }) => !operators.has(operator)).map(({ owner }) => owner));
  const absent = allocations.filter(({ owner }) => !present.has(owner));
  const stakeOf = (some: readonly Allocation[]): bigint => sum(some.map(({ units }) => units));
  if (3n * stakeOf(absent) > 2n * stakeOf(allocations)) return NOBODY_OFFLINE;
  return { operators, owners: new Set(absent.map(({ owner }) => owner)) };
}

/**
 * Nobody counts as an offline confirmer while fewer than two usable owners are online. No other could be drawn in its place, so
 * giving it up early would only leave the segment unconfirmed after a short outage.
 */
function withoutNeededConfirmers(
  offline: Offline,
  { stakes, now, open }: RunView,
  { conduct, jobs }: RunReading,
): Offline {
  const isUsable = (owner: Owner): boolean =>
    !offline.owners.has(owner) && !conduct.distrusted.has(owner) && !conduct.isAbsent(owner, now);
  if (new Set(stakes?.allocations.map(({ owner }) => owner).filter(isUsable)).size >= 2) return offline;
  const computing = new Set(jobs.flatMap(({ confirmer, job }) => (confirmer === undefined ? job.id : [])));
  const confirming = open.flatMap(({ job, state }) => (computing.has(job.id) ? [] : holdersIn(state)));
  return { operators: new Set([...offline.operators].filter((one) => !confirming.includes(one))), owners: new Set() };
}

const keyOf = ({ operators, owners }: Offline): string => [...operators, "|", ...owners].join();

/** Follows the heartbeats of a run's workers and possible confirmers. */
export class OfflineWatch {
  /** The same object until it changes. */
  current: Offline = NOBODY_OFFLINE;
  #activeSince: number | undefined;
  #dueAt = 0;

  async refresh(view: RunView, reading: RunReading, signal: AbortSignal): Promise<void> {
    const { first, open, stakes, keptUntil } = view;
    const now = performance.now();
    if (keptUntil !== undefined) {
      this.#activeSince = undefined;
      this.current = NOBODY_OFFLINE;
      return;
    }
    this.#activeSince ??= now;
    if (now < this.#dueAt) return;
    this.#dueAt = now + HEARTBEAT_SECONDS * 1000;
    const allocations = now < this.#activeSince + NOTICE_MS ? [] : (stakes?.allocations ?? []);
    const holders = [first, ...open].flatMap(({ state }) => holdersIn(state));
    const operators = await offlineAmong(
      first.job,
      [...allocations.map(({ operator }) => operator), ...holders],
      signal,
    );
    const found = withoutNeededConfirmers(offlineOf(allocations, operators), view, reading);
    if (keyOf(found) !== keyOf(this.current)) this.current = found;
  }
}
