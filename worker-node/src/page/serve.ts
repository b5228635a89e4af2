import { readApp, reply, type Serving, serveRoutes } from "@conun/cli-kit/internal";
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
  return serveRoutes({ host: HOST, port, headers: HEADERS }, (routes) =>
    routes
      .use(async (c, next) => {
        const { incoming, outgoing } = c.env;
        if (owner !== undefined && Object.hasOwn(OWNER_ROUTES, incoming.url ?? "")) {
          const [status, body] = await answerOwner(incoming, owner).catch(() => [500, {}] as const);
          // What is left of a refused body is not read.
          if (status !== 200) outgoing.setHeader("connection", "close");
          return Response.json(body, { status });
        }
        if (c.req.method !== "GET") return reply(405, "This page is read-only.\n");
        const file = files?.get(`${FOLDER}${incoming.url === "/" ? "/index.html" : incoming.url}`);
        if (file !== undefined) return reply(200, file.body, file.type);
        return incoming.url === c.req.path ? next() : c.notFound();
      })
      .get("/", () => reply(503, NOT_BUILT))
      .get("/machines.json", async () => Response.json(await data()))
      .notFound(() => reply(404, "There is nothing here.\n"))
      .onError(() => reply(500, "The worker's state cannot be read.\n")),
  );
}
