import type { AbiItem, AbiParameter } from "../../../sdk/src/protocol/abi/types.ts";
import { NOBODY } from "../../../sdk/src/protocol/primitives.ts";
import type { Fields } from "../chain/codec.ts";
import type { Contracts, Said } from "../chain/contracts.ts";
import { type Call, flat, Scene, type Told } from "../world/scene.ts";

/** What a player does at a desk, and what it signs and says there. */
export type Act = () => Promise<Said[]> | Said[];
/** Looks at what it is asked, and changes nothing: a search asks far more than it has done. Undefined is a refusal. */
export type Desk<Args> = (args: Args) => Promise<Act | undefined> | Act | undefined;

/** Gives what honest players can be asked for an ABI, so that the search calls it as it does contracts. */
export function addDesks(contracts: Contracts): void {
  const of = (name: string) => contracts.function(name).inputs as readonly AbiParameter[];
  const [line, guarantee] = of("lines.collect");
  const [, amount, collector] = of("channels.deposit");
  const [voucher, signature] = of("channels.claim")[0]?.components ?? [];
  const [paymentInfo, , tokenCollector] = of("escrow.authorize");
  const [, to] = of("lines.refund")[2]?.components ?? [];
  const desks = {
    purse: { pay: [line, amount], fill: [amount, collector], order: [paymentInfo, tokenCollector] },
    hub: { accept: [voucher, signature, line], switchOff: [] },
    till: { show: [guarantee, amount], giveBack: [to, amount], stop: [], cutOff: [] },
  };
  for (const [player, functions] of Object.entries(desks)) {
    const abi = Object.entries(functions).map(([name, inputs]) => ({ type: "function", name, inputs }));
    contracts.add(player, NOBODY, abi.map((one) => ({ ...one, stateMutability: "nonpayable" })) as AbiItem[]);
  }
}

/** A chain, and beside it the desks of honest players. All that they sign there is an event: the coalition sees it. */
export class PayScene extends Scene {
  readonly #desks = new Map<string, Desk<never>>();

  open<Args>(name: string, desk: Desk<Args>): void {
    this.#desks.set(name, desk);
  }

  /** Has a desk do what it is asked, if it is open and willing. */
  async ask(name: string, args: Fields): Promise<Said[]> {
    return (await this.#desks.get(name)?.(args as never))?.() ?? [];
  }

  override async refusal(call: Call): ReturnType<Scene["refusal"]> {
    if (!this.#isAtDesk(call)) return super.refusal(call);
    const act = await this.#desks.get(call.name)?.(call.args as never);
    return act === undefined ? { name: "Refused", until: undefined } : undefined;
  }

  override async mine(first: readonly Call[]): Promise<Told[]> {
    if (!first.some(this.#isAtDesk)) return super.mine(first);
    const events: Told[] = [];
    for (const call of first) {
      for (const said of await this.ask(call.name, call.args)) {
        const event = { ...said, address: NOBODY, call, about: flat(said.fields) };
        this.tell(event);
        events.push(event);
      }
    }
    return events;
  }

  #isAtDesk = ({ name }: Call): boolean => this.contracts.function(name).address === NOBODY;
}
