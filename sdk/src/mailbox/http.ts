/** The requests to a job's mailbox. None is repeated: whoever gets no answer relies on the chain. */
import type { Signer } from "ethers";
import * as z from "zod/mini";
import { logServicesOf } from "../logs/http.ts";
import { type Address, address } from "../protocol/primitives.ts";
import { readJson, send } from "../storage/http/requests.ts";
import { within } from "../storage/signals.ts";
import { closingMessage, LONG_POLL_MS, MAILBOX_LIMITS, type ResultPage } from "./protocol.ts";

const TIMEOUT_MS = 5_000;

export interface MailboxJob {
  readonly id: string;
  readonly hint: string;
}

/** A batch that is being repeated has several. */
export interface Lease {
  readonly batch: bigint;
  readonly operator: Address;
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
    const request = { ...post, path: `v0/mailbox/${job.id}/${path}`, signal: limited };
    return schema.parse(await readJson(await send({ url }, request, Infinity), MAILBOX_LIMITS.messageBytes));
  });
}

const leasesSchema = z.object({ batches: z.record(z.string(), z.array(z.int().check(z.nonnegative()))) });
const pageSchema = z.object({
  results: z.array(z.object({ batch: z.int(), bundle: z.string(), signature: z.string() })),
  cursor: z.int(),
});

export async function fetchLeased(job: MailboxJob, signal?: AbortSignal): Promise<Lease[]> {
  const { batches } = await askMailbox(job, { path: "leases", signal }, leasesSchema);
  return Object.entries(batches).flatMap(([holder, held]) => {
    const operator = address(holder);
    return held.map((batch) => ({ batch: BigInt(batch), operator }));
  });
}

/** @param after The cursor of the previous page, or 0. */
export const fetchStreamed = (job: MailboxJob, after: number, signal: AbortSignal): Promise<ResultPage> =>
  askMailbox(job, { path: `results?after=${after}`, waitMs: LONG_POLL_MS, signal }, pageSchema);

/** Has the workers claim what they have leased, and lease nothing more. */
export async function announceClosing(job: MailboxJob, requester: Signer, signal?: AbortSignal): Promise<void> {
  const body = { signature: await requester.signMessage(closingMessage(job.id)) };
  await askMailbox(job, { path: "closing", body, signal }, z.object({}));
}
