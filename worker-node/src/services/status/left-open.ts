import { count, roughAmount, timeText } from "@conun/cli-kit/internal";
import type { WorkerStatus } from "./worker-status.ts";

/** Something that is lost unless the worker acts. */
interface Owed {
  /** Wei of CON, as decimal text; undefined where it is not known, or no CON. */
  readonly bond: string | undefined;
  /** Unix seconds; undefined: at once. */
  readonly due: number | undefined;
}

/**
 * What stays open while a worker does not run: whoever challenges a result, or asks for a part of it, wins by its silence, and who
 * committed to a result has to show it. One sentence with one time, the earliest, and all that can be lost; none if nothing can.
 *
 * @param status As it was when the worker stopped.
 * @param now Unix seconds.
 * @param act What has to be done in time.
 */
export function leftOpen(status: WorkerStatus, now = Date.now() / 1000, act = "start again"): string[] {
  const { claimed, disputes, orphans = [] } = status;
  const { open, hidden, owed, today } = owedIn(status, now);
  if (owed.length === 0) return [];
  const end = Math.max(...open.map(({ at = 0 }) => at));
  const until = end > Math.max(today, firstDue(owed)) ? ` until ${timeText(end)}` : "";
  const unseen = hidden.length + orphans.length;
  const games = disputes.running.map(
    ({ side, job, batch }) =>
      `a dispute ${side === "defender" ? "over your result" : "over another worker's result"} (batch ` +
      `${batch} of ${job.slice(0, 12)}..) is running`,
  );
  const what = [
    ...(open.length === 0 ? [] : [`${count(open.length, "result stays", "results stay")} open${until}`]),
    ...(unseen === 0 ? [] : [`${count(unseen, "result is", "results are")} committed and not revealed`]),
    ...(claimed === undefined ? [] : [`${count(claimed.batches, "batch is", "batches are")} claimed and not done`]),
    ...games,
  ];
  const challenges = disputes.running.some(({ side }) => side !== "defender");
  return [
    `${what.join(", ")}: ${act} ${inTime(owed, today, challenges ? " and the native tokens in its challenges" : "")}`,
  ];
}

/** What can be lost while the worker is off. Times in Unix seconds. */
export interface Risk {
  /** Wei. */
  readonly bonds: bigint;
  /** When it has to run again; it may be past. */
  readonly due: number;
  /** When the last challenge window ends, if nothing else is open and all are known. */
  readonly safeAt?: number;
}

/** The same in numbers; undefined if nothing can be lost. */
export function atRisk(status: WorkerStatus, now = Date.now() / 1000): Risk | undefined {
  const { open, owed } = owedIn(status, now);
  if (owed.length === 0) return undefined;
  const safeAt = Math.max(...open.map(({ at = Number.POSITIVE_INFINITY }) => at));
  const isKnown = open.length === owed.length && Number.isFinite(safeAt) && safeAt > now;
  return { bonds: bondsOf(owed), due: firstDue(owed), ...(isKnown && { safeAt }) };
}

function owedIn(status: WorkerStatus, now: number) {
  const { chain, claimed, commitments, disputes, orphans = [], updatedAt } = status;
  const left = Math.max(updatedAt / 1000, chain.blockTime);
  const today = Math.max(now, left);
  // A challenge from the last moment of a window is not seen from here, and runs on behind it.
  const isOpen = (end: number | undefined) => end === undefined || (end > left && end + disputes.answerSeconds > today);
  const open = commitments.filter(({ status, bond, at }) => status === "revealed" && bond !== undefined && isOpen(at));
  const hidden = commitments.filter(({ status }) => status === "committed");
  const owed: Owed[] = [
    ...open.map(({ bond }) => ({ bond, due: left + disputes.answerSeconds })),
    ...hidden.map(({ bond, unshown }) => unshown ?? { bond, due: undefined }),
    ...orphans,
    ...disputes.running.map(({ due }) => ({ bond: undefined, due })),
    ...(claimed === undefined ? [] : [{ bond: claimed.bonds, due: claimed.due }]),
  ];
  return { open, hidden, owed, today };
}

/** What cannot be shown for want of its opening, with deadline and amount; undefined if all can. @param now Unix seconds. */
export function unopenedText(
  { chain, orphans = [], unopened = 0 }: WorkerStatus,
  now = Date.now() / 1000,
): string | undefined {
  if (unopened === 0) return undefined;
  const what = `${count(unopened, "result")} that this operator committed to cannot be revealed from here`;
  return `${what}: restore the journal ${inTime(orphans, Math.max(now, chain.blockTime))}`;
}

const bondsOf = (owed: readonly Owed[]): bigint => owed.reduce((sum, { bond }) => sum + BigInt(bond ?? 0), 0n);

const firstDue = (owed: readonly Owed[]): number =>
  owed.length === 0 ? 0 : Math.min(...owed.map(({ due = 0 }) => due));

/** Never a time that is past. @param besides What can be lost beside CON. */
function inTime(owed: readonly Owed[], today: number, besides = ""): string {
  const due = Math.floor(firstDue(owed));
  const bonds = bondsOf(owed);
  const loss = bonds === 0n ? "bonds" : `up to ${roughAmount(bonds, "up")} CON${besides}`;
  return `${due > today ? `before ${timeText(due)}` : "at once"}, or ${loss} can be lost`;
}

/** What ran out of time lately, by number; undefined if nothing did. @param since Unix seconds. */
export function ranOut({ late = [] }: Pick<WorkerStatus, "late">, since = 0): string | undefined {
  const lost = late.filter(({ lateAt = 0 }) => lateAt >= since);
  if (lost.length === 0) return undefined;
  const sum = lost.reduce((total, { slashed }) => total + BigInt(slashed), 0n);
  const batches = lost.length === 1 ? "1 batch" : `${lost.length} batches`;
  return `${batches} ran out of time, and ${roughAmount(sum)} CON of the bonds are lost: the machine slept, or was too slow`;
}
