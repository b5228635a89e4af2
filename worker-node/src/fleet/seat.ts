import { availableParallelism } from "node:os";
import { describeError } from "@conun/sdk";
import { decodeMessage, encodeMessage, PROTOCOL_HEADER, PROTOCOL_HEADERS, protocolMismatch } from "@conun/sdk/internal";
import { WebSocket } from "ws";
import { FragmentSender } from "./fragment-sender.ts";
import { type HubPlace, type JoinCode, writePlace } from "./join-code.ts";
import type { HubNews, HubSays, SeatSays } from "./messages.ts";
import { keepConnecting, untilClosed } from "./reconnect.ts";
import { SeatTasks, type Surroundings } from "./seat-tasks.ts";
import { seatSecurity } from "./secure.ts";

export interface SeatOptions extends Surroundings {
  readonly code: JoinCode;
  readonly id: string;
  readonly name: string;
  readonly group: string;
}

/** A hub that says nothing for so long is gone. */
const SILENCE_MS = 15_000;
/** Largest program or input. */
const MAX_BYTES = 2 ** 30;

const WRONG_CODE =
  "The coordinator does not accept this join code: get the current one there with `conun-worker fleet --code`.";

/** Why a hub could not be reached, as a sentence. */
function whyAbsent(error: unknown): string {
  const { message } = describeError(error);
  if (/bad record mac|decrypt/i.test(message)) return WRONG_CODE;
  return `The coordinator is unreachable (${message}).`;
}

/** A machine that computes for a hub. It has no key and no coins, and keeps nothing: whoever starts it again loses nothing. */
export class Seat {
  readonly #options: SeatOptions;
  /** All hubs that it knows; the first is asked next. */
  #hubs: readonly HubPlace[];

  constructor(options: SeatOptions) {
    this.#options = options;
    const { host, port, others = [] } = options.code;
    this.#hubs = [{ host, port }, ...others];
  }

  /** Computes until the signal fires; when the hub is away it goes on to the next, or comes back by itself. */
  async run(signal: AbortSignal): Promise<void> {
    const { log, onState } = this.#options;
    const connect = async (): Promise<void> => {
      const hub = writePlace(this.#hubs[0] as HubPlace);
      const why = await this.#serve(signal).catch((error: unknown) => whyAbsent(error));
      if (signal.aborted) return;
      log.warn({ hub, why }, "the coordinator is unreachable; trying again");
      onState?.(`${hub}: ${why} Trying again.`, why === WRONG_CODE ? "wrong-code" : "no-hub");
      this.#hubs = [...this.#hubs.slice(1), ...this.#hubs.slice(0, 1)];
    };
    await keepConnecting(connect, signal, () => this.#hubs.length);
  }

  /** One connection, from hello to its end. Returns why it ended. */
  async #serve(signal: AbortSignal): Promise<string> {
    const { code, group, id, name } = this.#options;
    const hub = this.#hubs[0] as HubPlace;
    const options = { ...seatSecurity(code.key), handshakeTimeout: SILENCE_MS, maxPayload: MAX_BYTES };
    const socket = new WebSocket(`wss://${writePlace(hub)}/`, { ...options, headers: PROTOCOL_HEADERS });
    // Masking and encrypting a large output at once would block the process until the coordinator takes it for dead.
    const outgoing = new FragmentSender(socket, () => undefined);
    const say = (said: SeatSays, payload?: Uint8Array) => {
      if (socket.readyState === WebSocket.OPEN) void outgoing.send(encodeMessage(said), payload);
    };
    const tasks = new SeatTasks({ ...this.#options, say });
    let mismatch: string | undefined;
    socket.once("upgrade", ({ headers }) => {
      mismatch = protocolMismatch(headers[PROTOCOL_HEADER], { own: "this machine", peer: "the coordinator" });
    });
    socket.once("open", () => {
      if (mismatch === undefined) say({ type: "hello", seat: id, name, group, cores: availableParallelism() });
      else socket.close();
    });
    socket.on("message", (bytes: Buffer) => {
      const message = decodeMessage(bytes);
      const said = message.said as HubSays | HubNews;
      if (said.type === "hubs") this.#learn(hub, said.hubs);
      else tasks.hear(said, message.payload);
    });
    try {
      const why = await untilClosed(socket, SILENCE_MS, signal);
      return mismatch ?? why;
    } finally {
      await tasks.stop();
    }
  }

  /** The hub says where others are; those of the code stay known: it may know less. */
  #learn(hub: HubPlace, told: readonly HubPlace[]): void {
    const known = [hub, ...told, ...this.#hubs.slice(1)];
    this.#hubs = [...new Map(known.map((place) => [writePlace(place), place])).values()];
  }
}
