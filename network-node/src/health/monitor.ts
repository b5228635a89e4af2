import { createServer, type IncomingMessage } from "node:http";
import { describeError } from "@conun/sdk";
import { isAskedAsOwn, listen, placeOf, type Serving } from "@conun/worker-node/cli";
import { portsOf, type Settings } from "../folder/settings.ts";
import type { Health } from "./health.ts";
import { metricsOf } from "./metrics.ts";

interface Answer {
  readonly code?: number;
  readonly type?: string;
  readonly body: string;
}

/** Serves a member's own machine, and no other: `/metrics`, `/status`, and `/copy` for snapshots. */
export function serveMonitor(
  settings: Settings,
  health: Health,
  copy: (name: string) => Promise<void>,
): Promise<Serving> {
  const answer = async (request: IncomingMessage): Promise<Answer> => {
    if (!isAskedAsOwn(request)) return { code: 421, body: "Ask for this as 127.0.0.1 or localhost." };
    const place = placeOf(request);
    const asked = `${request.method} ${place?.pathname}`;
    if (asked === "GET /metrics") return metricsOf(health.status(), health.readings());
    if (asked === "GET /status") return { type: "application/json", body: JSON.stringify(health.status()) };
    if (asked === "POST /copy") return copy(place?.search.slice(1) ?? "").then(() => ({ body: "" }));
    return { code: 404, body: "There is /metrics and /status." };
  };
  const server = createServer(async (request, response) => {
    const failed = (error: unknown): Answer => ({ code: 500, body: describeError(error).message });
    const { code = 200, type = "text/plain", body } = await answer(request).catch(failed);
    response.writeHead(code, { "content-type": type }).end(body);
  });
  return listen(server, portsOf(settings).metrics, "127.0.0.1");
}
