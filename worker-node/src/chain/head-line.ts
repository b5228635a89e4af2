import { accessHeaders } from "@conun/sdk/internal";
import { proxyAgentFor } from "@conun/sdk/node";
import WebSocket from "ws";

/** What a node tells of a block as it comes. */
export interface Head {
  readonly block: number;
  /** Unix seconds. */
  readonly time: number;
  /** Whether it has no transaction, and follows the one that was told before. */
  readonly isEmpty: boolean;
}

/** Milliseconds without a word after which a line is taken for dead: members make a block sooner. */
const SILENT_MS = 30_000;
/** Milliseconds after which a node that may rest is asked for a sign of life. */
const PING_MS = 20_000;
const MAX_BYTES = 2 ** 20;
const SUBSCRIBE = JSON.stringify({ jsonrpc: "2.0", id: 1, method: "eth_subscribe", params: ["newHeads"] });

/** One subscription to a node's new blocks, by WebSocket at its RPC address. Keeps no process alive. */
export class HeadLine {
  readonly #socket: WebSocket;
  readonly #silence = setTimeout(() => this.close(), SILENT_MS).unref();
  readonly #ping: NodeJS.Timeout | undefined;
  #isOpen = false;
  #isOver = false;
  #hash: unknown;

  /**
   * @param mayRest Whether the chain may make no block for long.
   * @param hear Is told undefined where blocks may have gone by unheard: at the beginning.
   */
  constructor(url: string, mayRest: boolean, hear: (head: Head | undefined) => void) {
    const options = { maxPayload: MAX_BYTES, perMessageDeflate: false, agent: proxyAgentFor(url) };
    const socket = new WebSocket(url.replace(/#.*/, ""), { ...options, headers: accessHeaders(url) });
    this.#socket = socket;
    this.#ping = mayRest ? setTimeout(() => this.#isOpen && socket.ping(), PING_MS).unref() : undefined;
    if (mayRest) socket.on("pong", () => this.#heard());
    socket.on("error", () => undefined); // it is closed then
    socket.on("close", () => this.close());
    socket.on("upgrade", (response) => response.socket.unref());
    socket.on("open", () => socket.send(SUBSCRIBE));
    socket.on("message", (data) => {
      if (this.#isOver) return;
      this.#heard();
      const { result, params } = parsed(String(data));
      const head = this.#isOpen ? this.#headOf(Object(params).result) : undefined;
      if (this.#isOpen ? head === undefined : typeof result !== "string") return this.close();
      this.#isOpen = true;
      hear(head);
    });
  }

  /** Whether the node has taken the subscription, were it over now. */
  get wasOpen(): boolean {
    return this.#isOpen;
  }

  get isOver(): boolean {
    return this.#isOver;
  }

  close(): void {
    this.#isOver = true;
    clearTimeout(this.#silence);
    clearTimeout(this.#ping);
    this.#socket.terminate();
  }

  #heard(): void {
    this.#silence.refresh();
    this.#ping?.refresh();
  }

  #headOf(header: unknown): Head | undefined {
    const { number, timestamp, gasUsed, hash, parentHash } = Object(header) as Record<string, unknown>;
    const [block = Number.NaN, time = Number.NaN] = [number, timestamp].map((one) =>
      Number(typeof one === "string" ? one : undefined),
    );
    if (!Number.isSafeInteger(block) || !Number.isSafeInteger(time)) return undefined;
    const follows = this.#hash === undefined || parentHash === this.#hash;
    this.#hash = hash;
    return { block, time, isEmpty: follows && gasUsed === "0x0" };
  }
}

function parsed(text: string): Readonly<Record<string, unknown>> {
  try {
    return Object(JSON.parse(text));
  } catch {
    return {};
  }
}
