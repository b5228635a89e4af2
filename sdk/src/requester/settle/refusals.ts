import type { ConunError } from "../../errors/error.ts";
import type { BatchState } from "../../protocol/state.ts";

/** Seconds after which a refusal may be over for no reason that is seen: the contract that judges a job can be disabled. */
const LONGEST_SECONDS = 60;

interface Refusal {
  readonly code: string;
  /** Unix seconds of the chain. */
  readonly until: number;
  /** When it is over by itself; undefined if it does not say. */
  readonly end: number | undefined;
  /** What the batch was. */
  readonly stand: string;
}

/** Why batches cannot be settled yet, as the market said: it says the same until their time comes or something happens to them. */
export class Refusals {
  readonly #known = new Map<bigint, Refusal>();

  /**
   * The code of the market's refusal; undefined if it has to be asked.
   *
   * @param now Unix seconds of the chain.
   */
  codeOf(batch: BatchState, now: number): string | undefined {
    const refusal = this.#known.get(batch.batch);
    return refusal !== undefined && now < refusal.until && refusal.stand === standOf(batch) ? refusal.code : undefined;
  }

  /** Whether the market's last refusal is over by itself after one time, and no later than another. */
  endsBetween({ batch }: BatchState, from: number, to: number): boolean {
    const { end = from } = this.#known.get(batch) ?? {};
    return from < end && end <= to;
  }

  /** Takes in what the market said at a time. */
  add(batch: BatchState, { code, details }: Pick<ConunError, "code" | "details">, now: number): void {
    const end = endOf(batch, details);
    // A dispute can last for hours, and its end changes the batch.
    const isContested = code === "BATCH_CONTESTED" && batch.assignments.some(({ contests }) => contests > 0);
    const until = Math.min(end ?? (isContested ? Infinity : now), now + LONGEST_SECONDS);
    this.#known.set(batch.batch, { code, until, end, stand: standOf(batch) });
  }
}

/** When a refusal is over by itself; undefined if it does not say. */
function endOf(batch: BatchState, { endsAt, deadline }: ConunError["details"]): number | undefined {
  if (typeof endsAt === "number") return endsAt;
  if (typeof deadline === "number") return deadline + 1;
  return batch.committed === 0 ? Infinity : undefined; // without a commitment no time runs
}

/** Everything of a batch that its events change. */
function standOf({ status, round, slots, committed, assignments }: BatchState): string {
  return [status, round, slots, committed, ...assignments.flatMap((one) => [one.status, one.contests])].join(" ");
}
