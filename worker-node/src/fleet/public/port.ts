import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import type { Duplex } from "node:stream";
import { type AppFile, appFiles, isOwn, listen, placeOf, type Serving } from "@conun/cli-kit/internal";
import { type Address, describeError } from "@conun/sdk";
import { clientOf, isProxy, Quota, RateLimit } from "@conun/sdk/internal/node";
import { getAddress } from "ethers";
import type { Logger } from "pino";
import { WebSocketServer } from "ws";
import { workerError } from "../../errors.ts";
import { Admission, type AdmissionParts } from "./admission.ts";
import { PORT_LIMITS, type PortLimits } from "./limits.ts";
import { Peer } from "./peer.ts";
import { PATHS, SOCKET_OPTIONS, type Terms, WIRE_LIMITS } from "./protocol.ts";

export interface PortOptions extends AdmissionParts {
  readonly config: { readonly host: string; readonly port: number; readonly proxies?: readonly string[] | undefined };
  readonly terms: () => Terms;
  /** Undefined where the web app was not built. */
  readonly app?: ReadonlyMap<string, AppFile> | undefined;
  /** The web app's `networks.json`. */
  readonly networks: unknown;
  /** The folder of a release, whose files the web app offers. */
  readonly release?: string | undefined;
  readonly log: Logger;
  readonly limits?: PortLimits;
}

const STATEMENT = new RegExp(`^${PATHS.statement}(0x[0-9a-f]{40})$`);

/** Where anybody reaches a public coordinator, through a reverse proxy: nodes, its terms, and the web app. */
export class PublicPort {
  readonly #options: PortOptions;
  readonly #limits: PortLimits;
  readonly #admission: Admission;
  readonly #rate: RateLimit;
  readonly #files: Quota;
  readonly #sockets = new WebSocketServer({ noServer: true, ...SOCKET_OPTIONS });
  /** What has happened since the last line in the log. */
  readonly #events = new Map<string, number>();
  #hasWarnedOfProxy = false;
  #timers: readonly NodeJS.Timeout[] = [];
  #serving: Promise<Serving> | undefined;

  constructor(options: PortOptions) {
    this.#options = options;
    this.#limits = options.limits ?? PORT_LIMITS;
    this.#admission = new Admission(options, this.#limits);
    this.#rate = new RateLimit(this.#limits.rate);
    this.#files = new Quota(this.#limits.files);
  }

  /** @throws WorkerError `FLEET_UNREACHABLE`. */
  async start(): Promise<void> {
    const { host, port } = this.#options.config;
    this.#timers = [
      // What arrived while this process was busy is read first.
      setInterval(() => setImmediate(() => this.#guard(() => this.#admission.beat())), WIRE_LIMITS.beatMs),
      setInterval(() => this.#summarise(), this.#limits.logMs),
    ];
    this.#serving = listen(this.#createServer(), port, host);
    await this.#serving.catch(async (cause: Error) => {
      await this.stop();
      throw workerError("FLEET_UNREACHABLE", `Cannot listen on ${host}, port ${port}: ${cause.message}.`, {
        cause,
        hint: "Set public.host to an address of this machine, or public.port to a free port.",
      });
    });
  }

