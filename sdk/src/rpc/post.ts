import type { Agent, IncomingMessage } from "node:http";
import { abortable } from "../abort.ts";
import { fetchWithCredentials } from "../credentials.ts";
import { accessHeaders, secretFor } from "../http/invitations.ts";
import { pinOf } from "../http/pin.ts";
import { PROTOCOL_HEADERS } from "../protocol/version.ts";

/** What came back over HTTP. */
export interface Posted {
  readonly status: number;
  readonly text: string;
  /** A header by its name in lower case. */
  header(name: string): string | undefined;
}

/** Addresses of this machine. */
const HERE = /^http:\/\/(127\.0\.0\.1|localhost|\[::1\])[:/]/;

let localAgent: Agent | undefined;

/**
 * Sends JSON. Chains on this machine and validators with a pin are asked many times a second: in Node its own client does that
 * with a third of the work of `fetch`.
 */
export async function postJson(url: string, body: string, signal: AbortSignal): Promise<Posted> {
  const http = globalThis.process?.getBuiltinModule?.("node:http");
  if (http !== undefined && HERE.test(url)) {
    localAgent ??= new http.Agent({ keepAlive: true });
    return postByNode(http, localAgent, url, body, signal);
  }
  const pin = pinOf(url);
  if (http === undefined || pin === undefined || !/^https:[^@]*$/.test(url)) return postByFetch(url, body, signal);
  const { agentFor } = await import("../http/pinned-fetch.ts");
  return postByNode(http, agentFor(pin), url, body, signal);
}

/** A page sends its protocol only to a closed network's validator, because another node's CORS rules could refuse the header. */
const headersFor = (url: string): Record<string, string> => ({
  "content-type": "application/json",
  ...((globalThis.process ?? secretFor(url)) !== undefined && PROTOCOL_HEADERS),
});

async function postByFetch(url: string, body: string, signal: AbortSignal): Promise<Posted> {
  const response = await fetchWithCredentials(url, { method: "POST", headers: headersFor(url), body, signal });
  const text = await abortable(response.text(), signal);
  return { status: response.status, text, header: (name) => response.headers.get(name) ?? undefined };
}

function postByNode(
  http: typeof import("node:http"),
  agent: Agent,
  url: string,
  body: string,
  signal: AbortSignal,
): Promise<Posted> {
  const headers = {
    ...headersFor(url),
    ...accessHeaders(url),
    "content-length": new TextEncoder().encode(body).length,
  };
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
    const options = { method: "POST", agent, headers, signal, connectSignal: signal };
    const request = http.request(url, options, read);
    request.once("error", (error) => reject(signal.aborted ? signal.reason : error)).end(body);
  });
}
