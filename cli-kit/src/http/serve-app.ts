import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import { gzipSync } from "node:zlib";
import { type AppFile, readApp } from "./app-files.ts";
import { cloneRelease, RELEASE_PATH, releasedIn, sendReleased } from "./release-files.ts";
import { listen, type Serving } from "./serving.ts";

/** Content of `networks.json`: what the app looks at. */
type Networks = () => unknown;

export interface ServeAppOptions {
  readonly networks: Networks;
  /** Folder of a release, whose files "Earn" offers; that of the clone if left out. */
  readonly release?: string | undefined;
  readonly port: number;
  /** Interface to listen on; this machine's own if left out. */
  readonly host?: string;
  /** Answers requests of its own, and says whether it did. */
  readonly route?: (request: IncomingMessage, response: ServerResponse, place: URL) => boolean;
}

/** Files whose name holds a digest of their content. */
const FOREVER = /^assets\/.*-[\w-]{8}\./;

const ZIPS = /^text\/|json|svg|wasm/;
/** Files as phones on a slow connection get them, each made when it is first asked for. */
const zipped = new WeakMap<AppFile, Uint8Array>();

function zip(file: AppFile): Uint8Array {
  const body = zipped.get(file) ?? gzipSync(file.body);
  zipped.set(file, body);
  return body;
}

function send(request: IncomingMessage, response: ServerResponse, path: string, file: AppFile): void {
  const { type } = file;
  const isZipped = ZIPS.test(type) && /\bgzip\b/.test(String(request.headers["accept-encoding"]));
  const body = isZipped ? zip(file) : file.body;
  response.writeHead(200, {
    "content-type": type,
    ...(isZipped ? { "content-encoding": "gzip" } : {}),
    vary: "accept-encoding",
    "content-length": body.length,
    "cache-control": FOREVER.test(path) ? "max-age=31536000, immutable" : "no-cache",
    "x-content-type-options": "nosniff",
  });
  response.end(body);
}

/** What is asked for; undefined for what is no path. Strangers may send anything, and nothing of it ends the process. */
export function placeOf({ url = "" }: IncomingMessage): URL | undefined {
  const address = `http://app${url}`;
  return url.startsWith("/") && URL.canParse(address) ? new URL(address) : undefined;
}

/**
 * Answers with a file of the web app, with its `networks.json`, or with a file of a release.
 *
 * @param release Folders that may hold one, now or later: the first that does is offered.
 */
export function appFiles(
  files: ReadonlyMap<string, AppFile> | undefined,
  networks: Networks,
  release: readonly (string | undefined)[],
) {
  const offered = (): string | undefined => release.find((folder) => releasedIn(folder).length > 0);
  const described = (): unknown => {
    const content = networks() as { readonly networks?: unknown } | undefined;
    if (!Array.isArray(content?.networks) || offered() === undefined) return content;
    return { ...content, networks: content.networks.map((network) => ({ downloads: RELEASE_PATH, ...network })) };
  };
  return (request: IncomingMessage, response: ServerResponse, place: URL, onBytes?: (bytes: number) => void): void => {
    const path = place.pathname.slice(1) || "index.html";
    const folder = path.startsWith(RELEASE_PATH) ? offered() : undefined;
    if (folder !== undefined) {
      return void sendReleased(request, response, { folder, name: path.slice(RELEASE_PATH.length) }, onBytes);
    }
    const file =
      path === "networks.json"
        ? { type: "application/json", body: new TextEncoder().encode(JSON.stringify(described())) }
        : files?.get(path);
    if ((request.method ?? "GET") !== "GET" || file === undefined) return void response.writeHead(404).end();
    send(request, response, path, file);
  };
}

/** Serves the web app; undefined where it was not built. Throws as Node does if the port is taken. */
export async function serveApp(options: ServeAppOptions): Promise<Serving | undefined> {
  const { networks, port, host = "127.0.0.1", route, release = cloneRelease() } = options;
  const files = await readApp();
  if (files === undefined) return undefined;
  const sendFile = appFiles(files, networks, [release]);
  const server = createServer((request, response) => {
    const place = placeOf(request);
    if (place === undefined) response.writeHead(400).end();
    else if (!route?.(request, response, place)) sendFile(request, response, place);
  });
  return listen(server, port, host);
}
