// What a reader is told at the end of its spot checks.
import { failure } from "../../errors/failure.ts";
import type { PoolVerdict } from "../../requester/verify/options.ts";
import type { CheckTally } from "./check-options.ts";

interface Findings extends Pick<CheckTally, "checked" | "corrected"> {
  /** The requested checks that were not made. */
  readonly missed: number;
  readonly faulty: readonly string[];
  readonly failures: readonly unknown[];
  readonly isRequested: boolean;
  readonly isUnreproducible: boolean;
}

export const UNREPRODUCIBLE = "The program's results change from run to run, so they cannot be checked.";

/** A lab's machines have no addresses, so only the message names them. */
export function verdictOf(findings: Findings): PoolVerdict {
  const [outcome, message] = outcomeOf(findings);
  return { outcome, message, liars: [], suspects: [], ...(!findings.isRequested && { isTrusted: true }) };
}

function outcomeOf(findings: Findings): [outcome: PoolVerdict["outcome"], message: string] {
  const { checked, corrected, missed, faulty, failures } = findings;
  if (failures.length > 0) return ["disputed", String(Object(failures[0]).message)];
  if (findings.isUnreproducible) return ["unreproducible", UNREPRODUCIBLE];
  if (missed > 0) {
    const causes = "No other machine could repeat their tasks, or the budget, the quota or their inputs were gone.";
    return ["incomplete", `${missed} of the requested checks were not made. ${causes}`];
  }
  if (corrected > 0) return ["corrected", `Other machines have redone the tasks of ${faulty.join(" and ")}.`];
  return checked > 0 ? ["passed", "All checks agree."] : ["unchecked", "No result was checked."];
}

export const unverified = (message: string, suspects: readonly string[]): Error =>
  failure("RESULTS_UNVERIFIED", message, {
    hint: "Do not rely on these results, and tell the lab's administrator. The job's user can try again with `conun job get` when another machine is on. If only rounding differs, give it a larger --tolerance.",
    details: { suspects },
  });
