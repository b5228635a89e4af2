import { once } from "node:events";
import { createServer, type Server } from "node:https";
import type { AddressInfo, Socket } from "node:net";
import { decodeMessage, PROTOCOL_HEADER, PROTOCOL_VERSION, protocolMismatch, steadyNow } from "@conun/sdk/internal";
import type { Logger } from "pino";
import { type WebSocket, WebSocketServer } from "ws";
import type { Dispatcher } from "./dispatcher.ts";
import type { HubPlace } from "./join-code.ts";
import { type Hello, type SeatPolicy, seatSaysSchema } from "./messages.ts";
import type { Roster } from "./roster.ts";
import { type Programs, SeatLink } from "./seat-link.ts";
import { hubSecurity } from "./secure.ts";

export interface HubOptions {
  readonly key: Buffer;
  readonly programs: Programs;
  readonly dispatcher: Dispatcher;
  /** What a group allows; undefined if there is no such group. */
  readonly policyOf: (group: string) => SeatPolicy | undefined;
  /** Hears of seats that come and go, and knows which are out. */
  readonly roster?: Pick<Roster, "isOut" | "seen">;
  /** Hubs that may take over. */
  readonly others: () => readonly HubPlace[];
  /** Largest message of a seat. */
  readonly maxBytes: number;
  readonly log: Logger;
  /** Called when seats come, go, or change their minds. */
  readonly onChange: () => void;
}

/** Seats are asked this often whether they are there; whoever does not answer until the next time is gone. */
const BEAT_MS = 5000;
/** A seat has this long to say who it is. */
const HELLO_MS = 10_000;
/** How a connection ends that nobody closed. */
const WITHOUT_A_WORD = 1006;
const LOST = "It reconnects automatically when it is on and can reach the coordinator.";
/** What a client with another key looks like to TLS. */
const OTHER_KEY = "ERR_SSL_DECRYPTION_FAILED_OR_BAD_RECORD_MAC";
const REFUSED_MS = 60_000;
const JOIN_AGAIN = "If it is one of yours, run the command from `conun-worker fleet --code` on it.";

/** Where seats come to. They need no key of the chain and no coins: the hub signs for all. */
export class Hub {
  readonly #options: HubOptions;
  readonly #server: Server;
  readonly #sockets: WebSocketServer;
  readonly #seats = new Map<string, SeatLink>();
  #beat: NodeJS.Timeout | undefined;
  /** When a machine was told of that was kept out. */
  #refusedAt = 0;
  #rests = false;
  /** What seats were told of other hubs. */
  #told = "[]";

