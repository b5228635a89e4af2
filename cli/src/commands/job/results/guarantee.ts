/** How a job's guarantee and the verdicts of its spot checks are shown. */
import type { Guarantee, JobSpec, RunSummary, Verdict } from "@conun/sdk";
import { decodeExtension } from "@conun/sdk/protocol";
import { cliError } from "../../../errors.ts";
import { COMMAND } from "../../../name.ts";

type Spec = Pick<JobSpec, "extension">;

/** A guarantee in a few words, such as `trust in pool 3; private`. */
export function guaranteeText({ kind, isPrivate }: Pick<Guarantee, "kind" | "isPrivate">, spec: Spec): string {
  const { pool } = decodeExtension(spec);
  const among = pool === 0 ? "" : `, in pool ${pool}`;
  const words = { pool: `trust in pool ${pool}`, votes: `votes${among}`, "fraud-proof": `fraud proofs${among}` };
  return `${words[kind]}; ${isPrivate ? "private" : "public"}`;
}

/** A verdict, with the commands that remove the members that it names. */
export function verdictText({ outcome, liars, message }: Verdict, spec: Spec): string {
  const { pool } = decodeExtension(spec);
  const removals = liars.map((owner) => `\nThe pool's manager can remove it: ${COMMAND} pool remove ${pool} ${owner}`);
  return `${outcome === "passed" ? "" : "warning: "}${message}${removals.join("")}`;
}

/** The error of a run whose spot checks disagree without a third opinion; undefined for other runs. */
export function disputedFailure(jobId: string, { verdicts }: Pick<RunSummary, "verdicts">): Error | undefined {
  const disputed = verdicts.find(({ outcome }) => outcome === "disputed");
  const details = { jobId, suspects: disputed?.suspects };
  return disputed && cliError("RESULTS_UNVERIFIED", disputed.message, { details });
}
