import {
  type HeartbeatReport,
  MAX_ASKED_OPERATORS,
  MAX_REPORT_BYTES,
  signerOfHeartbeat,
} from "@conun/sdk/internal/pools";
import { storageError } from "@conun/sdk/storage/parts";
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

/** `GET /v0/heartbeats?operators=A,B[&reports]`: the nonce to sign, and when these operators were last heard. */
export function describeHeartbeats(c: Call): Response {
  const { heartbeats } = c.env;
  const list = c.req.query("operators") ?? "";
  const operators = list === "" ? [] : list.toLowerCase().split(",");
  if (operators.length > MAX_ASKED_OPERATORS || !operators.every((operator) => ADDRESS.test(operator))) {
    throw storageError(
      "STORAGE_BAD_INPUT",
      `operators: give at most ${MAX_ASKED_OPERATORS} addresses, separated by commas.`,
    );
  }
  const withReports = c.req.query("reports") !== undefined;
  const recordOf = (operator: string): HeartbeatReport | undefined => {
    const record = heartbeats.reportOf(operator);
    return record && withReports ? { ...record, report: heartbeats.attachedBy(operator) } : record;
  };
  const workers = Object.fromEntries(operators.map((operator) => [operator, recordOf(operator)]));
  return c.json({ nonce: heartbeats.nonce(), workers, takesReports: true }, 200, { "cache-control": "no-store" });
}

/** `POST /v0/heartbeats[?report]`: the operator's signature takes the place of the access token. */
export async function takeHeartbeat(c: Call): Promise<Response> {
  const { heartbeats } = c.env;
  const body = await readBody(c, MAX_HEARTBEAT_BYTES[c.req.query("report") === undefined ? "plain" : "withReport"]);
  const { operator, nonce, signature, report, isUpdate } = parseBody(body, heartbeat, "heartbeat");
  if (!heartbeats.isFresh(nonce)) {
    throw storageError("STORAGE_DENIED", "The heartbeat's nonce is unknown or has expired.", undefined, SIGNING_HINT);
  }
  if (!(isUpdate ? heartbeats.admitUpdate() : heartbeats.admit())) throw new BusyError(503);
  if (signerOfHeartbeat(nonce, signature, report) !== operator.toLowerCase()) {
    throw storageError("STORAGE_DENIED", `The heartbeat is not signed by ${operator}.`, undefined, SIGNING_HINT);
  }
  heartbeats.record(operator.toLowerCase());
  if (report !== undefined) heartbeats.attach(operator.toLowerCase(), report);
  return c.body(null, 204);
}
