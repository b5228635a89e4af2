import { EventEmitter } from "node:events";
import type { Duplex } from "node:stream";
import { decodeMessage, encodeMessage } from "@conun/sdk/internal";
import { RateLimit } from "@conun/sdk/internal/node";
import type { WebSocket } from "ws";
import { FragmentSender } from "../fragment-sender.ts";
import type { PortLimits } from "./limits.ts";
import { CLOSE, type CoordinatorMessage, WIRE_LIMITS } from "./protocol.ts";

/** An empty ping or pong of a client. */
const CONTROL_FRAME_BYTES = 6;
/** What the heap spends on each piece in which a message arrives. */
const CHUNK_OVERHEAD_BYTES = 256;

interface Events {
  /** A listener that throws ends the connection. */
  message: [said: unknown, payload: Uint8Array];
  buffered: [bytes: number];
  /** Once, with the cause if this side has ended it. */
  end: [cause: keyof typeof CLOSE | undefined];
}

/** A stranger's WebSocket, with limits on what it sends and a count of the memory that it holds. */
export class Peer extends EventEmitter<Events> {
  readonly client: string;
  readonly #socket: WebSocket;
  readonly #sender: FragmentSender;
  readonly #limits: PortLimits;
  readonly #rate: RateLimit;
  #incoming = { bytes: 0, chunks: 0 };
  #outputBytes = 0;
  #answersDue = 0;
  #heardAt = performance.now();
  #flushedAt = performance.now();
  #hasEnded = false;

  constructor(socket: WebSocket, connection: Duplex, client: string, limits: PortLimits) {
    super();
    this.client = client;
    this.#socket = socket;
    this.#limits = limits;
    this.#rate = new RateLimit(limits.messages);
    this.#sender = new FragmentSender(socket, () => {
      this.#heardAt = performance.now();
      this.#flushedAt = performance.now();
    });
    // Bytes are counted before `ws` parses them, and judged afterwards, when whole messages no longer count.
    connection.prependListener("data", ({ length }: Buffer) => {
      this.#heardAt = performance.now();
      this.#incoming.bytes += length;
      this.#incoming.chunks++;
    });
    connection.on("data", ({ length }: Buffer) => {
      if (this.#incoming.bytes > this.#allowedBytes) this.terminate("invalid");
      else this.emit("buffered", length + CHUNK_OVERHEAD_BYTES);
    });
    socket.on("message", (bytes: Buffer) => this.#receive(bytes));
    socket.on("ping", (data) => this.#control(data));
    socket.on("pong", (data) => this.#control(data));
    socket.on("error", () => this.terminate("invalid"));
    socket.once("close", () => this.#end(undefined));
  }

  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  get bufferedBytes(): number {
    return this.#incoming.bytes + this.#incoming.chunks * CHUNK_OVERHEAD_BYTES + this.#socket.bufferedAmount;
  }

  /** Allows one more message, with an output of this size. An answer may cross the `drop` of its task. */
  expectAnswer(outputBytes: number): void {
    this.#answersDue++;
    this.#outputBytes = Math.max(this.#outputBytes, outputBytes);
  }

  /** Resolves when the connection has taken the message, or has ended. */
  async send(said: CoordinatorMessage, payload?: Uint8Array): Promise<void> {
    await this.#sender.send(encodeMessage(said), payload);
    this.#flushedAt = performance.now();
  }

  /** Pings the peer, or disconnects it if it has stopped answering or reading. */
  beat(now = performance.now()): void {
    if (this.#socket.bufferedAmount === 0) this.#flushedAt = now;
    if (now - Math.min(this.#heardAt, this.#flushedAt) > WIRE_LIMITS.silenceMs) this.terminate();
    else this.#socket.ping();
  }

  close(cause: keyof typeof CLOSE, reason: string): void {
    this.#socket.close(CLOSE[cause], reason);
    this.#end(cause);
  }

  terminate(cause?: keyof typeof CLOSE): void {
    this.#socket.terminate();
    this.#end(cause);
  }

  /** The hundredth is for the headers of fragments. */
  get #allowedBytes(): number {
    return this.#limits.messageBytes + (this.#hasEnded ? 0 : this.#outputBytes * 1.01);
  }

  #receive(bytes: Buffer): void {
    if (this.#hasEnded) return;
    this.#incoming = { bytes: 0, chunks: 0 };
    if (bytes.length > this.#allowedBytes) return void this.terminate("invalid");
    try {
      const { said, payload } = decodeMessage(bytes, WIRE_LIMITS.jsonBytes);
      if (this.#answersDue > 0 && "task" in Object(said)) this.#answersDue--;
      else this.#charge(1 + payload.length / WIRE_LIMITS.jsonBytes);
      if (!this.#hasEnded) this.emit("message", said, payload);
    } catch {
      this.close("invalid", "The message cannot be read.");
    }
  }

  #control(data: Buffer): void {
    const bytes = Math.max(0, this.#incoming.bytes - CONTROL_FRAME_BYTES - data.length);
    this.#incoming = { bytes, chunks: Math.min(bytes, this.#incoming.chunks) };
    this.#charge(1);
  }

  #charge(messages: number): void {
    this.#rate.charge(this.client, messages);
    if (this.#rate.wait(this.client) > 0) this.terminate("invalid");
  }

  #end(cause: keyof typeof CLOSE | undefined): void {
    if (this.#hasEnded) return;
    this.#hasEnded = true;
    this.emit("end", cause);
  }
}
