import { createServer } from "node:http";
import { isAskedAsOwn } from "../phones/address.ts";
import { listen, type Serving } from "../serving.ts";
import { readApp } from "../web/app-files.ts";
import type { PageData } from "./machine-report.ts";
import { answerOwner, OWNER_ROUTES, type OwnerSide } from "./owner-routes.ts";

/** Only this machine reaches it. */
const HOST = "127.0.0.1";

/** Where the web app's files have the page. Nothing else of them is served here. */
const FOLDER = "machine";

/** Lets the page load its own files, ask its own server, and nothing more. */
const POLICY = [
  "default-src 'none'",
  ...["script-src", "style-src", "img-src", "connect-src"].map((kind) => `${kind} 'self'`),
  "base-uri 'none'",
  "form-action 'none'",
  "frame-ancestors 'none'",
].join("; ");

const HEADERS = {
  "content-security-policy": POLICY,
  "cross-origin-resource-policy": "same-origin",
  "referrer-policy": "no-referrer",
  "x-content-type-options": "nosniff",
  "cache-control": "no-store",
};

const NOT_BUILT = "The web app was not built in this checkout: run `npx -y pnpm@12 build:app`, and start this again.\n";

/** The page about this machine, while it is served. */
export type ServedPage = Serving;

/**
 * Serves the web app's page about this machine to this machine. Throws as Node does if the port is taken.
 *
 * @param data What everybody at this machine may read.
 * @param owner What only its owner may read and do.
 */
export async function servePage(port: number, data: () => Promise<PageData>, owner?: OwnerSide): Promise<ServedPage> {
  const files = await readApp();
  const server = createServer(async (request, response) => {
    const answer = (status: number, type: string, body: string | Uint8Array) =>
      void response.writeHead(status, { ...HEADERS, "content-type": type }).end(body);
    if (!isAskedAsOwn(request)) return answer(421, "text/plain", "Open this page as 127.0.0.1 or localhost.\n");
    if (owner !== undefined && Object.hasOwn(OWNER_ROUTES, request.url ?? "")) {
      const [status, body] = await answerOwner(request, owner).catch(() => [500, {}] as const);
      // What is left of a refused body is not read.
      if (status !== 200) response.setHeader("connection", "close");
      return answer(status, "application/json", JSON.stringify(body));
    }
    if (request.method !== "GET") return answer(405, "text/plain", "This page is read-only.\n");
    const file = files?.get(`${FOLDER}${request.url === "/" ? "/index.html" : request.url}`);
    if (file !== undefined) return answer(200, file.type, file.body);
    if (request.url === "/") return answer(503, "text/plain", NOT_BUILT);
    if (request.url !== "/machines.json") return answer(404, "text/plain", "There is nothing here.\n");
    try {
      answer(200, "application/json", JSON.stringify(await data()));
    } catch {
      answer(500, "text/plain", "The worker's state cannot be read.\n");
    }
  });
  return listen(server, port, HOST);
}
