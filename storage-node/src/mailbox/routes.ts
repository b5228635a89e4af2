// The requests of docs/reference/storage.md, "Mailbox".
import { type LeaseMessage, LONG_POLL_MS, MAILBOX_LIMITS } from "@conun/sdk/internal/pools";
import { listOf, storageError } from "@conun/sdk/storage/parts";
import * as z from "zod/mini";
import { type Call, parseBody, readBody } from "../http-call.ts";
import { jobOf, whole } from "../job-routes.ts";
import type { Mailboxes } from "./mailboxes.ts";

const NO_STORE = { "cache-control": "no-store" } as const;

const count = z.int().check(z.nonnegative());
const batch = count.check(z.lt(MAILBOX_LIMITS.batches));
const signature = z.string().check(z.regex(/^0x[0-9a-f]{130}$/));
const bundle = z
  .string()
  .check(z.maxLength(4 * Math.ceil(MAILBOX_LIMITS.bundleBytes / 3)), z.regex(/^[A-Za-z0-9+/=]*$/));
const limitedList = <T>(item: z.ZodMiniType<T>): z.ZodMiniType<T[]> =>
  listOf(item).check(z.refine(({ length }) => length <= MAILBOX_LIMITS.held, "too many items"));
const ranges = listOf(z.tuple([batch, count.check(z.lte(MAILBOX_LIMITS.batches))])).check(
  z.refine((all) => all.every(([first, end], at) => first < end && first >= (all[at - 1]?.[1] ?? 0)), "must ascend"),
);
const messageSchema: z.ZodMiniType<LeaseMessage> = z.object({
  ticket: z.optional(z.object({ nonce: z.string(), signature })),
  postedBlock: count,
  block: count,
  held: limitedList(
    z.object({ batch, seconds: z.number().check(z.nonnegative()), state: z.enum(["running", "paused", "finished"]) }),
  ),
  claimers: limitedList(z.string()),
  request: z.optional(
    z.object({ count, free: ranges, block: count, repeats: z.boolean(), preferred: z.optional(batch) }),
  ),
  results: limitedList(z.object({ batch, bundle, signature })),
});

function mailboxesOf({ env: { mailboxes } }: Call): Mailboxes {
  if (mailboxes?.isOffered) return mailboxes;
  const hint = "A mailbox needs a connection to the chain, and the validators of an open network have none.";
  throw storageError("STORAGE_NOT_FOUND", "This service has no mailbox.", undefined, hint);
}

const jobIn = (c: Call): string => jobOf(c.req.param("rest"));

export async function exchangeLeases(c: Call): Promise<Response> {
  const { heartbeats, signal } = c.env;
  const mailboxes = mailboxesOf(c);
  const jobId = jobIn(c);
  const message = parseBody(await readBody(c, MAILBOX_LIMITS.messageBytes), messageSchema, "lease report");
  const { ticket } = message;
  const isFresh = ticket !== undefined && heartbeats.isFresh(ticket.nonce);
  const answer = isFresh ? await mailboxes.exchange(jobId, ticket, message, signal) : undefined;
  return c.json<object>({ nonce: heartbeats.nonce(), answer });
}

export const listLeases = (c: Call): Response => c.json({ batches: mailboxesOf(c).leased(jobIn(c)) }, 200, NO_STORE);

export async function sendResults(c: Call): Promise<Response> {
  const { results } = mailboxesOf(c);
  const jobId = jobIn(c);
  const after = whole(c.req.query("after") ?? "0", "cursor");
  if (results.page(jobId, after).results.length === 0) {
    const late = new AbortController();
    const timer = setTimeout(() => late.abort(), LONG_POLL_MS);
    await results.arrival(jobId, AbortSignal.any([late.signal, c.env.signal]));
    clearTimeout(timer);
  }
  return c.json<object>(results.page(jobId, after), 200, NO_STORE);
}

export async function takeClosing(c: Call): Promise<Response> {
  const mailboxes = mailboxesOf(c);
  mailboxes.announceClosing(jobIn(c), parseBody(await readBody(c), z.object({ signature }), "closing").signature);
  return c.json({});
}
