import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import { join } from "node:path";
import type { Duplex } from "node:stream";
import { appFiles, cloneRelease, listen, placeOf, readApp, type Serving } from "@conun/cli-kit/internal";
import { PROTOCOL_HEADER, PROTOCOL_VERSION } from "@conun/sdk/internal";
import { clientOf } from "@conun/sdk/internal/node";
import { SCHEDULER_PATH } from "@conun/sdk/internal/scheduler";
import { ACCESS_HEADER } from "@conun/sdk/protocol";
import type { Access, Standing } from "../access/access.ts";
import { ComputeQuota } from "../access/compute-quota.ts";
import { Decisions } from "../access/decisions.ts";
import { Gate, isDecision, liftInvitation } from "../access/gate.ts";
import { keepPool } from "../access/pool-keeper.ts";
import { StorageQuota } from "../access/storage-quota.ts";
import type { MemberFolder } from "../folder/folder.ts";
import { accountOf } from "../folder/keys.ts";
import { portsOf } from "../folder/settings.ts";
import type { Status } from "../health/status.ts";
import type { Chain } from "../member/chain.ts";
import { lazyClient, ownRpcOf } from "../member/client.ts";
import { KEEPER_PATH, sealKeeperKey } from "../member/keeper-key.ts";
import type { Roster } from "../member/roster.ts";
import type { Upgrades } from "../member/upgrades.ts";
import type { SchedulerService } from "../scheduler/service.ts";
import { tlsIdentityOf } from "../tls/identity.ts";
import { serveTls, stripPin } from "../tls/listener.ts";
import { CODES } from "./calls.ts";
import { inTurn, limitConnections } from "./connections.ts";
import { descriptionOf } from "./description.ts";
import { DiskBudget } from "./disk-budget.ts";
import { forward } from "./forward.ts";
import { sendGenesis } from "./genesis.ts";
import { GethCalls } from "./geth-calls.ts";
import { Heads } from "./heads.ts";
import { allowPages, refuse, sendJson } from "./http.ts";
import { answerIndex } from "./index-queries.ts";
import { LIMITS } from "./limits.ts";
import { newReceipts } from "./new-receipts.ts";
import { Relay } from "./relay.ts";
import { answerRpc } from "./rpc.ts";
import { Scheduler } from "./scheduler.ts";
import { LimitError, Meter, type Usage } from "./usage.ts";

/** Answers requests of its own, and says whether it did. */
export type AppRoute = (request: IncomingMessage, response: ServerResponse) => boolean;

export interface GatewayOptions {
  readonly folder: MemberFolder;
  readonly roster: Pick<Roster, "seats">;
  readonly upgrades?: Pick<Upgrades, "all"> | undefined;
  readonly chain: {
    readonly current: Pick<Chain, "delayedTime" | "head" | "isCaughtUp" | "rpc" | "rawReceipts"> | undefined;
  };
  /** The local address of a GraphQL server, while one runs. */
  readonly index?: (() => string | undefined) | undefined;
  /** Without it, everybody is admitted. */
  readonly access?: Access | undefined;
  readonly scheduler?: Pick<SchedulerService, "accept" | "answer" | "close"> | undefined;
  /** Signs with the validator's account. The gateway closes it when it stops. */
  readonly signer?: ReturnType<typeof lazyClient> | undefined;
  /** Hears that the network's pool could not be updated; that is tried again. */
  readonly onPoolError?: ((error: unknown) => void) | undefined;
  /** How the member is. */
  readonly status: () => Status;
  readonly appRoute?: AppRoute | undefined;
}

/** Points of a query to the index, of a subscription to new blocks, and of sealing the storage attester key. */
const POINTS = { index: 25, listen: 100, key: 100 } as const;
/** A resting connection outlasts a worker's longest pause; an upload has as long as the storage service gives it. */
const TIMES = { keepAliveTimeout: 65_000, headersTimeout: LIMITS.seconds * 1000, requestTimeout: 600_000 } as const;

