import type { Agent, IncomingMessage } from "node:http";
import { abortable } from "../abort.ts";
import { accessHeaders } from "../access/invitations.ts";
import { fetchWithCredentials } from "../credentials.ts";

/** What came back over HTTP. */
export interface Posted {
  readonly status: number;
  readonly text: string;
  /** A header by its name in lower case. */
  header(name: string): string | undefined;
}

/** Addresses of this machine. */
const HERE = /^http:\/\/(127\.0\.0\.1|localhost|\[::1\])[:/]/;

/**
 * Sends JSON. Chains on this machine are asked many times a second: in Node its own client does that with a third of the work
 * of `fetch`.
 */
export function postJson(url: string, body: string, signal: AbortSignal): Promise<Posted> {
  const http = HERE.test(url) ? globalThis.process?.getBuiltinModule?.("node:http") : undefined;
  return http === undefined ? postByFetch(url, body, signal) : postByNode(http, url, body, signal);
}

const HEADERS = { "content-type": "application/json" };

async function postByFetch(url: string, body: string, signal: AbortSignal): Promise<Posted> {
  const response = await fetchWithCredentials(url, { method: "POST", headers: HEADERS, body, signal });
  const text = await abortable(response.text(), signal);
  return { status: response.status, text, header: (name) => response.headers.get(name) ?? undefined };
}

let agent: Agent | undefined;

function postByNode(http: typeof import("node:http"), url: string, body: string, signal: AbortSignal): Promise<Posted> {
  agent ??= new http.Agent({ keepAlive: true });
  const headers = { ...HEADERS, ...accessHeaders(url), "content-length": new TextEncoder().encode(body).length };
  return new Promise((resolve, reject) => {
    const read = (response: IncomingMessage): void => {
      const { statusCode: status = 0, headers } = response;
      let text = "";
      response.setEncoding("utf8").on("data", (part: string) => {
        text += part;
      });
      response.once("error", reject);
      response.once("end", () => resolve({ status, text, header: (name) => headers[name]?.toString() }));
    };
    const request = http.request(url, { method: "POST", agent, headers, signal }, read);
    request.once("error", (error) => reject(signal.aborted ? signal.reason : error)).end(body);
  });
}
