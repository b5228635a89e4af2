import type { IncomingMessage } from "node:http";
import type { Duplex } from "node:stream";
import { type WebSocket, WebSocketServer } from "ws";
import { Rpc } from "../consensus/rpc.ts";
import { CODES, refused } from "./calls.ts";
import { LIMITS } from "./limits.ts";
import { Quota } from "./quota.ts";
import type { Usage } from "./usage.ts";

/** The one subscription that there is. */
const SUBSCRIPTION = "0x1";
const QUESTION_BYTES = 1_024;
/** Bytes that may wait for a listener who does not read. */
const BEHIND_BYTES = 2 ** 16;
/** Bytes from a listener that count as a point: a ping, about. */
const BYTES_PER_POINT = 8;
const ONLY = 'only eth_subscribe of "newHeads" is served by WebSocket: all else is sent by POST';

/** Tells listeners of each new block, by `eth_subscribe`: workers need not ask then. geth has one subscription for them all. */
export class Heads {
  readonly #server = new WebSocketServer({ noServer: true, maxPayload: QUESTION_BYTES, perMessageDeflate: false });
  readonly #listeners = new Set<WebSocket>();
  readonly #quota = new Quota(LIMITS.listeners);
  readonly #port: number;
  #geth: Promise<Rpc> | undefined;

  /** @param port Where geth listens. */
  constructor(port: number) {
    this.#port = port;
  }

  /** Takes a connection, on which one question may be asked; false where there are too many. */
  take(request: IncomingMessage, socket: Duplex, head: Buffer, usage: Usage): boolean {
    if (!this.#quota.take(usage.client)) return false;
    socket.once("close", () => this.#quota.release(usage.client));
    this.#server.handleUpgrade(request, socket, head, (client) => {
      socket.on("data", (part: Buffer) => {
        usage.spend(part.length / BYTES_PER_POINT);
        if (usage.wait() > 1) client.terminate();
      });
      const late = setTimeout(() => client.terminate(), LIMITS.seconds * 1000);
      client.on("error", () => undefined); // it is closed then
      client.once("close", () => {
        clearTimeout(late);
        this.#listeners.delete(client);
      });
      client.once("message", (data) => {
        client.once("message", () => client.terminate());
        this.#answer(client, String(data)).then(
          (listens) => (listens ? clearTimeout(late) : client.close()),
          () => client.terminate(),
        );
      });
    });
    return true;
  }

  async stop(): Promise<void> {
    this.#dropAll();
    (await this.#geth?.catch(() => undefined))?.close();
  }

  async #answer(client: WebSocket, text: string): Promise<boolean> {
    const { id: given, method, params } = Object(JSON.parse(text)) as Record<string, unknown>;
    const id = typeof given === "string" || typeof given === "number" ? given : null;
    if (method !== "eth_subscribe" || JSON.stringify(params) !== '["newHeads"]') {
      client.send(JSON.stringify(refused(id, CODES.method, ONLY)));
      return false;
    }
    this.#geth ??= this.#subscribe().catch((error: unknown) => {
      this.#geth = undefined;
      throw error;
    });
    await this.#geth;
    if (client.readyState !== client.OPEN) return false;
    client.send(JSON.stringify({ jsonrpc: "2.0", id, result: SUBSCRIPTION }));
    this.#listeners.add(client);
    return true;
  }

  async #subscribe(): Promise<Rpc> {
    const geth = await Rpc.connect(`ws://127.0.0.1:${this.#port}`, {}, (result) => this.#tell(result));
    // Silence must not be taken for a chain on which nothing happens.
    void geth.closed.then(() => {
      this.#geth = undefined;
      this.#dropAll();
    });
    await geth.ask("eth_subscribe", "newHeads").catch((error: unknown) => {
      geth.close();
      throw error;
    });
    return geth;
  }

  #tell(result: unknown): void {
    const params = { subscription: SUBSCRIPTION, result };
    const notice = JSON.stringify({ jsonrpc: "2.0", method: "eth_subscription", params });
    for (const client of this.#listeners) {
      if (client.bufferedAmount > BEHIND_BYTES) client.terminate();
      else client.send(notice);
    }
  }

  #dropAll(): void {
    for (const client of this.#server.clients) client.terminate();
  }
}
