import type { Address, Hex } from "../../../sdk/src/protocol/primitives.ts";
import { decode, type Fields } from "../chain/codec.ts";
import type { Contracts, Said } from "../chain/contracts.ts";
import type { Evm, Transaction } from "../chain/evm.ts";
import { DEPLOYER } from "./accounts.ts";
import { HOUR, YEAR } from "./prices.ts";

/** A transaction, by names. */
export interface Call {
  readonly from: Address;
  /** `contract.function`. */
  readonly name: string;
  readonly args: Fields;
  readonly value?: bigint | undefined;
  /** Its calldata, where the SDK has made it. */
  readonly data?: Hex;
}

/** An event. */
export interface Told extends Said {
  readonly address: Address;
  readonly call: Call;
  /** All that is known with it: its fields, the arguments of its call, and the same of the first event with each of its ids. */
  readonly about: Fields;
}

/** What a player does about one matter when its time has come: a call, or when to look again; nothing ends it. */
export type Step = () => Promise<Call | number | undefined> | Call | number | undefined;

interface Plan {
  at: number;
  readonly step: Step;
  readonly once: boolean;
  refusals: number;
}

/** Seconds until a player has seen a block. */
export const LATENCY = 2;
/** Seconds after which a call is tried again that was refused without a time. */
const PAUSES = [60, 20 * 60, 6 * HOUR, 72 * HOUR];
/** Blocks after which every lottery is over. */
const MOST_BLOCKS = 130;
/** Bounds of one episode; more means that players are caught in a loop. */
const MOST_ROUNDS = 20_000;
const IDS = ["jobId", "id", "proposalId"];

/** One course of events on the chain, with what all players have planned. */
export class Scene {
  readonly evm: Evm;
  readonly contracts: Contracts;
  /** By name, the oldest first. */
  readonly events = new Map<string, Told[]>();
  /** The last time that each field of an event or error has named, while it lay ahead. */
  readonly deadlines = new Map<string, number>();
  /** Players' calls that are sent, and in no block yet. */
  waiting: Call[] = [];
  /** Accounts whose software is switched off. */
  readonly away = new Set<Address>();
  /** Is told of each call that was mined, with its gas, and of each of a player that was refused. */
  readonly witnesses: ((call: Call, outcome: { readonly gas: bigint; readonly error?: string }) => void)[] = [];
  readonly #listeners = new Map<string, ((event: Told) => void)[]>();
  readonly #threads = new Map<unknown, Fields>();
  readonly #plans = new Map<string, Plan>();
  readonly #parked = new Map<string, Plan>();
  #rounds = 0;

  /** @param history Events from before, for moves to refer to. */
  constructor(evm: Evm, contracts: Contracts, history: readonly Told[] = []) {
    this.evm = evm;
    this.contracts = contracts;
    for (const event of history) this.#remember(event);
  }

  get now(): number {
    return this.evm.now;
  }

  has = (name: string): boolean => this.contracts.functions.has(name);

