/** The requests to a job's mailbox. None is repeated: whoever gets no answer relies on the chain. */

import * as z from "zod/mini";
import { logServicesOf } from "../logs/http.ts";
import type { JobSpec } from "../protocol/market.ts";
import { type Address, address } from "../protocol/primitives.ts";
import { batchCount } from "../protocol/spec.ts";
import { PROTOCOL_HEADERS } from "../protocol/version.ts";
import { readJson, send } from "../storage/http/requests.ts";
import { within } from "../storage/signals.ts";
import { LONG_POLL_MS, MAILBOX_LIMITS, type ResultPage } from "./protocol.ts";

const TIMEOUT_MS = 5_000;

export interface MailboxJob {
  readonly id: string;
  readonly hint: string;
}

/** A batch that is being repeated has several. */
export interface Lease {
  readonly batch: bigint;
  readonly operator: Address;
  /** Set if the batch is computed, and waits for the chain. */
  readonly isFinished?: true;
}

interface LeaseList {
  readonly leases: readonly Lease[];
  /** The service has just started, and has not heard from all workers yet. */
  readonly isPartial: boolean;
}

interface MailboxRequest {
  readonly path: string;
  readonly body?: object;
  readonly waitMs?: number;
  readonly signal: AbortSignal | undefined;
}

/** The mailbox is at the first of the job's storage services. @throws StorageError */
export function askMailbox<T>(
  job: MailboxJob,
  { path, body, waitMs = 0, signal }: MailboxRequest,
  schema: z.ZodMiniType<T>,
): Promise<T> {
  const [url = ""] = logServicesOf(job);
  const post = body && ({ method: "POST", body: JSON.stringify(body) } as const);
  return within(url, TIMEOUT_MS + waitMs, signal, async (limited) => {
    const request = { ...post, path: `v0/mailbox/${job.id}/${path}`, headers: PROTOCOL_HEADERS, signal: limited };
    return schema.parse(await readJson(await send({ url }, request, Infinity), MAILBOX_LIMITS.messageBytes));
  });
}

const leasesSchema = z.object({
  batches: z.record(z.string(), z.array(z.int().check(z.nonnegative()))),
  finished: z.array(z.int()),
  isPartial: z.boolean(),
});
const pageSchema = z.object({
  results: z.array(z.object({ batch: z.int(), bundle: z.string(), signature: z.string() })),
  cursor: z.int(),
});

export async function fetchLeased(job: MailboxJob & { spec: JobSpec }, signal?: AbortSignal): Promise<LeaseList> {
  const { batches, finished, isPartial } = await askMailbox(job, { path: "leases", signal }, leasesSchema);
  const computed = new Set(finished);
  const leases = Object.entries(batches).flatMap(([holder, held]) => {
    const operator = address(holder);
    return held.map(
      (batch): Lease => ({ batch: BigInt(batch), operator, ...(computed.has(batch) && { isFinished: true }) }),
    );
  });
  return { leases: leases.filter(({ batch }) => batch < batchCount(job.spec)), isPartial };
}

/** @param after The cursor of the previous page, or 0. */
export const fetchStreamed = (job: MailboxJob, after: number, signal: AbortSignal): Promise<ResultPage> =>
  askMailbox(job, { path: `results?after=${after}`, waitMs: LONG_POLL_MS, signal }, pageSchema);

/** Has the workers claim what they have leased, and lease nothing more. */
export async function announceClosing(job: MailboxJob, signature: string, signal?: AbortSignal): Promise<void> {
  await askMailbox(job, { path: "closing", body: { signature }, signal }, z.object({}));
}
