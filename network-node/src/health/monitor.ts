import { reply, type Serving, serveRoutes } from "@conun/cli-kit/internal";
import { describeError } from "@conun/sdk";
import { portsOf, type Settings } from "../folder/settings.ts";
import type { Health } from "./health.ts";
import { metricsOf } from "./metrics.ts";

/** Serves a member's own machine, and no other: `/metrics`, `/status`, and `/copy` for snapshots. */
export function serveMonitor(
  settings: Settings,
  health: Health,
  copy: (name: string) => Promise<void>,
): Promise<Serving> {
  return serveRoutes({ host: "127.0.0.1", port: portsOf(settings).metrics }, (routes) =>
    routes
      .use(async (c, next) => (c.req.method === "HEAD" ? c.notFound() : next()))
      .get("/metrics", () =>
        metricsOf(health.status(), health.readings()).then(({ body, type }) => reply(200, body, type)),
      )
      .get("/status", () => Response.json(health.status()))
      .post("/copy", (c) => copy(new URL(c.req.url).search.slice(1)).then(() => reply(200, "")))
      .notFound(() => reply(404, "There is /metrics and /status."))
      .onError((error) => reply(500, describeError(error).message)),
  );
}
