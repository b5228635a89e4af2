import { connect, type Socket } from "node:net";
import type { Presence, PresenceSource } from "../reading.ts";
import { MessageParser, messageOf, readString } from "./wayland-wire.ts";

/** Milliseconds without input after which a compositor shall call its seat idle. */
const TIMEOUT_MS = 1000;
/** Milliseconds in which a compositor has to say what it offers. */
const ANSWER_MS = 2000;
const NOTIFIER = "ext_idle_notifier_v1";
/** The display is the first object; the others are numbered by us. */
const OBJECT = { display: 1, registry: 2, sync: 3, seat: 4, notifier: 5, notification: 6 } as const;

/**
 * Has a Wayland compositor tell when its seat is idle, by the protocol `ext-idle-notify-v1`. While a program keeps the
 * screen awake, as players of films do, a seat is not idle: so a full screen needs no question of its own.
 */
export class WaylandSource implements PresenceSource {
  readonly #path: string;
  #socket: Socket | undefined;
  #answers: Promise<boolean> = Promise.resolve(false);
  /** When the seat was used last; undefined while it is in use. */
  #idleSince: number | undefined;

  /** @param path The compositor's socket. */
  constructor(path: string) {
    this.#path = path;
  }

  async read(): Promise<Presence | undefined> {
    if (this.#socket === undefined) this.#connect();
    if (!(await this.#answers)) return undefined;
    const inputIdle = this.#idleSince === undefined ? 0 : (Date.now() - this.#idleSince) / 1000;
    return { inputIdle, fullScreen: false };
  }

  close(): void {
    this.#socket?.destroy();
    this.#socket = undefined;
  }

  #connect(): void {
    const answers = Promise.withResolvers<boolean>();
    const parser = new MessageParser();
    const offered = new Map<string, number>();
    const socket = connect(this.#path);
    this.#answers = answers.promise;
    this.#socket = socket;
    this.#idleSince = undefined;
    const over = () => {
      answers.resolve(false);
      socket.destroy();
      if (this.#socket === socket) this.#socket = undefined;
    };
    const timer = setTimeout(over, ANSWER_MS);
    void answers.promise.then(() => clearTimeout(timer));
    socket.on("error", over);
    socket.on("close", over);
    socket.on("data", (chunk: Buffer) => {
      for (const { object, opcode, body } of parser.push(chunk)) {
        if (object === OBJECT.registry && opcode === 0) offered.set(readString(body, 4), body.readUInt32LE(0));
        else if (object === OBJECT.sync) answers.resolve(subscribe(socket, offered));
        else if (object === OBJECT.display && opcode === 0) over();
        else if (object === OBJECT.notification) this.#idleSince = opcode === 0 ? Date.now() - TIMEOUT_MS : undefined;
      }
    });
    // The answer to the second request comes when all that the compositor offers has been named.
    socket.write(messageOf(OBJECT.display, 1, OBJECT.registry));
    socket.write(messageOf(OBJECT.display, 0, OBJECT.sync));
  }
}

/** Asks to be told about the seat. Returns whether the compositor can do so. */
function subscribe(socket: Socket, offered: ReadonlyMap<string, number>): boolean {
  const [seat, notifier] = [offered.get("wl_seat"), offered.get(NOTIFIER)];
  if (seat === undefined || notifier === undefined) return false;
  socket.write(messageOf(OBJECT.registry, 0, seat, "wl_seat", 1, OBJECT.seat));
  socket.write(messageOf(OBJECT.registry, 0, notifier, NOTIFIER, 1, OBJECT.notifier));
  socket.write(messageOf(OBJECT.notifier, 1, OBJECT.notification, TIMEOUT_MS, OBJECT.seat));
  return true;
}
