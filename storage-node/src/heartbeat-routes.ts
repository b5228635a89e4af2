import { MAX_ASKED_OPERATORS, signerOfHeartbeat } from "@conun/sdk/internal/pools";
import { storageError } from "@conun/sdk/storage/parts";
import * as z from "zod/mini";
import { BusyError } from "./gate.ts";
import { type Call, parseBody, readBody } from "./http-call.ts";

const MAX_HEARTBEAT_BYTES = 512;
const ADDRESS = /^0x[0-9a-f]{40}$/i;
const SIGNING_HINT = "Get a nonce from GET /v0/heartbeats, and sign it with the operator's key.";

const heartbeat = z.object({ operator: z.string().check(z.regex(ADDRESS)), nonce: z.string(), signature: z.string() });

/** `GET /v0/heartbeats?operators=A,B`: the nonce to sign, and when these operators were last heard. */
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
  const workers = Object.fromEntries(operators.map((operator) => [operator, heartbeats.reportOf(operator)]));
  return c.json({ nonce: heartbeats.nonce(), workers }, 200, { "cache-control": "no-store" });
}

/** `POST /v0/heartbeats`: the operator's signature takes the place of the access token. */
export async function takeHeartbeat(c: Call): Promise<Response> {
  const { heartbeats } = c.env;
  const { operator, nonce, signature } = parseBody(await readBody(c, MAX_HEARTBEAT_BYTES), heartbeat, "heartbeat");
  if (!heartbeats.isFresh(nonce)) {
    throw storageError("STORAGE_DENIED", "The heartbeat's nonce is unknown or has expired.", undefined, SIGNING_HINT);
  }
  if (!heartbeats.admit()) throw new BusyError(503);
  if (signerOfHeartbeat(nonce, signature) !== operator.toLowerCase()) {
    throw storageError("STORAGE_DENIED", `The heartbeat is not signed by ${operator}.`, undefined, SIGNING_HINT);
  }
  heartbeats.record(operator.toLowerCase());
  return c.body(null, 204);
}
