/** Whose checkpoints a job's are, and who may store them. Loaded on demand. */
import { getDirectory } from "../access/directory.ts";
import { trustedPoolIn } from "../access/trust.ts";
import { getJobSpec } from "../client/actions/market/getJobSpec.ts";
import type { Client } from "../client/client.ts";
import { getPoolWorkers } from "../pools/workers.ts";
import { decodeExtension } from "../protocol/extension.ts";
import type { JobId } from "../protocol/primitives.ts";

interface JobParties {
  /** In lower case. */
  readonly requester: string;
  /** Whose workers may store its checkpoints; 0 if none may. */
  readonly pool: number;
}

export async function partiesOf(
  client: Client,
  signal: AbortSignal,
  jobId: string,
  fromBlock: number,
): Promise<JobParties> {
  const { spec } = await getJobSpec(client, { jobId: jobId as JobId, fromBlock, signal });
  const pool = decodeExtension(spec).pool || trustedPoolIn(await getDirectory(client, { signal }), spec);
  return { requester: spec.requester.toLowerCase(), pool: pool ?? 0 };
}

/** The pool whose workers run the tasks of a lab's scheduler; 0 if there is none. */
export async function scheduledPool(client: Client, signal: AbortSignal): Promise<number> {
  const directory = await getDirectory(client, { signal });
  return (directory?.scheduler && directory.pool?.id) || 0;
}

/** In lower case. */
export async function operatorsOf(client: Client, signal: AbortSignal, pool: number): Promise<Set<string>> {
  const workers = pool === 0 ? [] : await getPoolWorkers(client, { pool, signal });
  return new Set(workers.map(({ operator }) => operator.toLowerCase()));
}
