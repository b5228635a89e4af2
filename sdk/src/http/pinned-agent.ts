// The one place where a pin is verified. Node's modules are looked up at run time, because browser bundles include this file.
import type { Agent, RequestOptions } from "node:https";
import type { Duplex } from "node:stream";
import type { TLSSocket } from "node:tls";
import { PIN_MISMATCH } from "./pin-mismatch.ts";

/** Opens a connection to `HOST:PORT` through a proxy; undefined if it needs none. */
type Tunnel = (authority: string, signal: AbortSignal) => Promise<Duplex | undefined>;

/** Node does not pass a request's own signal to its agent. */
export interface PinnedRequestOptions extends RequestOptions {
  readonly connectSignal?: AbortSignal | null | undefined;
}

const CONNECT_MS = 30_000;
/** Validators close an idle connection after 65 seconds. */
const IDLE_MS = 30_000;

// Global, because a process may load several entries of this package that do not share modules.
const TUNNEL = Symbol.for("conun.tunnel");
const holder = globalThis as { [TUNNEL]?: Tunnel };

/** Sends this thread's pinned connections through a proxy. */
export function useTunnel(tunnel: Tunnel): void {
  holder[TUNNEL] = tunnel;
}

/** The pin of a public key, given as SubjectPublicKeyInfo in DER. */
export const pinOfKey = (key: Uint8Array): string =>
  process.getBuiltinModule("node:crypto").createHash("sha256").update(key).digest("base64url");

/** An agent whose requests get a connection only after the server has proved that it holds the pinned key. */
export function pinnedAgent(pin: string, tunnel?: Tunnel): Agent {
  const { Agent } = process.getBuiltinModule("node:https");
  return Object.assign(new Agent({ keepAlive: true, timeout: IDLE_MS }), {
    createConnection(options: PinnedRequestOptions, done: (error: Error | null, socket?: Duplex) => void): undefined {
      connect(options, pin, tunnel).then((socket) => done(null, socket), done);
    },
  });
}

async function connect(options: PinnedRequestOptions, pin: string, tunnel = holder[TUNNEL]): Promise<TLSSocket> {
  const host = options.host ?? "";
  const authority = `${host.includes(":") ? `[${host}]` : host}:${options.port}`;
  const late = AbortSignal.timeout(CONNECT_MS);
  const signal = options.connectSignal ? AbortSignal.any([late, options.connectSignal]) : late;
  const socket = process.getBuiltinModule("node:tls").connect({
    host,
    port: Number(options.port),
    servername: options.servername,
    socket: await tunnel?.(authority, signal),
    minVersion: "TLSv1.3",
    // The pin replaces the checks of issuer, name and dates. The handshake still proves possession of the key.
    rejectUnauthorized: false,
  });
  // The request listens only from its next tick on.
  socket.on("error", () => undefined);
  try {
    await process.getBuiltinModule("node:events").once(socket, "secureConnect", { signal });
    const key = socket.getPeerX509Certificate()?.publicKey.export({ type: "spki", format: "der" });
    if (key === undefined || pinOfKey(key) !== pin) throw mismatch(authority);
    return socket.setNoDelay();
  } catch (error) {
    socket.destroy();
    throw late.aborted ? new Error(`no TLS connection to ${authority} in ${CONNECT_MS / 1000} s`) : error;
  }
}

function mismatch(authority: string): Error {
  const message =
    `the certificate of ${authority} does not match the pin in its URL, so nothing was sent. ` +
    "Another server has that address, or the connection is intercepted; ask the network's administrator";
  return Object.assign(new Error(message), { code: PIN_MISMATCH });
}
