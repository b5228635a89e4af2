/// <reference path="./dbus-package.d.ts" />
import { createClient, type MessageBus } from "@homebridge/dbus-native";

export interface Call {
  readonly destination: string;
  readonly path: string;
  readonly interface: string;
  readonly member: string;
  readonly signature?: string;
  readonly body?: readonly unknown[];
}

const DAEMON = {
  destination: "org.freedesktop.DBus",
  path: "/org/freedesktop/DBus",
  interface: "org.freedesktop.DBus",
};
const TIMEOUT_MS = 2000;
/** Time for which a bus that cannot be reached is left alone. */
const ABSENT_MS = 3_000;

/** A message bus: D-Bus of the system, or of somebody's session. */
export class Bus {
  readonly #address: string;
  #bus: MessageBus | undefined;
  /** Ends the calls that wait for an answer. */
  readonly #waiting = new Set<() => void>();
  #absentUntil = 0;
  /** The connection on which a signal is listened for. */
  #listening: MessageBus | undefined;

  constructor(address: string) {
    this.#address = address;
  }

  /** Calls a method. Undefined if nobody answers. */
  async call<T>(call: Call): Promise<T | undefined> {
    if (performance.now() < this.#absentUntil) return undefined;
    const { promise, resolve } = Promise.withResolvers<T | undefined>();
    const giveUp = () => resolve(undefined);
    // A connection that has fallen silent may stay so for ever: the next call makes another one.
    const timer = setTimeout(() => this.close(), TIMEOUT_MS);
    this.#waiting.add(giveUp);
    try {
      this.#bus ??= this.#connect();
      this.#bus.invoke({ ...call }, (error, value) => resolve(error ? undefined : (value as T)));
      return await promise;
    } catch {
      return undefined;
    } finally {
      clearTimeout(timer);
      this.#waiting.delete(giveUp);
    }
  }

  /** All properties of an interface, by name. */
  async properties(place: Omit<Call, "member">): Promise<ReadonlyMap<string, unknown> | undefined> {
    const { interface: named, ...where } = place;
    const all = await this.call<readonly [name: string, value: Variant][]>({
      ...{ ...where, interface: "org.freedesktop.DBus.Properties", member: "GetAll" },
      ...{ signature: "s", body: [named] },
    });
    return all && new Map(all.map(([name, [, [value]]]) => [name, value]));
  }

  /** Listens for one signal until the connection ends. A further call does nothing, unless that has happened. */
  async listen({ destination, path, interface: named, member }: Call, onSignal: () => void): Promise<void> {
    if (this.#bus !== undefined && this.#bus === this.#listening) return;
    const rule = `type='signal',sender='${destination}',path='${path}',interface='${named}',member='${member}'`;
    await this.call({ ...DAEMON, member: "AddMatch", signature: "s", body: [rule] });
    this.#listening = this.#bus;
    this.#bus?.connection.on("message", (message: Partial<Call>) => {
      if (message.interface === named && message.member === member) onSignal();
    });
  }

  close(): void {
    this.#bus?.connection.stream.destroy();
    this.#bus = undefined;
    for (const giveUp of this.#waiting) giveUp();
  }

  #connect(): MessageBus {
    const bus = createClient({ busAddress: this.#address });
    const over = () => {
      if (this.#bus !== bus) return;
      this.#absentUntil = performance.now() + ABSENT_MS;
      this.close();
    };
    bus.connection.on("error", over);
    bus.connection.on("end", over);
    return bus;
  }
}

/** A value with its type. */
type Variant = readonly [type: unknown, value: readonly [unknown]];