  async stop(): Promise<void> {
    for (const timer of this.#timers) clearInterval(timer);
    const serving = await this.#serving?.catch(() => undefined);
    this.#admission.stop();
    for (const socket of this.#sockets.clients) socket.terminate();
    await serving?.stop();
  }

  #createServer(): Server {
    const { connections, helloMs } = this.#limits;
    const sendFile = appFiles(this.#options.app, () => this.#options.networks, [this.#options.release]);
    const server = createServer({
      headersTimeout: helloMs,
      requestTimeout: helloMs,
      connectionsCheckingInterval: Math.ceil(helloMs / 2),
    });
    server.maxConnections = connections;
    server.maxRequestsPerSocket = 1;
    server.timeout = WIRE_LIMITS.silenceMs;
    server.on("connection", (socket) => {
      // Anybody else would be speaking plain HTTP over a network.
      if (!isOwn(socket.remoteAddress ?? "") && !isProxy(socket, this.#options.config.proxies)) socket.destroy();
    });
    server.on("request", (request, response) => this.#guard(() => this.#answer(request, response, sendFile)));
    server.on("upgrade", (request, socket, head) => this.#upgrade(request, socket, head));
    return server;
  }

  #answer(request: IncomingMessage, response: ServerResponse, sendFile: ReturnType<typeof appFiles>): void {
    const { config, statement, terms } = this.#options;
    const client = clientOf(request, config.proxies);
    if (!this.#spend(client, "request")) return void response.writeHead(429).end();
    const place = this.#placeOf(request);
    const isRead = request.method === "GET" || request.method === "HEAD";
    if (place === undefined || !isRead) return void response.writeHead(400).end();
    const node = STATEMENT.exec(place.pathname.toLowerCase())?.[1];
    if (node !== undefined) return void sendJson(response, statement(getAddress(node) as Address));
    if (place.pathname === PATHS.terms) return void sendJson(response, terms());
    // Only files can be read slowly, and must not keep nodes from the answers above.
    if (!this.#files.hasRoom(client)) return void response.writeHead(429).end();
    const { socket } = request;
    const release = this.#files.take(client);
    socket.once("close", () => {
      release();
      this.#rate.charge(client, (this.#limits.points.responseMiB * socket.bytesWritten) / 2 ** 20);
    });
    sendFile(request, response, place);
  }

  #upgrade(request: IncomingMessage, connection: Duplex, head: Buffer): void {
    connection.on("error", () => undefined); // it is closed then
    const refuse = (status: string): void =>
      void connection.end(`HTTP/1.1 ${status}\r\nconnection: close\r\n\r\n`, () => connection.destroy());
    const client = clientOf(request, this.#options.config.proxies);
    if (!this.#spend(client, "connection")) return void refuse("429 Too Many Requests");
    if (this.#placeOf(request)?.pathname !== PATHS.socket) return void refuse("404 Not Found");
    this.#checkProxy(request);
    this.#sockets.handleUpgrade(request, connection, head, (socket) => {
      const peer = new Peer(socket, connection, client, this.#limits);
      this.#count("connected");
      peer.once("end", (cause) => {
        this.#count(cause ?? "left");
        if (cause === "invalid") this.#spend(client, "violation");
      });
      this.#admission.challenge(peer, this.#options.terms());
    });
  }

  #checkProxy({ headers }: IncomingMessage): void {
    const { log, terms } = this.#options;
    if (this.#hasWarnedOfProxy || "x-forwarded-for" in headers || !terms().url.startsWith("https:")) return;
    this.#hasWarnedOfProxy = true;
    log.warn("the reverse proxy sends no X-Forwarded-For, so all public nodes share the limits of one client");
  }

  /** A proxy may or may not remove the path of the coordinator's URL, such as the pin of its certificate. */
  #placeOf(request: IncomingMessage): URL | undefined {
    const place = placeOf(request);
    const base = new URL(`${this.#options.terms().url}/`).pathname;
    if (place?.pathname.startsWith(base)) place.pathname = place.pathname.slice(base.length - 1);
    return place;
  }

  /** @returns False if the client has no points left. */
  #spend(client: string, on: keyof PortLimits["points"]): boolean {
    const isAllowed = this.#rate.wait(client) === 0;
    if (isAllowed) this.#rate.charge(client, this.#limits.points[on]);
    else this.#count("limited");
    return isAllowed;
  }

  /** An account that cannot be read must not end a process that has stake to defend. */
  #guard(act: () => void): void {
    try {
      act();
    } catch (error) {
      if (!this.#events.has("failed"))
        this.#options.log.error({ error: describeError(error) }, "the public port failed");
      this.#count("failed");
    }
  }

  #count(event: string): void {
    this.#events.set(event, (this.#events.get(event) ?? 0) + 1);
  }

  #summarise(): void {
    if (this.#events.size === 0) return;
    const facts = { nodes: this.#admission.size, ...Object.fromEntries(this.#events) };
    this.#events.clear();
    this.#options.log.info(facts, "connections of public nodes");
  }
}

function sendJson(response: ServerResponse, value: unknown): void {
  const headers = {
    "content-type": "application/json",
    "access-control-allow-origin": "*",
    "cache-control": "no-store",
  };
  response.writeHead(200, headers).end(JSON.stringify(value));
}
