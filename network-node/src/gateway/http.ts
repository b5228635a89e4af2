import type { IncomingMessage, ServerResponse } from "node:http";
import { LIMITS } from "./limits.ts";

export function sendJson(response: ServerResponse, status: number, body: string | Buffer): void {
  const headers = { "content-type": "application/json", "content-length": Buffer.byteLength(body) };
  response.writeHead(status, headers).end(body);
}

/** A whole body; undefined as soon as it is larger. Throws if it breaks off, or takes too long. */
export function readBody(message: IncomingMessage, mostBytes: number): Promise<Buffer | undefined> {
  return new Promise((resolve, reject) => {
    const parts: Buffer[] = [];
    let size = 0;
    const late = setTimeout(() => message.destroy(new Error("too slow")), LIMITS.seconds * 1000);
    message.on("data", (part: Buffer) => {
      size += part.length;
      if (size <= mostBytes) parts.push(part);
      else resolve(undefined);
    });
    message.once("end", () => resolve(Buffer.concat(parts))).once("error", reject);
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
