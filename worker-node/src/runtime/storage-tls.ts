// Workers of a closed network use TLS with a pre-shared key, which only its storage services pass on.
import { once } from "node:events";
import type { IncomingMessage } from "node:http";
import { Agent, get, type ServerOptions } from "node:https";
import { Readable } from "node:stream";

/** This suite has forward secrecy. TLS 1.3 would accept a certificate in place of the key. */
const SUITE = { ciphers: "ECDHE-PSK-CHACHA20-POLY1305", maxVersion: "TLSv1.2" } as const;

/** It closes an idle connection before the peer does. */
const agent = new Agent({ keepAlive: true, timeout: 3_000, maxFreeSockets: 4, maxCachedSessions: 0 });

export const serverOptionsFor = (key: string): ServerOptions => ({
  ...SUITE,
  pskCallback: () => Buffer.from(key, "hex"),
});

/** Sends a GET request to a server that proves to have the key. */
export async function fetchWithKey(url: string, key: string, signal: AbortSignal): Promise<Response> {
  const options = {
    ...SUITE,
    protocol: "https:",
    agent,
    signal,
    pskCallback: () => ({ identity: "conun", psk: Buffer.from(key, "hex") }),
    checkServerIdentity: () => undefined,
  };
  // An error after the headers also ends the body.
  const request = get(url, options).on("error", () => undefined);
  const [answer] = (await once(request, "response")) as [IncomingMessage];
  return new Response(Readable.toWeb(answer) as ReadableStream, { status: answer.statusCode === 200 ? 200 : 404 });
}
