import { timingSafeEqual } from "node:crypto";
import { PROTOCOL_HEADER, protocolMismatch } from "@conun/sdk/internal";
import {
  mismatchError,
  SIGNATURE_HEADER,
  StorageError,
  type StorageErrorCode,
  storageError,
} from "@conun/sdk/internal/storage";
import { type Context, Hono, type MiddlewareHandler } from "hono";
import type { ContentfulStatusCode } from "hono/utils/http-status";
import { freeCheckpoints, listCheckpoints, sendCopyPart, takeCheckpoint, takeCopyPart } from "./checkpoints/routes.ts";
import { sendExclusionList, takeExclusionList } from "./exclusion-routes.ts";
import {
  checkRoom,
  findMissing,
  freeHolds,
  isByClaim,
  listHolds,
  requireClaim,
  takeBlocks,
  takeHold,
} from "./files/routes.ts";
import { BusyError } from "./gate.ts";
import { answerMember, listReleases, sendOwnBlock } from "./group/routes.ts";
import { describeHeartbeats, describeLoads, exchangeAnnouncements, takeHeartbeat } from "./heartbeat-routes.ts";
import { announceHolder, Holders } from "./holders.ts";
import { type Env, wantsOnlyCached } from "./http-call.ts";
import { admit, isLoopback, REQUESTS } from "./http-limits.ts";
import { optionsOf } from "./http-options.ts";
import {
  describeObject,
  pinObject,
  sendContent,
  storeBlock,
  storeObject,
  unpinObject,
  wantsBlock,
} from "./http-routes.ts";
import { describeJob, expectJob, takeOutputs } from "./job-routes.ts";
import { describeOutputs, joinOutputs } from "./join-routes.ts";
import { LogRoutes } from "./log-routes.ts";
import { storeAs } from "./quota-shares.ts";
import { findOutputs, findOwnOutputs, signOutputs } from "./receipt-routes.ts";
import { describeRun, resumeOutput, takeRun } from "./run-routes.ts";
import { StopRequests } from "./stop-requests.ts";

const STATUS_OF_CODE: Readonly<Record<StorageErrorCode, ContentfulStatusCode>> = {
  STORAGE_BAD_INPUT: 400,
  STORAGE_DENIED: 401,
  STORAGE_NOT_FOUND: 404,
  STORAGE_TOO_LARGE: 413,
  STORAGE_CORRUPT: 422,
  STORAGE_WRONG_ROOT: 422,
  STORAGE_UNREACHABLE: 502,
  STORAGE_TIMEOUT: 504,
  STORAGE_FULL: 507,
};
const SQLITE_FULL = 13;
const LOCAL_ORIGIN = /^https?:\/\/(localhost|127\.0\.0\.1|\[::1\])(:\d+)?$/;
const ROUTES_HINT = "See docs/reference/storage.md for the requests of a storage service.";

