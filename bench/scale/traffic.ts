// Counts the bytes that workers exchange with the chain, and that anybody exchanges with storage.
import { subscribe } from "node:diagnostics_channel";
import type { ClientRequest, IncomingMessage } from "node:http";
import type { Socket } from "node:net";
import { interceptRpc } from "./requests.ts";

/** Workers reach the chain under another name than everybody else, which tells their requests apart. */
export const forWorkers = (url: string): string => url.replace("127.0.0.1", "localhost");

export class Traffic {
  /** Bytes of the workers' requests and answers, by the methods in a request. */
  readonly rpc = new Map<string, number>();
  readonly #storage = new Set<Socket>();

  constructor(storageUrl: string) {
    interceptRpc((body, url, request) => {
      if (url.startsWith("http://localhost")) this.#count(body, request);
      return body;
    });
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

  #count(body: string, request: ClientRequest): void {
    const methods = [...new Set(body.match(/(?<="method":")\w+/g))].sort().join("+");
    let answer = "";
    const add = (): void => {
      // Workers ask validators for headers. Anvil has no such method, so its blocks are counted as headers.
      const counted = methods.startsWith("eth_getBlockBy") ? answer.replace(/"transactions":\[[^\]]*\]/, "") : answer;
      this.rpc.set(methods, (this.rpc.get(methods) ?? 0) + body.length + counted.length);
    };
    request.once("response", (response: IncomingMessage) => {
      response.once("end", add).on("data", (part) => {
        answer += part;
      });
    });
  }
}
