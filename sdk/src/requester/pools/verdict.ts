import { plainLine } from "../../logs/lines.ts";
import type { Address } from "../../protocol/primitives.ts";
import { STDOUT } from "../verify/compare-stored.ts";
import type { PoolVerdict } from "../verify/options.ts";
import { adviceFor } from "./advice.ts";
import { type Difference, placeName } from "./difference.ts";
import type { Comparison } from "./record.ts";

/** Why differing results could not be decided. */
export type Doubt =
  | { readonly outcome: "unreproducible"; readonly task: number }
  | {
      readonly outcome: "disputed";
      readonly task: number;
      readonly suspects: readonly Address[];
      /** Whether the result of the job is that of a run that resumed from a checkpoint. */
      readonly isResumed?: true;
    };

/** Why some checks were not made. */
export type Obstacle =
  | "off"
  | "alone"
  | "reader"
  | "budget"
  | "freed"
  | "outputs"
  | "unanswered"
  | "offline"
  | "comparison"
  | "machine"
  | "stopped";

/** What gets a member named without a comparison of results. */
export type Violation = "intrusion" | "undecryptable";

export interface Findings {
  /** As commands take it. */
  readonly pool: string;
  readonly jobId: string;
  readonly liars: readonly Address[];
  /** By liar, unless it was outvoted. */
  readonly violations: ReadonlyMap<string, Violation>;
  readonly doubt: Doubt | undefined;
  readonly obstacle: Obstacle;
  readonly isTrusted?: boolean;
  readonly comparison: Comparison;
  /** The patterns of the files that were not compared. */
  readonly ignored: string;
  readonly difference: Difference | undefined;
  readonly largestDifference: PoolVerdict["largestDifference"];
  /** Members with results of which none was checked. */
  readonly unchecked: readonly Address[];
  /** Those of them whose tasks all ran out of time, although another member finished one. */
  readonly slow: readonly Address[];
  /** Counts of tasks. */
  readonly confirmed: number;
  readonly redone: number;
  readonly refuted: number;
}

const OBSTACLES: Readonly<Record<Obstacle, string>> = {
  off: "checks are off",
  alone: "no other member of the pool can run the job",
  reader: "only the job's requester can pay for that",
  budget: "too little is left of the budget",
  freed: "the job's inputs are no longer in storage",
  outputs: "the outputs to compare are no longer in storage",
  unanswered: "no other member answered. `conun job get` tries again",
  offline: "the other members are offline. `conun job get` tries again",
  comparison: "the job was checked with a `compare` function, which was not given now",
  stopped: "the job was stopped. `conun job get --check 0.02` pays for checks",
  machine: "this machine could not run the tasks",
};

const DEEDS: Readonly<Record<Violation | "outvoted", string>> = {
  outvoted: "returned wrong results",
  intrusion: "claimed a check that excluded it",
  undecryptable: "published results that do not decrypt, or billed other steps than they contain",
};

/** What a member is called in messages. */
type NameOf = (owner: Address) => string;

const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? "" : "s"}`;

function describeDoubt(doubt: Doubt, nameOf: NameOf): string {
  if (doubt.outcome === "unreproducible")
    return `Task ${doubt.task} gives different outputs from run to run, so the results are unverified.`;
  if (doubt.isResumed)
    return `Task ${doubt.task} resumed from a checkpoint, and its check, which started from the beginning, gave another output. That is no sign of a faulty member, but the results are unverified. \`conun job get --check 0\` accepts them unchecked.`;
  return `${doubt.suspects.map(nameOf).join(" and ")} disagree about task ${doubt.task}, and no further run could decide it, so the results are unverified. Add a member or install Podman here (unless tasks read mounts), and fetch the results again.`;
}

function describeLargest({
  task,
  file = STDOUT,
  values,
  relative,
}: NonNullable<Findings["largestDifference"]>): string {
  return `Some runs agreed only within the tolerance. The largest difference is a relative ${relative.toExponential(1)}: ${values.join(" against ")} in ${placeName(file)} of task ${task}.`;
}

function describeAgreement({ confirmed, isTrusted }: Findings): string {
  const results = counted(confirmed, "result");
  if (isTrusted && confirmed === 0) return "The lab's machines are trusted, and no result was checked.";
  if (isTrusted) return `The lab's machines are trusted. Spot checks confirmed ${results} while the job ran.`;
  if (confirmed === 0) return "There was no finished task to check.";
  return `Spot checks confirmed ${results}, at least one from each member that took part.`;
}

export function verdictOf(findings: Findings, nameOf: NameOf): PoolVerdict {
  const { pool, liars, violations, doubt, obstacle, unchecked, slow, confirmed, redone, refuted } = findings;
  const { difference, ignored, largestDifference, isTrusted } = findings;
  const skipped = unchecked.filter((owner) => !slow.includes(owner));
  const why = OBSTACLES[obstacle];
  const isResumed = doubt?.outcome === "disputed" && doubt.isResumed;
  const sentences = [
    ...liars.map((owner) => {
      const deed = DEEDS[violations.get(owner) ?? "outvoted"];
      return `Member ${nameOf(owner)} ${deed}; \`conun pool remove ${pool} ${/^\d/.test(pool) ? owner : nameOf(owner)}\` removes it.`;
    }),
    redone > 0 && `${counted(redone, "task")} had to be redone.`,
    refuted > 0 &&
      `${counted(refuted, "task")} could not be redone, and ${refuted === 1 ? "counts" : "count"} as failed: ${why}.`,
    doubt !== undefined && describeDoubt(doubt, nameOf),
    (doubt !== undefined || liars.length > 0) && difference !== undefined && difference.text,
    doubt?.outcome === "disputed" && !isResumed && "The program may also be the cause.",
    doubt !== undefined && !isResumed && adviceFor(difference, findings.comparison, findings.jobId),
    ...slow.map(
      (owner) =>
        `Member ${nameOf(owner)} exceeded the time limit or its output limit in all its tasks, although another member finished one of them, so its results are unchecked.`,
    ),
    doubt === undefined &&
      skipped.length > 0 &&
      `The results of ${skipped.map(nameOf).join(", ")} were not checked: ${why}.`,
  ].filter((sentence) => sentence !== false);
  const isExpected = obstacle === "off" || obstacle === "alone";
  const isIncomplete = refuted > 0 || (unchecked.length > 0 && !isExpected);
  const clean = liars.length > 0 ? "corrected" : unchecked.length > 0 || confirmed === 0 ? "unchecked" : "passed";
  const except = ignored === "" || confirmed === 0 ? "" : ` Files that match ${plainLine(ignored)} were not compared.`;
  const largest = doubt === undefined ? largestDifference : undefined;
  const within = largest === undefined ? "" : ` ${describeLargest(largest)}`;
  const message = sentences.join(" ") || describeAgreement(findings);
  return {
    outcome: doubt?.outcome ?? (isIncomplete ? "incomplete" : clean),
    liars,
    suspects: doubt?.outcome === "disputed" ? doubt.suspects : [],
    ...(largest !== undefined && { largestDifference: largest }),
    ...(isTrusted && { isTrusted }),
    message: message + within + except,
  };
}
