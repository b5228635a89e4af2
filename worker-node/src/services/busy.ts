import type { Duties } from "./duties/duties.ts";
import type { Shared } from "./service.ts";

/** Seconds before something is due from which on each block counts. */
const SOON = 60;

/**
 * Whether something of the worker's depends on the next block. A revealed result only waits for its window to end, and
 * games have clocks of many blocks: a poll for logs tells when the other side has moved.
 */
export function isBusy({
  client,
  clock,
  drafts,
  draws,
  duties,
  market,
  refusals,
}: Pick<Shared, "client" | "clock" | "drafts" | "draws" | "market" | "refusals"> & {
  readonly duties: Duties;
}): boolean {
  const sends = (client.tx?.pending().length ?? 0) > 0;
  // In a lottery, or behind others, each block may be the one from which on it is our turn, and so it is with an audit.
  const waits = refusals.jobs.some(({ batches }) => (batches["not-drawn"] ?? batches["others-first"]) !== undefined);
  // What is claimed needs nothing of the chain until it is computed.
  const works = drafts.all.some(({ held, stage }) => held === undefined || stage !== "running");
  const owes = duties.active || duties.dueAt <= clock.now() + SOON;
  return sends || works || owes || waits || draws.isAwaited(market);
}

/** Whether a job of the market waits for room here. A lab's scheduler then gets no further thread. */
export function marketLacksRoom(parts: Pick<Shared, "computer" | "drafts" | "market" | "refusals">): boolean {
  const { computer, drafts, market, refusals } = parts;
  // Behind batches that are expected to be short, a job is not refused but queued.
  const isQueued = drafts.all.some(({ isActive, started, tasks }) => isActive && started < tasks);
  return (
    (isQueued && drafts.unfinished() > computer.cores) || [...market.jobs].some(({ id }) => refusals.lacksRoom(id))
  );
}
