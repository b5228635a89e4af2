import { createServer } from "node:http";
import { listen as listenOn } from "@conun/cli-kit/internal";
import { failure } from "@conun/sdk";
import { getRequestListener, type HttpBindings } from "@hono/node-server";
import type { Hono } from "hono";
import { payNodeError } from "../errors.ts";
import { Problem } from "../problem.ts";
import { TrustedProxies } from "./address.ts";
import { Admission } from "./admission.ts";
import { SERVER_LIMITS, type ServerLimits } from "./limits.ts";

export interface ListenOptions {
  /** The loopback interface if left out. */
  readonly host?: string | undefined;
  /** Any free one if left out. */
  readonly port?: number | undefined;
  /** Addresses or subnets of the reverse proxies whose `X-Forwarded-For` names the client; loopback if left out. */
  readonly trustedProxies?: readonly string[] | undefined;
}

interface Serving {
  /** The response to a request that is not admitted. */
  readonly refuse?: (problem: Problem, request: Request) => Response;
  readonly limits?: ServerLimits;
}

export interface Listening {
  readonly url: string;
  /** Takes no more connections, and ends those that are open. */
  close(): Promise<void>;
}

/** Connections that may wait to be accepted: a thousand callers come at once. */
const BACKLOG = 4096;

/** @throws ConunError `ARGUMENT_INVALID` unless it is an http(s) URL. */
export function checkUrl(name: string, text: string | undefined): void {
  if (text === undefined || (/^https?:\/\/[^\s;]+$/.test(text) && URL.canParse(text))) return;
  throw failure("ARGUMENT_INVALID", `${name}: it is not an http(s) address.`);
}

function refusal(problem: Problem): Response {
  const answer = problem.answer();
  answer.headers.set("access-control-allow-origin", "*");
  answer.headers.set("access-control-expose-headers", "retry-after");
  return answer;
}

/** Serves routes over HTTP, within limits for each client. @throws ConunError `PAY_PORT_UNUSABLE`, `ARGUMENT_INVALID`. */
export async function listen(
  app: Pick<Hono, "fetch">,
  { host = "127.0.0.1", port = 0, trustedProxies }: ListenOptions = {},
  { refuse = refusal, limits = SERVER_LIMITS }: Serving = {},
): Promise<Listening> {
  const admission = new Admission(new TrustedProxies(trustedProxies), limits);
  const { seconds } = limits;
  const serve = (request: Request, bindings: unknown): Response | Promise<Response> => {
    const { incoming, outgoing } = bindings as HttpBindings;
    // Before the response begins, the silence is the server's own.
    outgoing.setTimeout(seconds.stalled * 1000, () => void (outgoing.headersSent && outgoing.destroy()));
    const caller = admission.admit(incoming, outgoing);
    return caller instanceof Problem ? refuse(caller, request) : app.fetch(request, { incoming, outgoing, caller });
  };
  const server = createServer(
    {
      maxHeaderSize: limits.headerBytes,
      headersTimeout: seconds.headers * 1000,
      requestTimeout: seconds.request * 1000,
      connectionsCheckingInterval: seconds.headers * 100,
    },
    // Others in this process use Node's own Request and Response.
    getRequestListener(serve, { overrideGlobalObjects: false }),
  );
  server.on("connection", (socket) => admission.connect(socket));
  const { url, stop } = await listenOn(server, port, host, BACKLOG).catch((cause: unknown) => {
    throw payNodeError("PAY_PORT_UNUSABLE", `Port ${port} of ${host} cannot be used.`, { cause });
  });
  return { url: url.slice(0, -1), close: stop };
}
