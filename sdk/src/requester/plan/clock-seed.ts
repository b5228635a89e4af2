/** Whether a task seeds a generator from a clock that is the same in every task. See docs/reference/programs.md. */
import type { RunAt } from "./date-use.ts";
import { changesBeyondStamps, type Eras, isSameOutcome, type Outcome } from "./dated-outputs.ts";

/** Minutes added to the clock. With seven shifts, a properly seeded coin flip is refused by mistake once in 30,000 tasks. */
const SHIFTS = [1, 2, 3, 5, 7, 11, 13];

export interface ClockSeedRuns {
  readonly at: RunAt;
  /** Runs the task with the sandbox's clock and another seed. Absent if the program cannot read its seed. */
  readonly reseeded?: ((round: number) => Promise<Outcome | undefined>) | undefined;
}

/**
 * Whether a task's numbers change with the clock, but not with the task's seed. The clock of scripts and of compiled
 * sources follows from that seed. Other programs have the machine's clock, so all their tasks would draw the same sample.
 *
 * @param own What the task gives with the sandbox's clock.
 */
export async function seedsFromFixedClock(own: Outcome, eras: Eras, { at, reseeded }: ClockSeedRuns): Promise<boolean> {
  const changesWithClock = async (minutes: number): Promise<boolean> => {
    const shifted = await at(eras.own + 60 * minutes);
    return shifted !== undefined && changesBeyondStamps(own, shifted, minutes);
  };
  if (reseeded === undefined) {
    for (const minutes of SHIFTS) if (await changesWithClock(minutes)) return true;
    return false;
  }
  for (const [round, minutes] of SHIFTS.entries()) {
    const other = await reseeded(round);
    if (other === undefined || !isSameOutcome(own, other) || !(await changesWithClock(minutes))) return false;
  }
  return true;
}