  constructor(options: HubOptions) {
    this.#options = options;
    this.#server = createServer(hubSecurity(options.key));
    this.#sockets = new WebSocketServer({
      server: this.#server,
      maxPayload: options.maxBytes,
      perMessageDeflate: false,
    });
    this.#sockets.on("headers", (headers) => headers.push(`${PROTOCOL_HEADER}: ${PROTOCOL_VERSION}`));
    this.#sockets.on("connection", (socket, request) => {
      const sides = { own: "the coordinator", peer: "the fleet node" };
      const mismatch = protocolMismatch(request.headers[PROTOCOL_HEADER], sides);
      if (mismatch === undefined) this.#welcome(socket, request.socket);
      else this.#turnAway(socket, mismatch, request.socket.remoteAddress);
    });
    this.#sockets.on("error", () => {}); // It repeats the server's: `start` tells.
    this.#server.on("tlsClientError", (error, { remoteAddress }) => this.#refused(error, remoteAddress));
  }

  get seats(): Iterable<SeatLink> {
    return this.#seats.values();
  }

  /** @returns The port. Throws what keeps it from listening. */
  async start(host: string, port: number): Promise<number> {
    this.#server.listen(port, host);
    await once(this.#server, "listening");
    // What arrived while this process was busy is read first.
    this.#beat = setInterval(() => setImmediate(() => this.#look()), BEAT_MS);
    return (this.#server.address() as AddressInfo).port;
  }

  async stop(): Promise<void> {
    clearInterval(this.#beat);
    const seats = [...this.#seats.values()];
    this.#seats.clear(); // they are not lost: the log need not tell of each
    for (const seat of seats) seat.close();
    this.#sockets.close();
    this.#server.closeAllConnections();
    await new Promise((resolve) => this.#server.close(resolve));
  }

  /** Groups allow something else than before. */
  applyPolicies(): void {
    for (const seat of this.#seats.values()) this.#apply(seat);
  }

  /** A seat was put out, or let in again. */
  reconsider(id: string): void {
    const { dispatcher, onChange, roster } = this.#options;
    const seat = this.#seats.get(id);
    if (seat === undefined) return;
    seat.keepOut(roster?.isOut(id) === true);
    dispatcher.changed(seat);
    onChange();
  }

  /** Has all seats rest, or go on. */
  rest(rests: boolean): void {
    if (rests === this.#rests) return;
    this.#rests = rests;
    for (const seat of this.#seats.values()) seat.rest(rests);
  }

  /** Seats hear of other hubs as soon as they are known. */
  tellOthers(): void {
    const others = this.#options.others();
    const told = JSON.stringify(others);
    if (told === this.#told) return;
    this.#told = told;
    for (const seat of this.#seats.values()) seat.tell(others);
  }

  unload(program: Parameters<SeatLink["unload"]>[0]): void {
    for (const seat of this.#seats.values()) seat.unload(program);
  }

  #welcome(socket: WebSocket, connection: Socket): void {
    let seat: SeatLink | undefined;
    const late = setTimeout(() => socket.terminate(), HELLO_MS);
    alive.add(socket);
    // Any byte is a sign of life: a pong waits behind a large output.
    connection.on("data", () => alive.add(socket));
    socket.on("error", () => {});
    socket.on("message", (bytes: Buffer) => {
      try {
        const { said: raw, payload } = decodeMessage(bytes);
        const said = seatSaysSchema.parse(raw);
        if (said.type === "hello") {
          clearTimeout(late);
          seat ??= this.#join(said, socket);
        } else if (seat === undefined) socket.close(4000, "Say hello first.");
        else if (said.type === "state") this.#change(seat, said.hold);
        else seat.hear(said, payload);
      } catch {
        socket.close(4001, "The message cannot be read.");
      }
    });
    socket.once("close", (code) => {
      clearTimeout(late);
      if (seat !== undefined) this.#leave(seat, code === WITHOUT_A_WORD);
    });
  }

  /** Machines with an old code knock again and again: one line a minute is enough. */
  #refused({ code }: NodeJS.ErrnoException, address: string | undefined): void {
    if (code !== OTHER_KEY || steadyNow() < this.#refusedAt + REFUSED_MS) return;
    this.#refusedAt = steadyNow();
    this.#options.log.warn({ address, hint: JOIN_AGAIN }, "rejected a machine with a different join code");
  }

  #turnAway(socket: WebSocket, mismatch: string, address: string | undefined): void {
    socket.on("error", () => {}).close(4003, mismatch);
    if (steadyNow() < this.#refusedAt + REFUSED_MS) return;
    this.#refusedAt = steadyNow();
    this.#options.log.warn({ address, hint: mismatch }, "rejected a machine of another release");
  }

  #join(hello: Hello, socket: WebSocket): SeatLink | undefined {
    const { log, policyOf, programs, roster } = this.#options;
    if (policyOf(hello.group) === undefined) {
      socket.close(4002, `There is no group "${hello.group}": check the coordinator's fleet.toml.`);
      return undefined;
    }
    const seat = new SeatLink(hello, socket, programs, () => alive.add(socket));
    // A machine that started again is there before its old connection is found dead.
    const before = this.#seats.get(hello.seat);
    if (before !== undefined) this.#leave(before);
    this.#seats.set(hello.seat, seat);
    roster?.seen(hello);
    seat.keepOut(roster?.isOut(hello.seat) === true);
    if (this.#rests) seat.rest(true);
    this.#apply(seat);
    seat.tell(this.#options.others());
    log.info({ seat: hello.name, group: hello.group, cores: hello.cores }, "a fleet node joined");
    return seat;
  }

  #apply(seat: SeatLink): void {
    const policy = this.#options.policyOf(seat.hello.group);
    if (policy === undefined) seat.close();
    else {
      seat.apply(policy);
      this.#options.dispatcher.changed(seat);
    }
  }

  #change(seat: SeatLink, hold: SeatLink["hold"]): void {
    seat.hold = hold;
    seat.since = Date.now();
    this.#options.dispatcher.changed(seat);
    this.#options.onChange();
  }

  #leave(seat: SeatLink, isLost = false): void {
    const { dispatcher, log, onChange, roster } = this.#options;
    dispatcher.left(seat);
    seat.close();
    if (this.#seats.get(seat.hello.seat) !== seat) return;
    this.#seats.delete(seat.hello.seat);
    roster?.seen(seat.hello);
    const name = seat.hello.name;
    if (isLost)
      log.info({ seat: name, hint: LOST }, "a fleet node disconnected unexpectedly: other nodes take over its tasks");
    else log.info({ seat: name }, "a fleet node left");
    onChange();
  }

  #look(): void {
    for (const socket of this.#sockets.clients) {
      if (!alive.delete(socket)) socket.terminate();
      else socket.ping();
    }
  }
}

/** Connections that answered since the last look. */
const alive = new WeakSet<WebSocket>();
