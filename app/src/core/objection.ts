import type { Address, AssignmentRef, Hex, JobId } from "@conun/sdk";
import type { JobView } from "@conun/sdk/history";
import type { Ending } from "@conun/sdk/internal";

/** CON that somebody gets for a refuted result, once a quarantine is over. */
export interface Reward {
  /** The quarantine's number. */
  readonly id: string;
  /** Wei. */
  readonly amount: string;
  /** Unix seconds. */
  readonly paidAt: number;
}

/** How an objection ended, and what became of the money. */
export interface ObjectionEnd {
  /** `missed`: it came too late, or somebody else was faster, and no game about it was begun. */
  readonly how: Ending | "missed";
  readonly won: boolean;
  /** Wei of the chain's own coin that came back. */
  readonly back: string;
  readonly reward: Reward | undefined;
}

/**
 * A wrong result that was found in this browser, and that its reader objects to. Kept as JSON, so that the game about it goes
 * on when the app is opened again.
 */
export interface Objection {
  readonly network: string;
  readonly account: Address;
  readonly resolver: Address;
  readonly job: JobId;
  readonly task: number;
  readonly batch: number;
  readonly slot: number;
  readonly turn: number;
  /** Of the task in its batch. */
  readonly position: number;
  /** No game about it began before this block. */
  readonly fromBlock: number;
  /** Once it is on the chain. */
  readonly game?: Hex | undefined;
  /** Unix seconds: if nobody plays on by then, the deposit may be lost. */
  readonly backBy?: number | undefined;
  /** The right result was pledged, and that is not opened yet: it can be once the batch is settled. */
  readonly pledged?: "sealed" | "openable" | undefined;
  /** Unix seconds before which the pledge has to be opened; known once the result is refuted. */
  readonly openBy?: number | undefined;
  readonly end?: ObjectionEnd | undefined;
  /** Its reader has read how it ended. */
  readonly isRead?: boolean;
}

/** What the SDK's player calls a result: `jobId/batch/slot/turn`. */
export const keyOf = ({ job, batch, slot, turn }: Pick<Objection, "job" | "batch" | "slot" | "turn">): string =>
  `${job}/${batch}/${slot}/${turn}`;

export const refOf = ({ job, batch, slot, turn }: Objection): AssignmentRef => ({
  jobId: job,
  batch: BigInt(batch),
  slot,
  turn,
});

export const isSame = (one: Objection, other: Objection): boolean =>
  one.network === other.network && one.account === other.account && keyOf(one) === keyOf(other);

/** Whether it is about a batch, or one result of it. One that never became a game is kept for its pledge alone. */
export function isObjectedTo(
  one: Objection,
  job: string,
  { batch, slot = one.slot, turn = one.turn }: Pick<AssignmentRef, "batch"> & Partial<AssignmentRef>,
): boolean {
  const isAbout = one.job === job && one.batch === Number(batch) && one.slot === slot && one.turn === turn;
  return isAbout && (one.end?.how !== "missed" || one.isRead !== true);
}

/** An account's challenges in a job. The chain has those that this browser has forgotten, and lacks those on their way. */
export function countChallenges(
  { id, disputes }: Pick<JobView, "id" | "disputes">,
  kept: readonly Objection[],
  account: Address,
): Readonly<Record<"running" | "won" | "lost", number>> {
  const outcomes = new Map<string, boolean | undefined>();
  for (const { id: game, challenger, wasRight } of disputes) {
    if (challenger === account.toLowerCase()) outcomes.set(game, wasRight);
  }
  for (const one of kept) {
    if (one.job !== id || one.account !== account || one.end?.how === "missed") continue;
    const game = one.game ?? keyOf(one);
    outcomes.set(game, one.end?.won ?? outcomes.get(game));
  }
  const count = (outcome: boolean | undefined): number =>
    [...outcomes.values()].filter((one) => one === outcome).length;
  return { running: count(undefined), won: count(true), lost: count(false) };
}

/** Whether a reward for it is still to come. */
export const isRewarded = ({ end, pledged }: Objection): boolean =>
  end?.reward !== undefined || (end !== undefined && pledged !== undefined);

/** The list with one that is new, or known better. */
export const withObjection = (all: readonly Objection[], one: Objection): readonly Objection[] =>
  all.some((known) => isSame(known, one)) ? all.map((known) => (isSame(known, one) ? one : known)) : [...all, one];

export const withoutObjection = (all: readonly Objection[], one: Objection): readonly Objection[] =>
  all.filter((known) => !isSame(known, one));

/** What was kept; nothing where it cannot be read. */
export function parseObjections(text: string | undefined): readonly Objection[] {
  try {
    const found: unknown = JSON.parse(text || "[]");
    return Array.isArray(found) ? found : [];
  } catch {
    return [];
  }
}

/** Whether there is something to tell its reader now: while it runs, when it is over, and when there is something to claim. */
export const isTold = ({ end, pledged, isRead = false }: Objection, now: number): boolean =>
  end === undefined || !isRead || pledged === "openable" || (end.reward !== undefined && end.reward.paidAt <= now);

/** What is left to remember of one whose end was read: its reward or its pledge, if it waits for one. */
export const afterReading = (one: Objection): Objection | undefined =>
  one.end?.reward === undefined && one.pledged === undefined ? undefined : { ...one, isRead: true };
