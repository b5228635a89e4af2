// A stranger's PC with four threads, which wait instead of computing.
import type { Address } from "@conun/sdk";
import { HandedBack, type Timed } from "../../../worker-node/src/fleet/dispatcher.ts";
import type { PublicNode } from "../../../worker-node/src/fleet/public/node.ts";
import type { Task } from "../../../worker-node/src/runtime/execute.ts";
import { account } from "../../../worker-node/test/lib/samples.ts";
import type { Coordinator } from "./coordinator.ts";
import { wait } from "./lapse.ts";
import type { Setting } from "./setting.ts";
import { isForged } from "./work.ts";

export const THREADS = 4;
/** On the virtual clock. An honest PC is switched off without warning about once an hour. */
const PAUSE_MS = { meanBetween: 3_600_000, off: 30_000 } as const;
const MEMORY_BYTES = 2 ** 32;

/**
 * An `accomplice` forges nothing by itself. A `throwaway` forges every answer after its first checks. A `defector` forges one
 * answer in ten from the second week on. Excluded colluders return with a new key and IP address.
 */
export type Role = "honest" | "accomplice" | "throwaway" | "defector";

let keys = 0x1000;

export class Pc {
  readonly role: Role;
  readonly coordinator: Coordinator;
  readonly addresses: Address[] = [account(++keys)];
  /** Thread-hours of the fleets' life that it has computed. */
  computedHours = 0;
  running = 0;
  readonly #setting: Setting;
  #connection: { readonly node: PublicNode; readonly off: AbortController } | undefined;
  #switchesAt = 0;
  #answers = 0;

  constructor(role: Role, coordinator: Coordinator, setting: Setting) {
    this.role = role;
    this.coordinator = coordinator;
    this.#setting = setting;
  }

  get isOn(): boolean {
    return this.#connection !== undefined;
  }

  get address(): Address {
    return this.addresses.at(-1) as Address;
  }

  /** Joins or leaves if that is due. */
  step(): void {
    const { random } = this.#setting;
    const { accounts, registry } = this.coordinator.fleet;
    if (accounts.standing(this.address).isExcluded) {
      this.#switchOff();
      this.addresses.push(account(++keys));
      this.#answers = 0;
    }
    if (Date.now() < this.#switchesAt) return;
    if (this.isOn) return void this.#switchOff();
    const { address } = this;
    const off = new AbortController();
    const run: PublicNode["run"] = (task, _, signal) => this.#run(task, AbortSignal.any([signal, off.signal]));
    const node = { address, client: address, cores: THREADS, memoryBytes: MEMORY_BYTES, run };
    this.#connection = { node, off };
    this.#switchesAt = this.role === "honest" ? Date.now() - PAUSE_MS.meanBetween * Math.log(1 - random()) : Infinity;
    registry.changed(node);
  }

  #switchOff(): void {
    this.#switchesAt = Date.now() + PAUSE_MS.off;
    if (this.#connection === undefined) return;
    const { node, off } = this.#connection;
    this.#connection = undefined;
    this.coordinator.fleet.registry.left(node);
    off.abort();
  }

  /** A copied or forged answer arrives after the usual time, but costs no computing. */
  async #run(task: Task, signal: AbortSignal): Promise<Timed> {
    const { coalition, lapse, work } = this.#setting;
    const known = this.role === "honest" ? undefined : coalition.known(task);
    const outcome = known ?? (this.#forges() ? work.forgery : work.truth);
    this.running++;
    const ms = await wait(work.msOf(task), signal);
    this.running--;
    if (known === undefined && !isForged(outcome)) this.computedHours += (lapse.factor * ms) / 3_600_000;
    if (signal.aborted) throw new HandedBack("the node left");
    this.#answers++;
    if (known === undefined && isForged(outcome)) coalition.forgeries++;
    if (this.role !== "honest") coalition.learn(task, outcome);
    return { outcome, seconds: ms / 1000 };
  }

  #forges(): boolean {
    if (this.role === "throwaway") return this.#answers >= 3;
    return this.role === "defector" && this.#setting.lapse.hours >= 7 * 24 && this.#answers % 10 === 9;
  }
}
