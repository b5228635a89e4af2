import type { IncomingMessage, ServerResponse } from "node:http";
import { refused } from "./calls.ts";
import { LIMITS } from "./limits.ts";
import type { Usage } from "./usage.ts";

/** Bytes of a refused body that are read, so that its sender gets the refusal and not a reset connection. */
const DRAINED_BYTES = 2 * LIMITS.requestBytes;

export function sendJson(response: ServerResponse, status: number, body: string | Buffer): void {
  const headers = { "content-type": "application/json", "content-length": Buffer.byteLength(body) };
  response.writeHead(status, headers).end(body);
}

/** Ends a request with an error that is about all of it. */
export function refuse(response: ServerResponse, status: number, code: number, message: string): void {
  refuseWith(response, status, refused(null, code, message));
}

/** The same in the form of the storage service's errors. */
export function refuseStorage(
  response: ServerResponse,
  status: number,
  error: { readonly code: string; readonly message: string; readonly hint?: string | undefined },
): void {
  refuseWith(response, status, { error });
}

export function refuseWith(response: ServerResponse, status: number, body: object): void {
  let drained = 0;
  response.req.on("data", (part: Buffer) => {
    drained += part.length;
    if (drained > DRAINED_BYTES) response.req.destroy();
  });
  sendJson(response, status, JSON.stringify(body));
}

/**
 * A whole body, charged to a client; undefined as soon as it is larger.
 *
 * @throws LimitError, or an Error if it breaks off or takes too long.
 */
export function readBody(message: IncomingMessage, mostBytes: number, usage?: Usage): Promise<Buffer | undefined> {
  return new Promise((resolve, reject) => {
    const parts: Buffer[] = [];
    let size = 0;
    const late = setTimeout(() => message.destroy(new Error("too slow")), LIMITS.seconds * 1000);
    const collect = (part: Buffer): void => {
      size += part.length;
      usage?.spend(part.length / LIMITS.bytesPerPoint);
      try {
        // Each part has an overhead, which a sender of single bytes must not get for free.
        usage?.hold(Math.max(part.length, 512));
        if (size <= mostBytes) return void parts.push(part);
        resolve(undefined);
      } catch (error) {
        reject(error);
      }
      parts.length = 0;
      message.off("data", collect);
    };
    message.on("data", collect).once("error", reject);
    message.once("end", () => resolve(Buffer.concat(parts.splice(0))));
    message.once("close", () => clearTimeout(late));
  });
}

/** Lets pages of any origin read the answer. @returns Whether that was all that a browser asked. */
export function allowPages(request: IncomingMessage, response: ServerResponse, methods: string): boolean {
  if (request.headers.origin === undefined) return false;
  response.setHeader("access-control-allow-origin", "*");
  response.setHeader("access-control-expose-headers", "*");
  if (request.method !== "OPTIONS") return false;
  const allowed = { "access-control-allow-methods": methods, "access-control-allow-headers": "*, authorization" };
  response.writeHead(204, { ...allowed, "access-control-max-age": "86400" }).end();
  return true;
}