/** What a storage service answers: `docs/reference/storage.md`. */
export function createApp(): Hono<Env> {
  const [blocks, files, group] = [admit(REQUESTS.blocks), admit(REQUESTS.files), admit(REQUESTS.group)];
  const holds = admit(REQUESTS.holds);
  const holders = new Holders();
  const stops = new StopRequests();
  const logs = new LogRoutes();
  const app = new Hono<Env>()
    .get("/ipfs/:rest{.*}", (c, next) => (wantsBlock(c) ? blocks : files)(c, next), sendContent)
    .get("/healthz", noHead, (c) => c.json({ ok: true }))
    .get("/v0/status", noHead, (c) => c.json<object>(c.env.status()))
    .put("/v0/blocks/:rest{.*}", writer, member, blocks, storeBlock)
    .post("/v0/objects", writer, member, files, storeObject)
    .get("/v0/objects/:rest{.*}", noHead, files, describeObject)
    .put("/v0/pins/:rest{.*}", writer, member, files, pinObject)
    .delete("/v0/pins/:rest{.*}", writer, member, blocks, unpinObject)
    .post("/v0/files/missing", files, findMissing)
    .post("/v0/files/room", blocks, checkRoom)
    .post("/v0/files/free", holds, freeHolds)
    .post("/v0/uploads", writerOrWorker, member, admit(REQUESTS.uploads), takeBlocks)
    .post("/v0/holds", writerOrWorker, member, holds, takeHold)
    .get("/v0/holds", noHead, holds, listHolds)
    .get("/v0/outputs/:rest{.*}", noHead, writer, member, files, describeOutputs)
    .post("/v0/inputs", writer, member, admit(REQUESTS.joins), joinOutputs)
    .post("/v0/checkpoints", writer, member, admit(REQUESTS.checkpoints), resumeOutput)
    .get("/v0/runs/:rest{.*}", noHead, describeRun)
    .put("/v0/runs/:rest{.*}", writer, member, admit(REQUESTS.runs), takeRun)
    .get("/v0/jobs/:rest{.*}", noHead, blocks, describeJob)
    .put("/v0/jobs/:job/outputs/:rest{.*}", member, files, takeOutputs)
    .put("/v0/jobs/:rest{.*}", writer, member, admit(REQUESTS.jobs), expectJob)
    .put("/v0/receipts/:rest{.*}", member, admit(REQUESTS.receipts), signOutputs)
    .post("/v0/peers/:rest{.*}", admit(REQUESTS.peers), (c) => announceHolder(c, holders))
    .get("/v0/heartbeats", noHead, describeHeartbeats)
    .post("/v0/heartbeats", takeHeartbeat)
    .get("/v0/heartbeats/loads", noHead, describeLoads)
    .post("/v0/heartbeats/segments", exchangeAnnouncements)
    .get("/v0/stops/:rest{.*}", noHead, (c) => stops.describe(c))
    .put("/v0/stops/:rest{.*}", (c) => stops.take(c))
    .get("/v0/exclusions/:rest{.*}", noHead, blocks, sendExclusionList)
    .put("/v0/exclusions/:rest{.*}", admit(REQUESTS.exclusions), takeExclusionList)
    .get("/v0/logs/:rest{.*}", noHead, admit(REQUESTS.logReads), (c) => logs.send(c))
    .post("/v0/logs/:rest{.*}", admit(REQUESTS.logUploads), (c) => logs.take(c))
    .put("/v0/tasks/:rest/copies/*", admit(REQUESTS.uploads), takeCopyPart)
    .get("/v0/tasks/:rest/copies/*", noHead, files, sendCopyPart)
    .post("/v0/tasks/:rest/checkpoints/*", holds, takeCheckpoint)
    .get("/v0/tasks/:rest/checkpoints/*", noHead, blocks, listCheckpoints)
    .delete("/v0/tasks/:rest/checkpoints/*", holds, freeCheckpoints)
    .get("/v0/results/:rest{.*}", noHead, blocks, findOutputs)
    .get("/v0/group/blocks/:rest{.*}", noHead, group, sendOwnBlock)
    .get("/v0/group/results/:rest{.*}", noHead, findOwnOutputs)
    .get("/v0/group/releases", noHead, group, listReleases)
    .post("/v0/group/:rest{.*}", sameProtocol, group, answerMember);
  for (const path of new Set(app.routes.map((route) => route.path))) app.all(path, wrongMethod);
  const nothingAt = ({ req }: Context): Error =>
    storageError("STORAGE_NOT_FOUND", `There is nothing at ${req.path}.`, undefined, ROUTES_HINT);
  return new Hono<Env>()
    .use(cors)
    .route("/", app)
    .notFound((c) => failure(nothingAt(c), c))
    .onError(failure);
}

function wrongMethod({ req }: Context): never {
  throw storageError("STORAGE_BAD_INPUT", `${req.path} does not take ${req.method}.`, undefined, ROUTES_HINT);
}

/** Hono would answer HEAD wherever it answers GET. */
const noHead: MiddlewareHandler<Env> = (c, next) => (c.req.method === "HEAD" ? wrongMethod(c) : next());

