import { ConunError } from "@conun/sdk";
import { Quota } from "@conun/sdk/internal/node";
import { hubRefusals, type Path, ROUTES, toWire } from "@conun/sdk/internal/pay";
import { payError } from "@conun/sdk/pay";
import { type Context, Hono } from "hono";
import { bodyLimit } from "hono/body-limit";
import { callerOf } from "../http/admission.ts";
import { POINTS, QUOTAS } from "../http/limits.ts";
import { isDisconnect, type Problem } from "../problem.ts";
import { isDevice } from "./access.ts";
import { ownerRoutes } from "./owner.ts";
import type { Asker, Handlers, HubParts } from "./parts.ts";
import { takePayment } from "./payments.ts";
import { purseRoutes } from "./purses.ts";
import { noteSync, prunedUpTo } from "./retention.ts";
import { tillRoutes } from "./tills.ts";

const syncTill: Handlers<"/till/sync">["/till/sync"] = async (hub, request, asker) => {
  const { line, after } = request;
  const answer = await tillRoutes["/till/sync"](hub, request, asker);
  const pruned = prunedUpTo(hub.journal, line);
  if (isDevice(asker)) noteSync(hub, line, { heard: after });
  else if (after < pruned) {
    // A wallet counts the payments that it gets, and would get some twice.
    throw payError("PAY_HUB_REFUSED", `It no longer keeps the first ${pruned} payments: ask for those after them.`);
  }
  return answer;
};

const HANDLERS: Handlers<Path> = {
  "/payments": takePayment,
  ...purseRoutes,
  ...tillRoutes,
  "/till/sync": syncTill,
  ...ownerRoutes,
};
/** Routes that never ask the chain for a device. */
const QUICK: readonly Path[] = ["/info", "/payments", "/purse/sync", "/till/sync"];
const MOST_BYTES = 16_384;
const STATUS: Readonly<Record<string, number>> = {
  PAY_CODE_INVALID: 400,
  PAY_REQUEST_INVALID: 400,
  PAY_FUNDS_SHORT: 402,
  PAY_DENIED: 403,
  PAY_UNKNOWN: 404,
  PAY_HUB_BUSY: 503,
};
const PREFLIGHT = { "access-control-allow-headers": "authorization, content-type", "access-control-max-age": "86400" };

function requestOf(path: Path, body: string): never {
  let json: unknown;
  try {
    json = JSON.parse(body);
  } catch {
    throw payError("PAY_REQUEST_INVALID", "The request is not JSON.");
  }
  const { data, error } = ROUTES[path].request.safeParse(json);
  if (error === undefined) return data as never;
  throw payError("PAY_REQUEST_INVALID", `${error.issues[0]?.path.join(".") || "The request"} is missing or malformed.`);
}

type Origins = readonly string[] | undefined;

// By hand: hono's middleware makes a second response for each request, which is a tenth of a payment's time.
function corsOf(origins: Origins, request: Request): Record<string, string> {
  if (origins === undefined) return { "access-control-allow-origin": "*" };
  const origin = request.headers.get("origin") ?? "";
  return { vary: "origin", ...(origins.includes(origin) && { "access-control-allow-origin": origin }) };
}

/** Refuses a request that is over a limit of the server, in a form that devices and claimants of lists both read. */
export const hubRefusal =
  (origins: Origins) =>
  ({ status, message, headers }: Problem, request: Request): Response =>
    Response.json(
      { code: "PAY_HUB_BUSY", message, error: { code: "LIST_RELAY_REFUSED", message } },
      { status, headers: { ...headers, ...corsOf(origins, request) } },
    );

/** A hub's routes. @param origins Of web pages that may ask; all if left out. */
export function hubApp(hub: HubParts, origins: Origins): Hono {
  const slow = new Quota(QUOTAS.chainRequests);
  const cors = (c: Context): Record<string, string> => corsOf(origins, c.req.raw);
  const json = (c: Context, status: number, value: unknown): Response =>
    new Response(toWire(value), { status, headers: { "content-type": "application/json", ...cors(c) } });

  const refuse = (c: Context, error: unknown): Response => {
    const isRefusal = error instanceof ConunError && error.code in hubRefusals;
    if (!isRefusal && !hub.signal.aborted) hub.onEvent({ type: "problem", what: c.req.path, error });
    // What else has failed is the owner's to know: it may name a node's address with its key.
    const { code, message } = isRefusal ? error : payError("PAY_HUB_BUSY", "It cannot do this now.");
    return json(c, STATUS[code] ?? 409, { code, message });
  };

  const serve = async (c: Context, path: Path, body: string): Promise<Response> => {
    const authorization = c.req.header("authorization") ?? "";
    // As `requireWallet` reads it: in any case.
    const isSlow = !QUICK.includes(path) || /^wallet/i.test(authorization);
    const caller = callerOf(c);
    let release: (() => void) | undefined;
    try {
      hub.signal.throwIfAborted();
      if (isSlow) {
        caller.charge(POINTS.verification);
        if (!slow.hasRoom(caller.key)) throw payError("PAY_HUB_BUSY", "Too many ask it at once.");
        release = slow.take(caller.key);
      }
      const asker: Asker = { authorization, path, body, gone: () => c.req.raw.signal };
      const answer = await HANDLERS[path](hub, requestOf(path, body), asker);
      await hub.journal.durable();
      return json(c, 200, answer);
    } catch (error) {
      return refuse(c, error);
    } finally {
      release?.();
    }
  };

  const tooLong = (c: Context): Response =>
    json(c, 413, { code: "PAY_REQUEST_INVALID", message: `A request has ${MOST_BYTES} bytes at most.` });
  const limit = bodyLimit({ maxSize: MOST_BYTES, onError: tooLong });
  const app = new Hono().get("/info", (c) => serve(c, "/info", "{}"));
  app.onError((error, c) =>
    refuse(c, isDisconnect(error) ? payError("PAY_REQUEST_INVALID", "The body broke off.") : error),
  );
  for (const path of Object.keys(ROUTES) as Path[]) {
    app.options(path, (c) => new Response(null, { status: 204, headers: { ...PREFLIGHT, ...cors(c) } }));
    app.post(
      path,
      // The middleware makes a stream of the body even where its length is told.
      (c, next) => (Number(c.req.header("content-length") ?? Infinity) <= MOST_BYTES ? next() : limit(c, next)),
      async (c) => serve(c, path, await c.req.text().catch(() => "")),
    );
  }
  return app;
}
