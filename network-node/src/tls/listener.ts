import type { IncomingMessage, Server } from "node:http";
import type { Socket } from "node:net";
import { createServer } from "node:tls";
import { pinPath } from "@conun/sdk/internal";
import { isThisMachine } from "@conun/sdk/internal/node";
import { LIMITS } from "../gateway/limits.ts";
import type { TlsIdentity } from "./identity.ts";

/** The first byte of a TLS connection. */
const HANDSHAKE = 0x16;
const REFUSAL =
  "HTTP/1.1 426 Upgrade Required\r\nupgrade: TLS/1.3\r\nconnection: close\r\ncontent-type: text/plain\r\n\r\n" +
  "This validator serves other machines only over HTTPS. Use the URL in your invitation.\n";

/**
 * Makes a new HTTP server speak TLS. Plain HTTP on the same port remains for this machine: the validator's own processes,
 * and a reverse proxy. Listeners for `connection` that are added later see each TCP connection once, before its handshake.
 */
export function serveTls(server: Server, { certificate, privateKey }: TlsIdentity): { stop(): void } {
  const httpListeners = server.listeners("connection");
  /** Connections that the HTTP server does not have yet, by their two ends. */
  const pending = new Map<string, Socket>();
  const serveHttp = (socket: Socket): void => {
    pending.delete(endsOf(socket));
    for (const listener of httpListeners) listener.call(server, socket);
    socket.resume();
  };
  const key = privateKey.export({ type: "pkcs8", format: "pem" });
  const tls = createServer({ key, cert: certificate.toString(), ALPNProtocols: ["http/1.1"] });
  tls.on("secureConnection", serveHttp);
  tls.on("tlsClientError", (_, socket) => socket.destroy());

  server.removeAllListeners("connection").on("connection", (socket) => {
    // Reset before it was accepted.
    if (socket.remotePort === undefined) return void socket.destroy();
    const ends = endsOf(socket);
    const dropIfPending = (): void => {
      if (pending.get(ends) !== socket) return;
      pending.delete(ends);
      socket.destroy();
    };
    pending.set(ends, socket);
    const deadline = setTimeout(dropIfPending, LIMITS.seconds * 1000).unref();
    socket.on("error", dropIfPending).once("end", dropIfPending).once("close", dropIfPending);
    socket.once("close", () => clearTimeout(deadline));
    socket.once("data", (first: Buffer) => {
      const isTls = first[0] === HANDSHAKE;
      if (!isTls && !isThisMachine(socket)) return void socket.end(REFUSAL);
      socket.pause().unshift(first);
      if (!isTls) return serveHttp(socket);
      // Otherwise an abandoned handshake would stay until the deadline.
      socket.allowHalfOpen = false;
      tls.emit("connection", socket);
    });
  });
  return {
    stop(): void {
      for (const socket of pending.values()) socket.destroy();
    },
  };
}

/** The same for a TCP socket and the TLS socket that wraps it. */
const endsOf = ({ remoteAddress, remotePort, localAddress }: Socket): string =>
  `${remoteAddress} ${remotePort} ${localAddress}`;

/** Removes the validator's pin from the start of a request's path. */
export function stripPin(request: IncomingMessage, pin: string | undefined): void {
  if (pin === undefined || !request.url?.startsWith(pinPath(pin))) return;
  request.url = request.url.slice(pinPath(pin).length).replace(/^(?=\?|$)/, "/");
}
