import { createServer, type IncomingMessage } from "node:http";
import { isAskedAsOwn, isOwn } from "../phones/address.ts";
import { listen, type Serving } from "../serving.ts";

export interface Answer {
  readonly status: number;
  readonly type: string;
  readonly body: string;
}

/** Answers questions about the worker by path. Throws as Node does if it cannot listen there. */
export async function serveMonitor(
  { host, port }: { readonly host: string; readonly port: number },
  pages: Readonly<Record<string, () => Promise<Answer>>>,
): Promise<Serving> {
  const answer = async (request: IncomingMessage): Promise<Answer> => {
    const text = (status: number, body: string): Answer => ({ status, type: "text/plain", body: `${body}\n` });
    if (isOwn(host) && !isAskedAsOwn(request)) return text(421, "Ask for this as 127.0.0.1 or localhost.");
    if (request.method !== "GET" && request.method !== "HEAD") return text(405, "This endpoint is read-only.");
    const [path = ""] = (request.url ?? "").split("?");
    const page = Object.hasOwn(pages, path) ? pages[path] : undefined;
    if (page === undefined) return text(404, `Available paths: ${Object.keys(pages).join(", ")}.`);
    return page().catch(() => text(500, "The worker's state cannot be read."));
  };
  const server = createServer(async (request, response) => {
    const { status, type, body } = await answer(request);
    response.writeHead(status, {
      ...{ "content-type": type, "content-length": Buffer.byteLength(body) },
      ...{ "cache-control": "no-store", "x-content-type-options": "nosniff" },
    });
    response.end(request.method === "HEAD" ? undefined : body);
  });
  return listen(server, port, host);
}
