import type { Explanation } from "@conun/sdk";
import type { MarketEvent } from "@conun/sdk/internal";
import { fromUnits } from "@conun/sdk/protocol";
import type { CellState } from "./cells.ts";

/** A step in the life of a piece of work. */
export interface StoryStep {
  /** Unix seconds. */
  readonly time: number;
  readonly transaction: string;
  readonly event: keyof typeof SIGNS;
  /** How far the work was then. */
  readonly sign: CellState;
  /** Who did it, where it was somebody. */
  readonly who: string | undefined;
  /** Wei of CON that it was about. */
  readonly amount: bigint | undefined;
}

/** What is worth telling, and the sign of the state that it led to. */
const SIGNS = {
  JobPosted: "waiting",
  JobClosed: "returned",
  BatchClaimed: "working",
  ResultCommitted: "working",
  ResultRevealed: "shown",
  AssignmentReleased: "waiting",
  AssignmentExpired: "waiting",
  AssignmentPaid: "done",
  PayWithheld: "waiting",
  PayReleased: "done",
  AssignmentRefuted: "wrong",
  ResultContested: "shown",
  ContestEnded: "shown",
  AuditOpened: "working",
  BatchReopened: "waiting",
  BatchSettled: "done",
  BatchRefunded: "returned",
} as const satisfies Partial<Record<MarketEvent["name"], CellState>>;

const isTold = (name: MarketEvent["name"]): name is keyof typeof SIGNS => name in SIGNS;

/** The life of a task as steps that a page can tell in any language. What came after its end is left out: it is about the job. */
export function storyOf({ timeline, batch }: Pick<Explanation, "timeline" | "batch">): readonly StoryStep[] {
  const end = timeline.findLastIndex(({ event }) => event === "BatchSettled" || event === "BatchRefunded");
  const steps = timeline.flatMap(({ time, transaction, told }, at): StoryStep[] => {
    if (!isTold(told.name) || (told.name === "JobClosed" && end !== -1 && at > end)) return [];
    return [{ time, transaction, event: told.name, sign: SIGNS[told.name], ...detailsOf(told) }];
  });
  return steps;

  function detailsOf(told: MarketEvent): Pick<StoryStep, "who" | "amount"> {
    switch (told.name) {
      case "JobPosted":
        return { who: told.requester, amount: told.spec.budget };
      case "JobClosed":
        return { who: told.by, amount: undefined };
      case "AssignmentPaid":
        return { who: told.owner, amount: told.earned };
      case "PayWithheld":
      case "PayReleased":
        return { who: told.owner, amount: told.amount };
      case "AssignmentRefuted":
        return { who: told.owner, amount: fromUnits(told.slashedUnits) };
      case "BatchSettled":
      case "BatchRefunded":
        return { who: undefined, amount: told.paid };
      case "BatchClaimed":
        return { who: told.owner, amount: undefined };
      case "ResultCommitted":
      case "ResultRevealed":
      case "AssignmentReleased":
      case "AssignmentExpired": {
        const attempt = batch.assignments.find(({ slot, turn }) => slot === told.slot && turn === told.turn);
        return { who: attempt?.owner, amount: undefined };
      }
      default:
        return { who: undefined, amount: undefined };
    }
  }
}
