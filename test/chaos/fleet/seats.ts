import { SeatHost } from "../../../bench/fleet/seat-host.ts";
import { readJoinCode, writeJoinCode } from "../../../worker-node/src/fleet/join-code.ts";
import { openWire, type Wire } from "../../lib/proxy.ts";
import { Display } from "./display.ts";

/** Seats of one process, which can be killed together. */
const TOGETHER = 10;
/** It takes twice that until a seat is trusted. */
const TASK_SECONDS = 1.5;

export const nameOf = (seat: number): string => `seat-${seat}`;

/** All seats of the café, at two switches between them and the hub. */
export class Seats {
  readonly count: number;
  readonly switches: readonly [Wire, Wire];
  /** That of the first seat; undefined where there is no X server. */
  readonly display: Display | undefined;
  /** Names of all that have ever been faulty. */
  readonly suspects = new Set<string>();
  #faulty: readonly number[] = [];
  #code = "";
  #hosts: SeatHost[] = [];

  private constructor(count: number, switches: readonly [Wire, Wire], display: Display | undefined) {
    this.display = display;
    this.count = count;
    this.switches = switches;
  }

  static async open(count: number, hubPort: number): Promise<Seats> {
    const hub = `http://127.0.0.1:${hubPort}`;
    return new Seats(count, [await openWire(hub), await openWire(hub)], await Display.open());
  }

  /** Starts all of them with what the hub shows. */
  join(code: string): void {
    this.leave();
    this.#code = code;
    this.#hosts = Array.from({ length: Math.ceil(this.count / TOGETHER) }, (_, i) => this.#host(i));
  }

  /** Processes that can be killed. */
  get groups(): number {
    return this.#hosts.length;
  }

  kill(group: number): void {
    this.#hosts[group]?.stop();
  }

  restart(group: number): void {
    if (this.#hosts[group] === undefined) return; // all left meanwhile, and come together
    this.kill(group); // all may have come anew meanwhile
    this.#hosts[group] = this.#host(group);
  }

  get faulty(): readonly number[] {
    return this.#faulty;
  }

  /** From now on the seats with these numbers compute wrongly, and all others rightly. */
  setFaulty(seats: readonly number[]): void {
    this.#faulty = seats;
    for (const seat of seats) this.suspects.add(nameOf(seat));
    for (const host of this.#hosts) host.setFaulty(seats);
  }

  leave(): void {
    for (const host of this.#hosts.splice(0)) host.stop();
  }

  async stop(): Promise<void> {
    this.leave();
    for (const wire of this.switches) await wire.stop();
    await this.display?.stop();
  }

  #host(group: number): SeatHost {
    const wire = this.switches[group % 2] as Wire;
    const { key } = readJoinCode(this.#code);
    const code = writeJoinCode({ host: "127.0.0.1", port: Number(new URL(wire.url).port), key });
    const first = group * TOGETHER;
    const display = first === 0 ? this.display?.name : undefined;
    const host = new SeatHost(code, first, Math.min(TOGETHER, this.count - first), TASK_SECONDS, display);
    host.setFaulty(this.#faulty);
    return host;
  }
}
