/** How commands reach the orders of a shop that runs: it alone has its books, and sends with its account. */
import { randomBytes } from "node:crypto";
import { readFile, rm } from "node:fs/promises";
import { toJson } from "@conun/cli-kit/internal";
import { ConunError, describeError } from "@conun/sdk";
import { writePrivate } from "@conun/sdk/internal/node";
import { Hono } from "hono";
import { bearerAuth } from "hono/bearer-auth";
import { payNodeError } from "../errors.ts";
import { listen } from "../http/listen.ts";
import type { Orders } from "./orders.ts";

const ACTS = ["list", "capture", "void", "refund", "refunded"] as const;
type Act = (typeof ACTS)[number];

/** A running shop, as another process reaches it. */
export interface Office {
  readonly token: { readonly symbol: string; readonly decimals: number };
  readonly orders: Orders;
}

/** Serves orders on a port of the loopback interface, to whoever can read the file at `path`. */
export async function openOffice({ orders, token }: Office, path: string): Promise<AsyncDisposable> {
  const secret = randomBytes(32).toString("hex");
  const app = new Hono().use(bearerAuth({ token: secret }));
  for (const act of ACTS) {
    app.post(`/${act}`, async (c) => {
      try {
        return c.body(toJson({ result: await Reflect.apply(orders[act], orders, await c.req.json()) }));
      } catch (error) {
        const { code, message, hint, exitCode } = describeError(error);
        return c.json({ error: { code, message, hint, exitCode } });
      }
    });
  }
  await using parts = new AsyncDisposableStack();
  const { url } = parts.adopt(await listen(app), (one) => one.close());
  const { symbol, decimals } = token;
  await writePrivate(path, JSON.stringify({ url, secret, token: { symbol, decimals } }), true);
  parts.defer(() => rm(path, { force: true }));
  return parts.move();
}

const revive = (key: string, value: unknown) => (key === "amount" || key === "refund" ? BigInt(`${value}`) : value);

/** The shop that was started with `office: path`. @throws PayNodeError `SHOP_NOT_RUNNING`. */
export async function reachShop(path: string, signal?: AbortSignal): Promise<Office> {
  const away = (cause: unknown): never => {
    signal?.throwIfAborted();
    throw payNodeError("SHOP_NOT_RUNNING", "No shop with this file answers on this machine.", { cause });
  };
  const { url, secret, token } = await readFile(path, "utf8").then(JSON.parse).catch(away);
  const ask =
    (act: Act) =>
    async (...given: unknown[]) => {
      const body = JSON.stringify(given.filter((one) => one !== undefined));
      const headers = { authorization: `Bearer ${secret}` };
      const { result, error } = await fetch(`${url}/${act}`, { method: "POST", headers, body, signal: signal ?? null })
        .then(async (answer) => JSON.parse(await answer.text(), revive))
        .catch(away);
      if (error !== undefined) throw new ConunError(error);
      return result;
    };
  return { token, orders: Object.fromEntries(ACTS.map((act) => [act, ask(act)])) as unknown as Orders };
}
