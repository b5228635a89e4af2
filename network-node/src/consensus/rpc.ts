import { once } from "node:events";
import WebSocket from "ws";

interface Message {
  readonly id?: number;
  readonly result?: unknown;
  readonly params?: { readonly result?: unknown };
  readonly error?: { readonly message: string };
}

/** An engine has answered, with an error. */
export class Refusal extends Error {}

/** Above the largest block in hexadecimal. */
const MAX_BYTES = 64 * 2 ** 20;

/** An engine that answers nothing for so long hangs, and is taken to be gone. */
const PATIENCE_MS = 120_000;

/** JSON-RPC with an engine on this machine, over one connection: it takes a tenth of the time of a request by HTTP. */
export class Rpc {
  /** Resolves when the connection has ended. */
  readonly closed: Promise<Error>;
  readonly #socket: WebSocket;
  readonly #waiting = new Map<number, PromiseWithResolvers<unknown>>();
  #asked = 0;

  /** @param onNotice Hears what a subscription has brought. */
  static async connect(
    url: string,
    headers: Record<string, string> = {},
    onNotice?: (result: unknown) => void,
  ): Promise<Rpc> {
    const socket = new WebSocket(url, { headers, maxPayload: MAX_BYTES, perMessageDeflate: false });
    await once(socket, "open");
    return new Rpc(socket, onNotice);
  }

  private constructor(socket: WebSocket, onNotice?: (result: unknown) => void) {
    this.#socket = socket;
    socket.on("error", () => undefined); // it is closed then
    socket.on("message", (data) => {
      const { id, result, error, params } = JSON.parse(String(data)) as Message;
      if (id === undefined) return onNotice?.(params?.result);
      const asking = this.#waiting.get(id);
      this.#waiting.delete(id);
      if (error === undefined) asking?.resolve(result);
      else asking?.reject(new Refusal(error.message));
    });
    this.closed = new Promise((resolve) => socket.once("close", () => resolve(new Error(`${socket.url} is gone`))));
    void this.closed.then((error) => {
      for (const { reject } of this.#waiting.values()) reject(error);
    });
  }

  /** @throws Refusal, or an Error if the connection ends. */
  async ask<T>(method: string, ...params: readonly unknown[]): Promise<T> {
    if (this.#socket.readyState !== WebSocket.OPEN) throw await this.closed;
    const id = ++this.#asked;
    const asking = Promise.withResolvers<unknown>();
    this.#waiting.set(id, asking);
    this.#socket.send(JSON.stringify({ jsonrpc: "2.0", id, method, params }));
    const late = setTimeout(() => this.close(), PATIENCE_MS);
    return asking.promise.finally(() => clearTimeout(late)) as Promise<T>;
  }

  close(): void {
    this.#socket.terminate();
  }
}
