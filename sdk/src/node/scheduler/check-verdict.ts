// What a reader is told at the end of its spot checks.
import { failure } from "../../errors/failure.ts";
import type { PoolVerdict } from "../../requester/verify/options.ts";
import type { CheckTally } from "./check-options.ts";

interface Findings extends Pick<CheckTally, "checked" | "corrected" | "hasPassedEarlier"> {
  /** The requested checks that were not made. */
  readonly missed: number;
  readonly faulty: readonly string[];
  readonly failures: readonly unknown[];
  readonly isRequested: boolean;
  readonly isUnreproducible: boolean;
}

export const UNREPRODUCIBLE = "The program's results change from run to run, so they cannot be checked.";
export const NO_REPETITION =
  "No other machine could repeat the work, or the budget, the quota or the inputs were gone.";

/** A lab's machines have no addresses, so only the message names them. */
export function verdictOf(findings: Findings): PoolVerdict {
  const [outcome, message] = outcomeOf(findings);
  return { outcome, message, liars: [], suspects: [], ...(!findings.isRequested && { isTrusted: true }) };
}

function outcomeOf(findings: Findings): [outcome: PoolVerdict["outcome"], message: string] {
  const { checked, corrected, missed, faulty, failures } = findings;
  if (failures.length > 0) return ["disputed", String(Object(failures[0]).message)];
  if (findings.isUnreproducible) return ["unreproducible", UNREPRODUCIBLE];
  if (missed > 0) return ["incomplete", `${missed} of the requested checks were not made. ${NO_REPETITION}`];
  if (corrected > 0) return ["corrected", `Other machines have redone the tasks of ${faulty.join(" and ")}.`];
  if (findings.hasPassedEarlier) return ["passed", "All checks agreed when the results were first read."];
  return checked > 0 ? ["passed", "All checks agree."] : ["unchecked", "No result was checked."];
}

export const usedUnchecked = (machine: string, tasks: readonly number[]): Error =>
  failure(
    "RESULTS_UNVERIFIED",
    `Machine ${machine} gave a wrong result, and the outputs of ${tasks.length} of its earlier tasks were used without a check.`,
    {
      hint: "Tell the lab's administrator. Delete the outputs of this run, and repeat it when that machine is repaired or drained.",
      details: { suspects: [machine], tasks },
    },
  );

export const unconfirmedResume = (task: number, difference: string): Error =>
  failure(
    "RESULTS_UNVERIFIED",
    `Task ${task} resumed from a checkpoint, and its check, which started from the beginning, gave another output. ${difference}`,
    {
      hint: "That is no sign of a faulty machine. To accept the job's results unchecked, run `conun job get --check 0`.",
    },
  );

export const unverified = (message: string, suspects: readonly string[]): Error =>
  failure("RESULTS_UNVERIFIED", message, {
    hint: "Do not rely on these results, and tell the lab's administrator. The job's user can try again with `conun job get` when another machine is on. If only rounding differs, give it a larger --tolerance.",
    details: { suspects },
  });