/** The one port by which people reach a member: `/rpc`, `/storage`, `/index`, `/status`, `/networks.json`, `/release`, and the web app. */
export async function startGateway(options: GatewayOptions): Promise<Serving> {
  const { folder, roster, chain, index, appRoute, access } = options;
  const { settings } = folder;
  const ports = portsOf(settings);
  const meter = new Meter();
  const disk = new DiskBudget(newReceipts(chain));
  const self = accountOf(folder.keys);
  const speedup = (): number => (access?.isClosed ? LIMITS.closedSpeedup : 1);
  const isValidator = (): boolean => roster.seats.some(({ account }) => account === self);
  const geth = new GethCalls(ownRpcOf(folder), disk, isValidator, speedup);
  const indexScheduler = new Scheduler(LIMITS.indexQueries);
  const { signer = lazyClient(folder), scheduler } = options;
  const relay = new Relay(folder, disk, signer.connect);
  const gate = access && new Gate(access);
  const quota = access && new ComputeQuota(access, signer.connect);
  const storageQuota = access && quota && new StorageQuota(access, quota);
  const decisions = access && new Decisions(access, folder, signer.connect);
  const described = () =>
    descriptionOf(folder, roster.seats, index?.() !== undefined, options.upgrades?.all, {
      isClosed: access?.isClosed === true,
      hasPool: access?.ledger.state.pool !== undefined,
    });
  const validatorApps = (): string[] => roster.seats.map(({ url }) => url);
  const knownApps = (): string[] => [...validatorApps(), ...(settings.coordinators ?? [])];
  const sendFile = appFiles(await readApp(), described, [join(folder.path, "release"), cloneRelease()]);

  const route = async (request: IncomingMessage, response: ServerResponse, usage: Usage): Promise<void> => {
    stripPin(request, settings.pin);
    const invited = liftInvitation(request);
    if (invited !== undefined && request.method === "GET" && invited.route.length <= 1) {
      // Opened as a link. The web app takes the secret from the fragment, which browsers send nowhere.
      const location = `${invited.route === "" ? "../" : "../../"}#invitation=${invited.secret}`;
      return void response.writeHead(302, { location, "cache-control": "no-store" }).end();
    }
    const place = placeOf(request);
    if (place === undefined) return void response.writeHead(400).end();
    const { pathname: path, search } = place;
    const isStorage = path.startsWith("/storage/");
    // The storage service lets strangers' pages only read; known ones store too, and any with an invitation.
    if (!isStorage || access?.isClosed || isKnownPage(request, knownApps())) {
      if (allowPages(request, response, isStorage ? "GET, HEAD, PUT, POST, DELETE" : "GET, POST")) return;
      if (isStorage) delete request.headers.origin;
    }
    if (usage.wait() > 0) throw new LimitError("this address has used its allowance", usage.wait());
    usage.hold(LIMITS.requestOverhead);
    const { spend } = usage;
    spend(path === "/index" ? POINTS.index : 1);
    const caller = gate === undefined ? {} : await gate.admit(request, response, place, usage);
    if (caller === undefined) return;
    const { user } = caller;

    if (request.method === "POST" && (path === "/rpc" || path === "/")) {
      // A closed network has quotas, and its users want speed.
      const load = access?.isClosed ? 0 : disk.load;
      return answerRpc(request, response, { chain: chain.current, geth, relay, usage, quota, caller, load });
    }
    if (decisions !== undefined && isDecision(request, path)) {
      const isFromOtherSite = request.headers.origin !== undefined && !isKnownPage(request, validatorApps());
      return decisions.answer(request, response, { caller, isFromOtherSite, usage });
    }
    if (scheduler !== undefined && path.startsWith(`${SCHEDULER_PATH}/`)) {
      spend(POINTS.index);
      return scheduler.answer(request, response, { place, standing: caller, usage });
    }
    if (path === "/index")
      return answerIndex(request, response, { address: index?.(), scheduler: indexScheduler, usage });
    usage.hold(LIMITS.streamOverhead);
    if (path === "/rpc") refuse(response.setHeader("allow", "POST"), 405, CODES.request, "JSON-RPC is sent by POST");
    else if (isStorage) {
      const admitted = user === undefined ? {} : await storageQuota?.admit(request, response, { place, user, usage });
      // A caching proxy must not hand a closed network's content to others.
      if (admitted && access?.isClosed) response.setHeader("cache-control", "private, no-cache");
      const to = new URL(`http://127.0.0.1:${ports.storage}${path.slice(8)}${search}`);
      const payer = { client: usage.client, transfer: (bytes: number) => usage.transfer(bytes / speedup()) };
      if (admitted) forward(request, response, to, payer, admitted.body);
    } else if (path === "/status") sendJson(response, 200, JSON.stringify(options.status()));
    else if (path === "/genesis.json") await sendGenesis(response, folder, spend);
    else if (path.startsWith(KEEPER_PATH)) {
      spend(POINTS.key);
      const sealed = sealKeeperKey(folder.keys, roster.seats, path.slice(KEEPER_PATH.length));
      sendJson(response, sealed === undefined ? 404 : 200, JSON.stringify(sealed ?? {}));
    } else if (!appRoute?.(request, response)) {
      sendFile(request, response, place, (bytes) => spend(bytes / LIMITS.bytesPerPoint));
    }
  };
  // Nothing that a stranger sends ends the process.
  const serve = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    using usage = meter.open(clientOf(request, settings.proxies));
    // Streams, the gate and the quotas all listen for its end.
    response.setMaxListeners(16);
    const closed = new Promise((resolve) => response.once("close", resolve));
    try {
      await route(request, response, usage);
    } catch (error) {
      if (!(error instanceof LimitError)) response.destroy();
      else refuse(response.setHeader("retry-after", error.retryAfter), 429, CODES.limit, error.message);
    }
    await closed;
  };
  const server = createServer({ ...TIMES, shouldUpgradeCallback: isUpgradable }, (request, response) =>
    inTurn(request, response, () => void serve(request, response).catch(() => response.destroy())),
  );
  const tls = settings.tls ? serveTls(server, await tlsIdentityOf(folder)) : undefined;
  limitConnections(server, settings.proxies);
  const heads = new Heads(ports.rpc);
  const subscribe = async (request: IncomingMessage, socket: Duplex, head: Buffer): Promise<void> => {
    stripPin(request, settings.pin);
    liftInvitation(request);
    socket.on("error", () => undefined); // it is closed then
    const usage = meter.open(clientOf(request, settings.proxies));
    const isScheduled = routeOf(request) === SCHEDULER_PATH;
    const isServed = usage.wait() === 0 && (isScheduled || chain.current !== undefined);
    if (isServed) usage.spend(POINTS.listen);
    const caller: Standing | undefined = isServed
      ? await (gate?.judge(request, socket, "/rpc", usage) ?? {})
      : undefined;
    const refusal = caller?.refusal;
    const end = (status: string): void =>
      void socket.end(`HTTP/1.1 ${status}\r\nconnection: close\r\n\r\n`, () => socket.destroy());
    if (socket.destroyed) return;
    if (refusal) end(`401 Unauthorized\r\n${ACCESS_HEADER}: ${refusal}`);
    else if (!caller || !isScheduled) {
      if (!caller || !heads.take(request, socket, head, usage)) end("503 Service Unavailable");
    } else if (protocolOf(request) !== String(PROTOCOL_VERSION)) {
      end(`426 Upgrade Required\r\n${PROTOCOL_HEADER}: ${PROTOCOL_VERSION}`);
    } else if (!scheduler?.accept(request, socket, head, caller)) end("403 Forbidden");
  };
  server.on("upgrade", (request, socket, head) => void subscribe(request, socket, head).catch(() => socket.destroy()));
  const serving = await listen(server, ports.web, settings.listen);
  const pool = access && keepPool({ access, self, connect: signer.connect, onError: options.onPoolError });
  return {
    ...serving,
    async stop() {
      gate?.stop();
      pool?.stop();
      scheduler?.close();
      await signer.close();
      tls?.stop();
      await Promise.all([serving.stop(), heads.stop()]);
      disk.stop();
    },
  };
}

const routeOf = (request: IncomingMessage): string =>
  placeOf(request)?.pathname.replace(/^(\/tls-[\w-]+)?(\/invite\/[\w-]+)?\/?/, "/") ?? "";

/** A browser cannot set the headers of a WebSocket. */
const protocolOf = (request: IncomingMessage): unknown =>
  request.headers[PROTOCOL_HEADER] ?? placeOf(request)?.searchParams.get(PROTOCOL_HEADER);

/** Others ask for an upgrade too, to HTTP/2, and are answered without one. */
const isUpgradable = (request: IncomingMessage): boolean =>
  request.headers.upgrade?.toLowerCase() === "websocket" && ["/", "/rpc", SCHEDULER_PATH].includes(routeOf(request));

/** Whether a browser asks for one of these web apps, or for this member's by whatever name. */
function isKnownPage({ headers: { origin, host } }: IncomingMessage, apps: readonly string[]): boolean {
  if (origin === undefined) return false;
  const isIts = (url: string): boolean => /^https?:/.test(url) && URL.canParse(url) && new URL(url).origin === origin;
  return origin === `http://${host}` || origin === `https://${host}` || apps.some(isIts);
}
