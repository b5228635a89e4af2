import { abortable } from "../../abort.ts";
import { trustedPoolIn } from "../../access/trust.ts";
import type { Client } from "../../client/client.ts";
import { getPoolMembers } from "../../pools/read.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { isProvable } from "../../protocol/slots.ts";
import { readNames } from "../../status/names.ts";
import type { TrustedLab } from "../track/trusted-lab.ts";
import type { JobView } from "../types/job-view.ts";
import type { ResultsOptions } from "../types/results-options.ts";

/** For how long it is believed that a pool is trusted, or is not. */
const FRESH_MS = 10_000;

const trust = new WeakMap<Client, { readonly at: number; readonly names: ReturnType<typeof readNames> }>();

/** The pool of the trusted lab whose rules a job follows, if it does. */
async function trustedPoolOf(client: Client, spec: JobSpec): Promise<number | undefined> {
  let known = trust.get(client);
  if (known === undefined || performance.now() > known.at + FRESH_MS) {
    known = { at: performance.now(), names: readNames(client, undefined) };
    trust.set(client, known);
  }
  return trustedPoolIn((await known.names).directory, spec);
}

export const isInTrustedLab = async (client: Client, spec: JobSpec): Promise<boolean> =>
  (await trustedPoolOf(client, spec)) !== undefined;

/** Undefined where the rules among strangers apply, as they do for a reader that names a share to check or a confidence. */
export async function trustedLabOf(job: JobView, options: ResultsOptions): Promise<TrustedLab | undefined> {
  const { check = {}, signal } = options;
  if (check === false || (check.share ?? check.confidence) !== undefined || !isProvable(job.spec)) return undefined;
  const pool = await abortable(trustedPoolOf(job.client, job.spec), signal);
  if (pool === undefined) return undefined;
  // The reader itself waits out an outage.
  const members = await getPoolMembers(job.client, { pool, signal }).catch(() => undefined);
  return members && { members: new Set(members.map((member) => member.toLowerCase())) };
}
