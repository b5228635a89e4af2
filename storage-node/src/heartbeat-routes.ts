import {
  ANNOUNCEMENT_LIMITS,
  type HeartbeatReport,
  LOAD_HISTORY_SECONDS,
  loadIn,
  MAX_ASKED_OPERATORS,
  MAX_REPORT_BYTES,
  signerOfAnnouncements,
  signerOfHeartbeat,
} from "@conun/sdk/internal/pools";
import { storageError } from "@conun/sdk/internal/storage";
import * as z from "zod/mini";
import { BusyError } from "./gate.ts";
import { type Call, parseBody, readBody } from "./http-call.ts";

/** Quoting can double the size of a report. */
const MAX_HEARTBEAT_BYTES = { plain: 512, withReport: 512 + 2 * MAX_REPORT_BYTES } as const;
const ADDRESS = /^0x[0-9a-f]{40}$/i;
const SIGNING_HINT = "Get a nonce from GET /v0/heartbeats, and sign it with the operator's key.";

const isReport = (text: string): boolean =>
  Buffer.byteLength(text) <= MAX_REPORT_BYTES && !/[\p{Cc}\p{Cs}]/u.test(text);
const REPORT_RULE = `must be at most ${MAX_REPORT_BYTES} bytes, without control characters`;

const heartbeat = z.object({
  operator: z.string().check(z.regex(ADDRESS)),
  nonce: z.string(),
  signature: z.string(),
  report: z.optional(z.string().check(z.refine(isReport, REPORT_RULE))),
  isUpdate: z.optional(z.boolean()),
});

const MAX_ANNOUNCEMENT_BYTES = 1_024 + ANNOUNCEMENT_LIMITS.segments * (256 + 48 * ANNOUNCEMENT_LIMITS.runners);
const atMostSegments = z.maxLength(ANNOUNCEMENT_LIMITS.segments);
const segment = z.string().check(z.regex(/^0x[0-9a-f]{64}\/\d{1,20}$/, "must be JOB/BATCH"));
const runners = z.array(z.string().check(z.regex(ADDRESS))).check(z.maxLength(ANNOUNCEMENT_LIMITS.runners));
const question = z.object({
  segments: z.array(segment).check(atMostSegments),
  signed: z.optional(
    z.object({
      operator: z.string().check(z.regex(ADDRESS)),
      nonce: z.string(),
      signature: z.string(),
      announcements: z.array(z.object({ segment, despite: z.optional(runners) })).check(atMostSegments),
    }),
  ),
});

function requireFresh({ env }: Call, nonce: string): void {
  if (env.heartbeats.isFresh(nonce)) return;
  throw storageError("STORAGE_DENIED", "The heartbeat's nonce is unknown or has expired.", undefined, SIGNING_HINT);
}

function askedOperators(c: Call): string[] {
  const list = c.req.query("operators") ?? "";
  const operators = list === "" ? [] : list.toLowerCase().split(",");
  if (operators.length > MAX_ASKED_OPERATORS || !operators.every((operator) => ADDRESS.test(operator))) {
    throw storageError(
      "STORAGE_BAD_INPUT",
      `operators: give at most ${MAX_ASKED_OPERATORS} addresses, separated by commas.`,
    );
  }
  return operators;
}

/** `GET /v0/heartbeats?operators=A,B[&reports]`: the nonce to sign, and when these operators were last heard. */
export function describeHeartbeats(c: Call): Response {
  const { heartbeats } = c.env;
  const operators = askedOperators(c);
  const withReports = c.req.query("reports") !== undefined;
  const recordOf = (operator: string): HeartbeatReport | undefined => {
    const record = heartbeats.reportOf(operator);
    return record && withReports ? { ...record, report: heartbeats.attachedBy(operator) } : record;
  };
  const workers = Object.fromEntries(operators.map((operator) => [operator, recordOf(operator)]));
  return c.json({ nonce: heartbeats.nonce(), workers }, 200, { "cache-control": "no-store" });
}

/** `GET /v0/heartbeats/loads?operators=A,B[&seconds=N]`: the CPU and memory use of these operators' machines. */
export function describeLoads(c: Call): Response {
  const seconds = Number(c.req.query("seconds") ?? LOAD_HISTORY_SECONDS);
  if (!Number.isInteger(seconds) || seconds < 1 || seconds > LOAD_HISTORY_SECONDS) {
    throw storageError("STORAGE_BAD_INPUT", `seconds: give a whole number from 1 to ${LOAD_HISTORY_SECONDS}.`);
  }
  const histories = askedOperators(c).map((operator) => [operator, c.env.loads.historyOf(operator, seconds)]);
  return c.json({ workers: Object.fromEntries(histories) }, 200, { "cache-control": "no-store" });
}

/** `POST /v0/heartbeats[?report]`: the operator's signature takes the place of the access token. */
export async function takeHeartbeat(c: Call): Promise<Response> {
  const { heartbeats, loads } = c.env;
  const body = await readBody(c, MAX_HEARTBEAT_BYTES[c.req.query("report") === undefined ? "plain" : "withReport"]);
  const { operator, nonce, signature, report, isUpdate } = parseBody(body, heartbeat, "heartbeat");
  requireFresh(c, nonce);
  if (!(isUpdate ? heartbeats.admitUpdate() : heartbeats.admit())) throw new BusyError(503);
  if (signerOfHeartbeat(nonce, signature, report) !== operator.toLowerCase()) {
    throw storageError("STORAGE_DENIED", `The heartbeat is not signed by ${operator}.`, undefined, SIGNING_HINT);
  }
  heartbeats.record(operator.toLowerCase());
  if (report !== undefined) heartbeats.attach(operator.toLowerCase(), report);
  const load = report === undefined ? undefined : loadIn(report);
  if (load !== undefined) loads.record(operator.toLowerCase(), load);
  return c.body(null, 204);
}

/** `POST /v0/heartbeats/segments`: records the signed announcements, if any, and says who runs the named segments. */
export async function exchangeAnnouncements(c: Call): Promise<Response> {
  const { announcements: book, heartbeats } = c.env;
  const { segments, signed } = parseBody(await readBody(c, MAX_ANNOUNCEMENT_BYTES), question, "list of segments");
  if (signed !== undefined) {
    const { operator, nonce, signature, announcements } = signed;
    requireFresh(c, nonce);
    if (!heartbeats.admitUpdate()) throw new BusyError(503);
    if (signerOfAnnouncements(nonce, announcements, signature) !== operator.toLowerCase()) {
      throw storageError("STORAGE_DENIED", `The announcements are not signed by ${operator}.`, undefined, SIGNING_HINT);
    }
    for (const announcement of announcements) book.record(operator.toLowerCase(), announcement);
  }
  const listed = segments.map((one) => [one, book.runnersOf(one)]);
  return c.json({ nonce: heartbeats.nonce(), runners: Object.fromEntries(listed) });
}
