import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import { join } from "node:path";
import { appFiles, cloneRelease, listen, placeOf, readApp, type Serving } from "@conun/worker-node/cli";
import type { MemberFolder } from "../folder/folder.ts";
import { portsOf } from "../folder/settings.ts";
import type { Status } from "../health/status.ts";
import { KEEPER_PATH, sealKeeperKey } from "../member/keeper-key.ts";
import type { Roster } from "../member/roster.ts";
import { CODES } from "./calls.ts";
import { descriptionOf } from "./description.ts";
import { forward } from "./forward.ts";
import { sendGenesis } from "./genesis.ts";
import { Heads } from "./heads.ts";
import { allowPages, sendJson } from "./http.ts";
import { Allowances, clientOf, LIMITS } from "./limits.ts";
import { Relay } from "./relay.ts";
import { answerRpc, type RpcParts, refuse } from "./rpc.ts";

/** Answers requests of its own, and says whether it did. */
export type AppRoute = (request: IncomingMessage, response: ServerResponse) => boolean;

export interface GatewayOptions {
  readonly folder: MemberFolder;
  readonly roster: Pick<Roster, "seats">;
  readonly chain: { readonly current: RpcParts["chain"] };
  /** The local address of a GraphQL server, while one runs. */
  readonly index?: (() => string | undefined) | undefined;
  /** How the member is. */
  readonly status: () => Status;
  readonly appRoute?: AppRoute | undefined;
}

/** Points of a question to the index. */
const INDEX_POINTS = 25;
/** Points of a subscription to new blocks. */
const LISTEN_POINTS = 100;
/** A resting connection outlasts a worker's longest pause; an upload has as long as the storage service gives it. */
const TIMES = { keepAliveTimeout: 65_000, headersTimeout: LIMITS.seconds * 1000, requestTimeout: 600_000 } as const;

/** The one port by which people reach a member: `/rpc`, `/storage`, `/index`, `/status`, `/networks.json`, `/release`, and the web app. */
export async function startGateway(options: GatewayOptions): Promise<Serving> {
  const { folder, roster, chain, index, appRoute } = options;
  const { settings } = folder;
  const ports = portsOf(settings);
  const allowances = new Allowances();
  const relay = new Relay(folder);
  const described = () => descriptionOf(folder, roster.seats, index?.() !== undefined);
  const sendFile = appFiles(await readApp(), described, [join(folder.path, "release"), cloneRelease()]);

  const route = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const place = placeOf(request);
    if (place === undefined) return void response.writeHead(400).end();
    const { pathname: path, search } = place;
    const isStorage = path.startsWith("/storage/");
    // The storage service lets strangers' pages only read; those of members store too.
    if (!isStorage || isMembersPage(request, roster)) {
      if (allowPages(request, response, isStorage ? "GET, HEAD, PUT, POST, DELETE" : "GET, POST")) return;
      if (isStorage) delete request.headers.origin;
    }
    const client = clientOf(request, settings.url !== undefined);
    const wait = allowances.wait(client);
    if (wait > 0) return refuse(response.setHeader("retry-after", wait), 429, CODES.limit, "too many requests");
    const spend = (points: number): void => allowances.spend(client, points);

    if (request.method === "POST" && (path === "/rpc" || path === "/")) {
      return answerRpc(request, response, { chain: chain.current, port: ports.rpc, relay, spend });
    }
    spend(path === "/index" ? INDEX_POINTS : 1);
    if (path === "/rpc") refuse(response.setHeader("allow", "POST"), 405, CODES.request, "JSON-RPC is sent by POST");
    else if (isStorage)
      forward(request, response, new URL(`http://127.0.0.1:${ports.storage}${path.slice(8)}${search}`));
    else if (path === "/status") sendJson(response, 200, JSON.stringify(options.status()));
    else if (path === "/index") askIndex(request, response, index?.());
    else if (path === "/genesis.json") await sendGenesis(response, folder, spend);
    else if (path.startsWith(KEEPER_PATH)) {
      const sealed = sealKeeperKey(folder.keys, roster.seats, path.slice(KEEPER_PATH.length));
      sendJson(response, sealed === undefined ? 404 : 200, JSON.stringify(sealed ?? {}));
    } else if (!appRoute?.(request, response)) {
      sendFile(request, response, place, (bytes) => spend(bytes / LIMITS.bytesPerPoint));
    }
  };
  // Nothing that a stranger sends ends the process.
  const server = createServer(
    { ...TIMES, shouldUpgradeCallback: isForHeads },
    (request, response) => void route(request, response).catch(() => response.destroy()),
  );
  server.maxConnections = LIMITS.connections;
  const heads = new Heads(ports.rpc);
  server.on("upgrade", (request, socket, head) => {
    socket.on("error", () => undefined); // it is closed then
    const client = clientOf(request, settings.url !== undefined);
    const isServed = allowances.wait(client) === 0 && chain.current !== undefined;
    if (isServed) allowances.spend(client, LISTEN_POINTS);
    if (isServed && heads.take(request, socket, head)) return;
    socket.end("HTTP/1.1 503 Service Unavailable\r\nconnection: close\r\n\r\n", () => socket.destroy());
  });
  const serving = await listen(server, ports.web, settings.listen);
  return {
    ...serving,
    stop: () => relay.stop().then(async () => void (await Promise.all([serving.stop(), heads.stop()]))),
  };
}

/** Others ask for an upgrade too, to HTTP/2, and are answered without one. */
function isForHeads(request: IncomingMessage): boolean {
  const path = placeOf(request)?.pathname;
  return request.headers.upgrade?.toLowerCase() === "websocket" && (path === "/rpc" || path === "/");
}

/** Whether a browser asks for the web app of a member, or for this one's by whatever name. */
function isMembersPage({ headers: { origin, host } }: IncomingMessage, { seats }: Pick<Roster, "seats">): boolean {
  if (origin === undefined) return false;
  const isIts = (url: string): boolean => /^https?:/.test(url) && URL.canParse(url) && new URL(url).origin === origin;
  return origin === `http://${host}` || origin === `https://${host}` || seats.some(({ url }) => isIts(url));
}

function askIndex(request: IncomingMessage, response: ServerResponse, address: string | undefined): void {
  const length = request.headers["content-length"];
  if (address === undefined) response.writeHead(503).end();
  else if (request.method !== "POST") response.writeHead(405, { allow: "POST" }).end();
  else if (length === undefined) response.writeHead(411).end();
  else if (Number(length) > LIMITS.requestBytes) response.writeHead(413).end();
  else forward(request, response, new URL(address));
}
