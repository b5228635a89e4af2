import type { AbiParameter } from "../../../sdk/src/protocol/abi/types.ts";
import { type Fields, fits, Misfit, shapeOf } from "../chain/codec.ts";
import { Filling, subjectOf, subjectsOf } from "../moves/filling.ts";
import type { Order } from "../moves/move.ts";
import type { Call } from "../world/scene.ts";
import { AT, KEYS, type PayCast, PEOPLE, type Person, SHOP } from "./cast.ts";
import { poolOf, SIGNINGS, type Signed } from "./pools.ts";

/** Where events have signatures. */
const SIGNATURES = ["signature", "consent", "collectorData"];

/** Fills calls in the world of payments, with the signatures that the coalition's keys can make or that it has seen. */
export class PayFiller extends Filling {
  readonly #cast: PayCast;
  readonly #by: Person;
  readonly #nth: number;
  readonly #about: Fields;
  /** The arguments that are chosen so far, and the fields of their structs. */
  readonly #chosen: Record<string, unknown> = {};

  constructor(cast: PayCast, by: Person, order: Order, nth: number, subject?: Fields) {
    super(order);
    this.#cast = cast;
    this.#by = by;
    this.#nth = nth;
    const about = subject ?? subjectOf(cast.scene, order);
    // The channels call one thing by two names, and a claim is of all that its voucher says.
    const { channel = about.config, maxClaimableAmount } = { ...about, ...(about.voucher as Fields) };
    this.#about = { ...about, channel, config: about.config ?? channel, maxClaimableAmount };
  }

  async call(): Promise<Call> {
    const { contracts } = this.#cast.scene;
    const name = this.order.call;
    if (!this.#cast.scene.has(name)) throw new Misfit(`There is no ${name}.`);
    const args = this.#fields(contracts.function(name).inputs, "", this.#about);
    return { from: AT[this.#by], name, args, data: contracts.calldata(name, args) };
  }

  #fields(parameters: readonly AbiParameter[], prefix: string, about: Fields): Fields {
    const fields: Record<string, unknown> = {};
    for (const parameter of parameters) {
      const { name } = parameter;
      fields[name] = this.#chosen[name] = this.#value(parameter, prefix + name, about);
    }
    return fields;
  }

  #value(parameter: AbiParameter, path: string, about: Fields): unknown {
    const { name, type, components } = parameter;
    const { element } = shapeOf(parameter);
    if (element !== undefined) return [this.#value(element, path, about)];
    const known = name === "totalClaimed" ? this.#chosen.maxClaimableAmount : about[name];
    const usual = isOf(parameter, known) ? known : undefined;
    if (type === "bytes") return this.#bytes(path, usual);
    const asker = { contracts: this.#cast.scene.contracts, self: AT[this.#by], nth: this.#nth, usual };
    const pool = poolOf(parameter, asker);
    if (pool === undefined) return this.#fields(components ?? [], `${path}.`, { ...about, ...(usual as Fields) });
    const all: Fields = usual === undefined ? pool : { usual, ...pool };
    const value = all[this.choose(path, Object.keys(all))];
    if (!fits(parameter, value)) throw new Misfit(`${name} is out of range.`);
    return value;
  }

  /** By default the right signature, if the coalition has the key; else the event's; else one by the wrong key. */
  #bytes(path: string, usual: unknown): unknown {
    const { scene, coalition } = this.#cast;
    const signing = SIGNINGS.find(([where]) => where.test(`${this.order.call} ${path}`))?.[1];
    const nonce = BigInt((scene.events.get("Deposited")?.length ?? 0) + this.#nth);
    const [whose, sign] = signing?.({ line: SHOP, ...(this.#chosen as unknown as Signed) }, nonce) ?? [];
    const holder = PEOPLE.find((name) => AT[name] === whose && coalition.has(AT[name]));
    const seen = [...scene.events.keys()].flatMap((event) => {
      const newest = subjectsOf(scene, event).at(-1) ?? {};
      const field = SIGNATURES.find((one) => one in newest);
      return field === undefined ? [] : [[`that of ${event}`, () => newest[field]] as const];
    });
    const pool: Readonly<Record<string, () => unknown>> = {
      ...(sign && holder && { right: () => sign(KEYS[holder]) }),
      ...(usual !== undefined && { usual: () => usual }),
      ...(sign && { own: () => sign(KEYS[this.#by]) }),
      none: () => "0x",
      ...Object.fromEntries(seen),
    };
    return pool[this.choose(path, Object.keys(pool))]?.();
  }
}

/** Events have other things under the same names: a line's id, say, where a function takes the line. */
function isOf(parameter: AbiParameter, value: unknown): boolean {
  return fits(parameter, value) && (parameter.components ?? []).every(({ name }) => name in (value as Fields));
}
