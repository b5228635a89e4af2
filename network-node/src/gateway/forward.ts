import { Agent, type IncomingMessage, type ServerResponse, request as send } from "node:http";
import { pipeline, Transform } from "node:stream";
import { noteStreamed } from "@conun/sdk/internal/node";
import type { Usage } from "./usage.ts";

/** Connections to the parts of this member. One that rests is closed before geth would close it. */
const agent = new Agent({ keepAlive: true, timeout: 60_000 });

type Payer = Pick<Usage, "client" | "transfer">;

/** Charges for the bytes that pass, and pauses while the client is over its allowance. */
function paced({ transfer }: Payer): Transform {
  return new Transform({
    transform(part: Buffer, _, done) {
      noteStreamed(part.length);
      const seconds = transfer(part.length);
      if (seconds > 0) setTimeout(done, seconds * 1000, null, part).unref();
      else done(null, part);
    },
  });
}

/** Pipes what arrives in one turn of the event loop together. Otherwise each TLS record would cost a system call. */
function gathered(from: IncomingMessage, to: Transform): Transform {
  from.on("data", () => {
    if (to.writableCorked > 0) return;
    to.cork();
    setImmediate(() => to.uncork());
  });
  return from.pipe(to);
}

/** Streams a backend's response to the client, no faster than the client reads it. */
export function passOn(answer: IncomingMessage, response: ServerResponse, payer: Payer): void {
  const { "keep-alive": _, ...headers } = answer.headers;
  // Headers that the gateway has set take precedence.
  response.writeHead(answer.statusCode ?? 502, { ...headers, ...response.getHeaders() });
  pipeline(answer, paced(payer), response, () => undefined);
}

/** Streams a request to a part of this member, and its response back. That part learns the client's address. @param body In place of the request's, which was read. */
export function forward(
  request: IncomingMessage,
  response: ServerResponse,
  to: URL,
  payer: Payer,
  body?: Buffer,
): void {
  const { connection: _, host: _host, forwarded: _forwarded, "x-real-ip": _ip, ...given } = request.headers;
  const headers = { ...given, "x-forwarded-for": payer.client };
  if (body !== undefined) {
    delete headers["transfer-encoding"];
    headers["content-length"] = String(body.length);
  }
  const onward = send(to, { method: request.method, headers, agent }, (answer) => passOn(answer, response, payer));
  onward.on("error", () => (response.headersSent ? response.destroy() : response.writeHead(503).end()));
  response.once("close", () => response.writableFinished || onward.destroy());
  if (body === undefined) gathered(request, paced(payer)).pipe(onward);
  else onward.end(body);
}

/** Posts JSON to a part of this member. Resolves when its response begins; throws if it is silent for `seconds`. */
export function post(to: string, body: string | Buffer, seconds: number): Promise<IncomingMessage> {
  const headers = { "content-type": "application/json", "content-length": Buffer.byteLength(body) };
  return new Promise((resolve, reject) => {
    const onward = send(to, { method: "POST", headers, agent }, resolve);
    const late = setTimeout(() => onward.destroy(new Error("too slow")), seconds * 1000);
    for (const event of ["response", "close"]) onward.once(event, () => clearTimeout(late));
    onward.on("error", reject).end(body);
  });
}
