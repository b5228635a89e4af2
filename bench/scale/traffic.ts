// Counts the bytes that workers exchange with the chain, and that anybody exchanges with storage.
import { subscribe } from "node:diagnostics_channel";
import http, { type ClientRequest, type IncomingMessage } from "node:http";
import type { Socket } from "node:net";

/** Workers reach the chain under another name than everybody else, which tells their requests apart. */
export const forWorkers = (url: string): string => url.replace("127.0.0.1", "localhost");

export class Traffic {
  /** Bytes of the workers' requests and answers, by the methods in a request. */
  readonly rpc = new Map<string, number>();
  readonly #storage = new Set<Socket>();

  constructor(storageUrl: string) {
    const { request } = http;
    http.request = ((url: string, ...rest: [object]) => {
      const sent = request(url, ...rest);
      return String(url).startsWith("http://localhost") ? this.#counted(sent) : sent;
    }) as typeof request;
    subscribe("undici:client:connected", (message) => {
      const { socket } = message as { socket: Socket };
      if (`${socket.remotePort}` === new URL(storageUrl).port) this.#storage.add(socket);
    });
  }

  get rpcBytes(): number {
    return this.rpc.values().reduce((sum, bytes) => sum + bytes, 0);
  }

  get storageBytes(): number {
    return this.#storage.values().reduce((sum, { bytesRead, bytesWritten }) => sum + bytesRead + bytesWritten, 0);
  }

  #counted(request: ClientRequest): ClientRequest {
    const end = request.end.bind(request);
    request.end = ((body: string) => {
      const methods = [...new Set(body.match(/(?<="method":")\w+/g))].sort().join("+");
      const add = ({ length }: { length: number }) => this.rpc.set(methods, (this.rpc.get(methods) ?? 0) + length);
      add(body);
      request.once("response", (response: IncomingMessage) => response.on("data", add));
      return end(body);
    }) as typeof end;
    return request;
  }
}