  /** What a view returns: its one value, or all by their names. */
  async read<T>(name: string, ...values: readonly unknown[]): Promise<T> {
    const { inputs, outputs } = this.contracts.function(name);
    const args = Object.fromEntries(inputs.map((input, i) => [input.name || i, values[i]]));
    const { ok, data } = await this.evm.call(this.#transaction({ from: DEPLOYER, name, args }));
    if (!ok) throw new Error(`${name} reverts: ${this.contracts.error(data).name}`);
    const fields = decode(outputs, data.slice(2));
    return (outputs.length === 1 ? Object.values(fields)[0] : fields) as T;
  }

  /** Why a call would be refused now, and the time that this names; undefined if it would not. */
  async refusal(call: Call): Promise<{ readonly name: string; readonly until: number | undefined } | undefined> {
    const { ok, data } = await this.evm.call(this.#transaction(call));
    if (ok) return undefined;
    const error = this.contracts.error(data);
    return { name: error.name, until: this.#timesOf(error).at(-1)?.[1] };
  }

  /**
   * Makes a block of these calls and, behind them, of those that wait.
   * @returns The events of these.
   */
  async mine(first: readonly Call[]): Promise<Told[]> {
    const calls = [...first, ...this.waiting];
    this.waiting = [];
    const receipts = await this.evm.mine(calls.map((call) => this.#transaction(call)));
    const events: Told[] = [];
    for (const [i, call] of calls.entries()) {
      const { status, gasUsed = "0x0", logs = [] } = receipts[i] ?? {};
      const outcome = { gas: BigInt(gasUsed), ...(status === "0x1" ? {} : { error: "TooLate" }) };
      for (const witness of this.witnesses) witness(call, outcome);
      for (const log of logs) {
        const said = this.contracts.event(log);
        if (said === undefined) continue;
        const threads = IDS.map((id) => this.#threads.get(said.fields[id]));
        const about = Object.assign({}, ...threads, flat(call.args), said.fields) as Fields;
        const event = { ...said, address: log.address, call, about };
        this.tell(event);
        if (i < first.length) events.push(event);
      }
    }
    return events;
  }

  /** Makes an event known to all. */
  protected tell(event: Told): void {
    this.#remember(event);
    for (const [name, time] of this.#timesOf(event)) this.deadlines.set(name, time);
    for (const name of ["*", event.name]) for (const listener of this.#listeners.get(name) ?? []) listener(event);
  }

  /** Listens to the events of a name, or to all (`*`). */
  on<F>(name: string, listener: (about: F, event: Told) => void): void {
    this.#listeners.set(name, [...(this.#listeners.get(name) ?? []), (event) => listener(event.about as F, event)]);
  }

  /** Has a step taken at a time, or earlier if the same matter was planned for earlier. After a call it is taken again. */
  plan(matter: string, at: number, step: Step, once = false): void {
    const time = Math.max(at, this.now);
    this.#plans.set(matter, { at: Math.min(time, this.#plans.get(matter)?.at ?? time), step, once, refusals: 0 });
  }

  /** Has a call made once, as soon as it is taken from a time on. */
  planOnce(matter: string, at: number, call: Call): void {
    this.plan(matter, at, () => call, true);
  }

  /** Switches all software on again. */
  comeBack(): void {
    this.away.clear();
    for (const [matter, { step, once }] of this.#parked) this.plan(matter, this.now, step, once);
    this.#parked.clear();
  }

  /**
   * Lets the players play until a time, in whose second they have not moved yet; without one, until nobody has a plan.
   * @param before Ends it earlier: as soon as a call of this function waits.
   */
  async run(until = Number.POSITIVE_INFINITY, before?: string): Promise<void> {
    for (;;) {
      if (++this.#rounds > MOST_ROUNDS) throw new Error(`Players never rest: ${[...this.#plans.keys()]}`);
      if (this.waiting.length > 0) await this.mine([]);
      let next = until;
      for (const { at } of this.#plans.values()) next = Math.min(next, at);
      if (next === Number.POSITIVE_INFINITY) return;
      const passed = next - this.now;
      // Blocks come every two seconds; where an hour passes nothing depends on their number.
      if (passed > 0) await this.evm.advance(next, passed >= HOUR ? 1 : Math.min(MOST_BLOCKS, Math.ceil(passed / 2)));
      if (next >= until) return;
      for (const [matter, plan] of [...this.#plans]) if (plan.at <= next) await this.#take(matter, plan);
      if (this.waiting.some(({ name }) => name === before)) return;
    }
  }

  /** Has a call of a stage's making mined. @throws Error where it is refused. */
  async must(call: Call): Promise<void> {
    const refusal = await this.refusal(call);
    if (refusal !== undefined) throw new Error(`The stage cannot be set: ${call.name} reverts with ${refusal.name}.`);
    await this.mine([call]);
  }

  async #take(matter: string, plan: Plan): Promise<void> {
    const call = await plan.step();
    let again = typeof call === "object" ? this.now + LATENCY : call;
    if (typeof call === "object" && this.away.has(call.from)) {
      this.#parked.set(matter, plan);
      again = undefined;
    } else if (typeof call === "object") {
      const refusal = await this.refusal(call);
      if (refusal === undefined) {
        this.waiting.push(call);
        if (plan.once) again = undefined;
      } else {
        for (const witness of this.witnesses) witness(call, { gas: 0n, error: refusal.name });
        const pause = PAUSES[plan.refusals++];
        again = pause === undefined ? undefined : (refusal.until ?? this.now + pause - 1) + 1;
      }
    }
    if (again === undefined) this.#plans.delete(matter);
    else plan.at = Math.max(again, this.now + 1);
  }

  #transaction({ from, name, args, value = 0n, data }: Call): Transaction {
    return {
      from,
      to: this.contracts.function(name).address,
      value,
      data: data ?? this.contracts.calldata(name, args),
    };
  }

  #remember(event: Told): void {
    const named = this.events.get(event.name) ?? [];
    named.push(event);
    this.events.set(event.name, named);
    for (const id of IDS.map((name) => event.fields[name])) {
      // Small numbers count different things in different contracts.
      if (String(id).length > 20 && !this.#threads.has(id)) this.#threads.set(id, event.about);
    }
  }

  /** Numbers that look like times to come. */
  #timesOf({ name, fields }: Said): [name: string, time: number][] {
    return Object.entries(fields).flatMap(([field, value]): [string, number][] => {
      const isNumber = typeof value === "number" || typeof value === "bigint";
      return isNumber && value >= this.now && value < this.now + 20 * YEAR ? [[`${name}.${field}`, Number(value)]] : [];
    });
  }
}

/** Arguments, and beside them the fields of their structs, but for a job's many. */
export function flat(args: Fields): Fields {
  const inner = Object.entries(args).map(([name, value]) => {
    const one: unknown = Array.isArray(value) ? value[0] : value;
    return name !== "spec" && typeof one === "object" ? one : {};
  });
  return Object.assign({}, ...inner, args) as Fields;
}
