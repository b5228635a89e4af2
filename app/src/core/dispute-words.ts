import type { Dispute, Subject } from "@conun/sdk/internal";
import { ROUND_PARTS } from "@conun/sdk/protocol";
import { disputeWords as t } from "../text/dispute.ts";
import { numberOf, wholeNumber } from "./format.ts";

/** What is known, or was decided, about the result: one or two sentences. */
export function verdictOf({ end, state, picks }: Pick<Dispute, "end" | "state" | "picks">): string {
  if (end === undefined) return state === "proving" ? t.openProving : t.open(picks.length, ROUND_PARTS.length);
  const { how, doubterWon } = end;
  switch (how) {
    case "step":
      return doubterWon ? t.wrongByStep : t.rightByStep;
    case "empty":
      return t.rightEmpty;
    case "timeout":
      return doubterWon ? t.silent : t.dropped;
    case "conceded":
      return doubterWon ? t.wrongGivenUp : t.rightGivenUp;
    case "refutedElsewhere":
      return t.wrongOther;
    case "cancelled":
      return t.void;
  }
}

/** Which answer it is about. */
export function subjectOf({ task, isTask, jobName }: Subject): string {
  if (!isTask || task === undefined) return t.elsewhere;
  const number = numberOf(task);
  return jobName === undefined ? t.aboutUnnamed(number) : t.about(number, jobName);
}

/** Steps as they are spoken of: `1.1 trillion`, `68.7 billion`, `1,024`. */
export const spokenSteps = (steps: number, language: string): string =>
  steps < 100_000
    ? wholeNumber(steps, language)
    : new Intl.NumberFormat(language, {
        notation: "compact",
        compactDisplay: "long",
        maximumSignificantDigits: 3,
      }).format(steps);
