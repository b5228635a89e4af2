import { abortable } from "../../abort.ts";
import { getPoolMembers } from "../../pools/read.ts";
import { isProvable } from "../../protocol/slots.ts";
import { readNames } from "../../status/names.ts";
import { trustedPoolOf } from "../track/leases.ts";
import { receiveResults } from "../track/receive.ts";
import type { TrustedLab } from "../track/trusted-lab.ts";
import type { JobView } from "../types/job-view.ts";
import type { ResultsOptions } from "../types/results-options.ts";

/** Undefined where the rules among strangers apply, as they do for a reader that names a share to check or a confidence. */
export async function trustedLabOf(job: JobView, options: ResultsOptions): Promise<TrustedLab | undefined> {
  const { check = {}, final = true, outputs = true, signal } = options;
  if (check === false || (check.share ?? check.confidence) !== undefined || !isProvable(job.spec)) return undefined;
  const pool = await abortable(trustedPoolOf(job.client, job.spec), signal);
  if (pool === undefined) return undefined;
  const [members, names] = await Promise.all([
    // The reader itself waits out an outage.
    getPoolMembers(job.client, { pool, signal }).catch(() => undefined),
    readNames(job.client, signal),
  ]);
  if (members === undefined) return undefined;
  return {
    members: new Set(members.map((member) => member.toLowerCase())),
    nameOf: (member) => names.member(member),
    receive: final || !outputs ? undefined : (until) => receiveResults(job, pool, until),
  };
}
