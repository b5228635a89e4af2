import { setTimeout as sleep } from "node:timers/promises";
import { WebSocket } from "ws";
import { failure } from "../../errors/failure.ts";
import { accessHeaders } from "../../http/invitations.ts";
import { decodeMessage, encodeMessage } from "../../protocol/framing.ts";
import { PROTOCOL_HEADER, PROTOCOL_HEADERS, protocolMismatch } from "../../protocol/version.ts";
import { refusalIn } from "../../rpc/refusals.ts";
import { SCHEDULER_LIMITS, SCHEDULER_PATH, type Send } from "../../scheduler/messages.ts";
import { proxyAgentFor } from "../proxy.ts";

/** A job's or a machine's side of the scheduler. */
export interface Session {
  connect(send: Send<{ readonly type: string }>): void;
  disconnect(): void;
  receive(message: never, payload: Uint8Array): void;
}

export interface LinkEvents {
  onOpen?(): void;
  /** Hears why a connection has ended or was not made. `NETWORK_UNREACHABLE` is an outage, and any other code a refusal. */
  onError?(error: Error): void;
}

/** The pause before a new connection doubles between these times. */
const RETRY_MS = { first: 50, last: 2_000 } as const;
const CLOSING_MS = 2_000;
const { headBytes, payloadBytes, silenceMs } = SCHEDULER_LIMITS;

/** Keeps a session connected to a validator's scheduler, until it is disposed of. */
export class SchedulerLink implements AsyncDisposable {
  readonly #validator: string;
  readonly #session: Session;
  readonly #events: LinkEvents;
  readonly #closing = new AbortController();
  readonly #running: Promise<void>;
  #socket: WebSocket | undefined;
  #retryMs: number = RETRY_MS.first;

  constructor(validator: string, session: Session, events: LinkEvents = {}) {
    this.#validator = validator;
    this.#session = session;
    this.#events = events;
    this.#running = this.#run();
  }

  /** Messages that were sent still arrive, unless the server is slow to answer. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.#closing.abort();
    this.#socket?.close();
    using _ = setTimeout(() => this.#socket?.terminate(), CLOSING_MS);
    await this.#running;
  }

  async #run(): Promise<void> {
    const { signal } = this.#closing;
    while (!signal.aborted) {
      const error = await this.#connect();
      this.#session.disconnect();
      if (signal.aborted) return;
      this.#events.onError?.(error);
      await sleep(this.#retryMs, undefined, { signal }).catch(() => undefined);
      this.#retryMs = Math.min(2 * this.#retryMs, RETRY_MS.last);
    }
  }

  /** @returns Why the connection has ended. */
  #connect(): Promise<Error> {
    const validator = this.#validator;
    const socket = new WebSocket(validator + SCHEDULER_PATH, {
      agent: proxyAgentFor(validator),
      headers: { ...accessHeaders(validator), ...PROTOCOL_HEADERS },
      maxPayload: headBytes + payloadBytes,
      perMessageDeflate: false,
    });
    this.#socket = socket;
    let refusal: Error | undefined;
    let cause: unknown;
    const ping = setTimeout(() => socket.readyState === socket.OPEN && socket.ping(), silenceMs / 2);
    const silence = setTimeout(() => socket.terminate(), silenceMs);
    socket.on("unexpected-response", (_, { statusCode = 0, headers }) => {
      refusal = refusalOf(validator, statusCode, (name) => headers[name]?.toString());
      socket.terminate();
    });
    socket.on("upgrade", ({ socket: stream }) => {
      socket.once("open", () => {
        stream.on("data", () => void [ping.refresh(), silence.refresh()]);
        this.#session.connect((message, payload) => {
          // The messages of one turn of the event loop share a write.
          if (stream.writableCorked === 0) {
            stream.cork();
            process.nextTick(() => stream.uncork());
          }
          socket.send(encodeMessage(message, payload));
        });
        this.#events.onOpen?.();
      });
    });
    socket.on("message", (bytes: Buffer) => {
      this.#retryMs = RETRY_MS.first;
      const { said, payload } = decodeMessage(bytes);
      this.#session.receive(said as never, payload);
    });
    socket.on("error", (error) => {
      cause = error;
    });
    return new Promise((resolve) => {
      socket.on("close", () => {
        for (const timer of [ping, silence]) clearTimeout(timer);
        resolve(refusal ?? failure("NETWORK_UNREACHABLE", `The scheduler at ${validator} does not answer.`, { cause }));
      });
    });
  }
}

function refusalOf(validator: string, status: number, header: (name: string) => string | undefined): Error | undefined {
  const protocol = header(PROTOCOL_HEADER);
  const mismatch = protocol && protocolMismatch(protocol, { own: "this machine", peer: validator });
  if (mismatch) return failure("INVITATION_REFUSED", mismatch, { hint: "See docs/operate/upgrade.md." });
  if (status === 403) return failure("INVITATION_REFUSED", `The scheduler at ${validator} does not admit this caller.`);
  return refusalIn(status, header);
}
