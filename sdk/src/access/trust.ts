/** Which jobs follow the rules of a trusted lab. Workers, requesters and storage services must agree on this. */

import { decodeExtension } from "../protocol/extension.ts";
import type { JobSpec } from "../protocol/market.ts";
import { isProvable } from "../protocol/slots.ts";
import { mayHaveSegments } from "../requester/track/outputs.ts";
import type { Directory } from "./directory.ts";

/** The lab's pool, if the job follows its rules. A job with fraud proofs need not name it. */
export function trustedPoolIn(directory: Directory | undefined, spec: JobSpec): number | undefined {
  const own = directory?.trusted === true ? directory.pool?.id : undefined;
  if (own === undefined || spec.replicas !== 1) return undefined;
  const { pool } = decodeExtension(spec);
  const isCovered = isProvable(spec) ? (pool === 0 || pool === own) && !mayHaveSegments(spec) : pool === own;
  return isCovered ? own : undefined;
}
