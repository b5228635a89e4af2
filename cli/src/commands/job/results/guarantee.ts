/** How a job's guarantee and the verdicts of its spot checks are shown. */

import { failure, type Guarantee, type JobSpec, type RunSummary } from "@conun/sdk";
import type { Names } from "@conun/sdk/internal/status";
import { decodeExtension } from "@conun/sdk/protocol";
import { getCommandText } from "../job-id.ts";

type Spec = Pick<JobSpec, "extension">;

/** A guarantee in a few words, such as `trust in pool 3; private`. */
export function guaranteeText(
  { kind, isPrivate }: Pick<Guarantee, "kind" | "isPrivate">,
  spec: Spec,
  names: Names,
): string {
  const { pool } = decodeExtension(spec);
  const name = names.pool(pool);
  const among = pool === 0 ? "" : `, in pool ${name}`;
  const words = {
    pool: `trust in pool ${name}`,
    votes: `votes${among}`,
    "fraud-proof": `fraud proofs${among}`,
  };
  return `${words[kind]}; ${isPrivate ? "private" : "public"}`;
}

/** What a plan says of the results of a job that rests on trust in a pool. @param check The option `--check`. */
export const verificationText = ({ verification }: Guarantee, check: number | undefined): string =>
  check === 0
    ? "Trust in the pool alone: spot checks are off (--check 0), and a wrong result is still paid."
    : verification;

/** The verdict of spot checks that disagree without a third opinion. */
export const disputedVerdict = (verdicts: RunSummary["verdicts"]): RunSummary["verdicts"][number] | undefined =>
  verdicts.find(({ outcome }) => outcome === "disputed");

/**
 * The error of a run whose spot checks disagree without a third opinion; undefined for other runs.
 *
 * @param out The folder that holds the unverified results. The hint names it, so that they are replaced.
 */
export function disputedFailure(
  jobId: string,
  { verdicts }: Pick<RunSummary, "verdicts">,
  out?: string,
): Error | undefined {
  const disputed = disputedVerdict(verdicts);
  const details = { jobId, suspects: disputed?.suspects };
  const hint =
    disputed?.suspects.length === 0
      ? `If you trust the pool, run ${getCommandText(jobId, out)} with --check 0.`
      : `Do not rely on these results. Once a third opinion is available, run ${getCommandText(jobId, out)}.`;
  return disputed && failure("RESULTS_UNVERIFIED", disputed.message, { hint, details });
}
