import { sameAddress } from "@conun/sdk";
import { Hono } from "hono";
import { cors } from "hono/cors";
import { callerOf } from "../http/admission.ts";
import { Problem } from "../problem.ts";
import { refundRoute } from "../seller/refund-route.ts";
import { about } from "./about.ts";
import { Bodies } from "./body.ts";
import { Counter, type CounterParts } from "./counter.ts";
import { orderOf } from "./order.ts";
import type { Programs } from "./programs.ts";

export function routesOf(parts: CounterParts, programs: Programs): Hono {
  const { seller, standing, onError } = parts;
  const counter = new Counter(parts);
  const bodies = new Bodies();
  const app = new Hono();
  app.use(cors({ exposeHeaders: ["payment-required", "payment-response", "retry-after"] }));

  app.get("/", (c) =>
    c.body(JSON.stringify(about(seller, programs, standing.tariff), null, 2), 200, {
      "content-type": "application/json",
    }),
  );
  for (const route of ["run", "map"] as const) {
    app.post(`/${route}`, async (c) => {
      const [request, caller] = [c.req.raw, callerOf(c)];
      return counter.sell(request, orderOf(route, await bodies.read(request, caller), programs), caller);
    });
    app.all(`/${route}`, () =>
      new Problem(405, "METHOD_INVALID", "POST a request; GET / explains how.", { allow: "POST" }).answer(),
    );
  }
  app.get("/refund", async ({ req }) => {
    const named = req.query("token");
    const token = seller.tokens.find(({ address }) => named === undefined || sameAddress(address, named));
    if (token === undefined)
      throw new Problem(404, "TOKEN_UNKNOWN", "This token is not taken; GET / lists those that are.");
    return refundRoute(seller, req.raw, token);
  });

  app.notFound(() => new Problem(404, "ROUTE_UNKNOWN", "There is no such route; GET / lists them.").answer());
  app.onError((error) => {
    if (error instanceof Problem) return error.answer();
    onError(error);
    return new Problem(500, "UNEXPECTED", "The gateway has failed; ask again with the same Idempotency-Key.").answer();
  });
  return app;
}
