/** How a retry names the job that it belongs to: `docs/reference/status.md`. */
import type { JobSpec } from "../../protocol/market.ts";
import type { Hex, JobId } from "../../protocol/primitives.ts";
import type { JobState } from "../../protocol/state.ts";
import type { MapOptions } from "../options.ts";
import { saltOf } from "../track/salt.ts";
import { streamSalt } from "../track/stream-link.ts";
import { repostKey } from "./keys.ts";

/** "retry" in ASCII, the block of the job's posting, and the beginning of its id. Eleven random bytes follow. */
const RETRY_SALT = /^0x7265747279([0-9a-f]{12})([0-9a-f]{20})/;

export const idPrefixOf = (jobId: JobId): string => jobId.slice(2, 22);

/** The link is in the salt, because the `retryOf` of a private job is encrypted. */
function retrySalt({ jobId, postedBlock }: Pick<JobState, "jobId" | "postedBlock">, random: Hex): Hex {
  const block = postedBlock.toString(16).padStart(12, "0");
  return `0x7265747279${block}${idPrefixOf(jobId)}${random.slice(-22)}`;
}

export function retriedBySalt(salt: Hex): { readonly block: number; readonly idPrefix: string } | undefined {
  const match = RETRY_SALT.exec(salt);
  return match === null ? undefined : { block: Number(`0x${match[1]}`), idPrefix: match[2] as string };
}

/** Whether a job may run tasks of an earlier one again. A retry names only the first job, and not the retries before it. */
export const continuesJob = ({ requester, salt }: Pick<JobSpec, "requester" | "salt">, earlier: string): boolean =>
  retriedBySalt(salt) !== undefined || salt === saltOf(requester, repostKey({ id: earlier as JobId }));

/** The salt of a job that may be in a stream, or a retry. A salt that a key has decided cannot hold a link. */
export function linkedSalt(salt: Hex, { retryOf, key, stream }: MapOptions): Hex {
  if (key !== undefined) return salt;
  if (stream !== undefined) return streamSalt(stream, salt);
  return retryOf === undefined ? salt : retrySalt(retryOf, salt);
}