const cors: MiddlewareHandler<Env> = async (c, next) => {
  const origin = c.req.header("origin");
  if (origin !== undefined) {
    const mayWrite = c.env.token !== undefined || isOwnPage(origin, c);
    c.header("access-control-allow-origin", mayWrite ? origin : "*");
    c.header("vary", "origin");
    c.header("access-control-allow-methods", mayWrite ? "GET, HEAD, PUT, POST, DELETE" : "GET, HEAD");
    c.header(
      "access-control-allow-headers",
      `authorization, content-type, range, ${SIGNATURE_HEADER}, ${PROTOCOL_HEADER}`,
    );
    c.header("access-control-expose-headers", "content-length, content-range");
  }
  return c.req.method === "OPTIONS" ? c.body(null, 204) : next();
};

/** Pages of this machine, and of a group's members, may write without a token; others may only read. */
function isOwnPage(origin: string, c: Context<Env>): boolean {
  return LOCAL_ORIGIN.test(origin) || optionsOf(c).group?.servesOrigin(origin) === true;
}

/** For the routes between members. No duty of a staked worker may need one of them. */
const sameProtocol: MiddlewareHandler<Env> = (c, next) => {
  const mismatch = protocolMismatch(c.req.header(PROTOCOL_HEADER), {
    own: "the storage service",
    peer: "this machine",
  });
  if (mismatch !== undefined) throw mismatchError(mismatch);
  return next();
};

/** Only for those who may store. */
const writer: MiddlewareHandler<Env> = (c, next) => {
  const { token, client } = c.env;
  if (token !== undefined) {
    const [given, wanted] = [Buffer.from(c.req.header("authorization") ?? ""), Buffer.from(`Bearer ${token}`)];
    if (given.length === wanted.length && timingSafeEqual(given, wanted)) return next();
    throw storageError("STORAGE_DENIED", "This service stores and pins only for callers with its token.");
  }
  const origin = c.req.header("origin");
  if (origin === undefined || isOwnPage(origin, c)) return isLoopback(client) ? next() : storeAs(client, next);
  const hint = "Start the service with a token and pass it.";
  throw storageError("STORAGE_DENIED", `Pages of ${origin} may not store here.`, undefined, hint);
};

const writerOrWorker: MiddlewareHandler<Env> = (c, next) =>
  isByClaim(c) ? requireClaim(c).then(next) : writer(c, next);

/** A service that its group has left behind takes nothing. */
const member: MiddlewareHandler<Env> = (c, next) => {
  optionsOf(c).group?.requireMember();
  return next();
};

function failure(thrown: Error, c: Context<Env>): Response {
  const isFull = "errcode" in thrown && thrown.errcode === SQLITE_FULL;
  const error = isFull ? storageError("STORAGE_FULL", "The disk is full.", thrown) : thrown;
  const { incoming, logger, signal } = c.env;
  const isKnown = error instanceof StorageError;
  if (!isKnown && !signal.aborted) logger.warn("request failed", { method: incoming.method, url: incoming.url, error });
  const { code, message, hint } = isKnown
    ? error
    : storageError("STORAGE_UNREACHABLE", "The service failed.", undefined, "See the log of the storage service.");
  const body = { error: { code, message, hint } };
  c.header("content-length", `${Buffer.byteLength(JSON.stringify(body))}`); // also for HEAD
  // The rest of a refused upload is not read: the connection ends with the answer.
  if (!incoming.complete) c.header("connection", "close");
  if (error instanceof BusyError) return c.json(body, error.status, { "retry-after": "1" });
  // "only-if-cached" of the path gateway specification, by which clients also tell whether a server is a gateway.
  const isUncached = code === "STORAGE_NOT_FOUND" && wantsOnlyCached(c) && c.req.path.startsWith("/ipfs/");
  return c.json(body, isUncached ? 412 : STATUS_OF_CODE[code]);
}
