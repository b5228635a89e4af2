/** A job that measuring has computed as a whole: nobody has to post it for its results. */
import { randomBytes } from "node:crypto";
import { duration } from "@conun/cli-kit/internal";
import type { Estimate } from "@conun/sdk";
import { totalSteps } from "@conun/sdk/internal";
import { type Computed, type Outcome, trapOf } from "../results/outcomes.ts";
import { LONG_STEPS } from "./measuring.ts";

export type OwnResult = Computed & Pick<Outcome, "trap">;

export const NOT_POSTED = "computed locally; nothing was posted or spent";

/** What stands for the id of a job that was never posted. */
export const ownName = (): string => `here-${randomBytes(4).toString("hex")}`;

/** The results of all tasks, in their order, if measuring has computed them and that took long. */
export function doneHere({ tasks, measured }: Pick<Estimate, "tasks" | "measured">): readonly OwnResult[] | undefined {
  const results = measured?.results ?? [];
  if (results.length < tasks || totalSteps(results) <= LONG_STEPS) return undefined;
  return results
    .toSorted((a, b) => a.task - b.task)
    .map(({ task, ...one }) => ({
      ...one,
      index: task,
      trap: trapOf(one),
    }));
}

/** What the plan says of such a job. @param isAsked Whether a question follows. */
export function doneHereText({ tasks, measured }: Pick<Estimate, "tasks" | "measured">, isAsked: boolean): string {
  const [what, it] = tasks === 1 ? ["The task was", "the result"] : [`All ${tasks} tasks were`, "the results"];
  const took = duration(Math.max(1, (measured?.seconds ?? 0) * tasks));
  const choice = isAsked ? `answer no to keep ${it} at no cost` : "workers will compute the same, from the budget";
  return `${what} already computed locally in ${took} for the estimate: ${choice}.`;
}
