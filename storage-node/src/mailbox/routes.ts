// The requests of docs/reference/storage.md, "Mailbox".

import { type LeaseMessage, MAILBOX_LIMITS } from "@conun/sdk/internal/pools";
import { listOf, storageError } from "@conun/sdk/internal/storage";
import * as z from "zod/mini";
import { type Call, limitedList, parseBody, readBody } from "../http-call.ts";
import { optionsOf } from "../http-options.ts";
import { jobOf, whole } from "../job-routes.ts";
import { jsonBytes, type Mailboxes } from "./mailboxes.ts";

export const NO_STORE = { "cache-control": "no-store" } as const;

const count = z.int().check(z.nonnegative());
const batch = count.check(z.lt(MAILBOX_LIMITS.batches));
const signature = z.string().check(z.regex(/^0x[0-9a-f]{130}$/));
const bundle = z
  .string()
  .check(z.maxLength(4 * Math.ceil(MAILBOX_LIMITS.bundleBytes / 3)), z.regex(/^[A-Za-z0-9+/=]*$/));
const ranges = listOf(z.tuple([batch, count.check(z.lte(MAILBOX_LIMITS.batches))])).check(
  z.refine((all) => all.every(([first, end], at) => first < end && first >= (all[at - 1]?.[1] ?? 0)), "must ascend"),
);
const messageSchema: z.ZodMiniType<LeaseMessage> = z.object({
  ticket: z.optional(z.object({ nonce: z.string(), signature })),
  postedBlock: count,
  block: count,
  held: limitedList(
    MAILBOX_LIMITS.held,
    z.object({
      batch,
      seconds: z.number().check(z.nonnegative()),
      state: z.enum(["running", "paused", "finished"]),
      savedSeconds: z.optional(z.number().check(z.nonnegative())),
    }),
  ),
  claimers: limitedList(MAILBOX_LIMITS.held, z.string()),
  request: z.optional(
    z.object({ count, free: ranges, block: count, repeats: z.boolean(), preferred: z.optional(batch) }),
  ),
  results: limitedList(MAILBOX_LIMITS.held, z.object({ batch, bundle, signature })),
});

const signedSchema = z.object({
  number: count,
  text: z.string().check(z.refine((text) => jsonBytes(text) <= MAILBOX_LIMITS.textBytes, "too long")),
  signature,
});

export function mailboxesOf(c: Call): Mailboxes {
  const { mailboxes } = optionsOf(c);
  if (mailboxes?.isOffered) return mailboxes;
  const hint = "A mailbox needs a connection to the chain, and the validators of an open network have none.";
  throw storageError("STORAGE_NOT_FOUND", "This service has no mailbox.", undefined, hint);
}

export const jobIn = (c: Call): string => jobOf(c.req.param("rest"));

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

export function listLeases(c: Call): Response {
  const mailboxes = mailboxesOf(c);
  return c.json({ ...mailboxes.leased(jobIn(c)), isPartial: mailboxes.isStarting }, 200, NO_STORE);
}

const cursorIn = (c: Call): number => whole(c.req.query("after") ?? "0", "cursor");

export async function sendResults(c: Call): Promise<Response> {
  const { items, cursor } = await mailboxesOf(c).results.poll(jobIn(c), cursorIn(c), c.env.signal);
  return c.json<object>({ results: items, cursor }, 200, NO_STORE);
}

export async function sendMessages(c: Call): Promise<Response> {
  const { items, cursor } = await mailboxesOf(c).messages.poll(jobIn(c), cursorIn(c), c.env.signal);
  return c.json<object>({ messages: items, cursor }, 200, NO_STORE);
}

export function describeInbox(c: Call): Response {
  return c.json({ hasReader: mailboxesOf(c).messages.hasReader(jobIn(c)) }, 200, NO_STORE);
}

export async function takeMessage(c: Call): Promise<Response> {
  const { messages } = mailboxesOf(c);
  messages.add(jobIn(c), parseBody(await readBody(c, MAILBOX_LIMITS.messageBytes), signedSchema, "message"));
  return c.json({});
}

export async function takeClosing(c: Call): Promise<Response> {
  const mailboxes = mailboxesOf(c);
  mailboxes.announceClosing(jobIn(c), parseBody(await readBody(c), z.object({ signature }), "closing").signature);
  return c.json({});
}
