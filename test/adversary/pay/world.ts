import { hash } from "node:crypto";
import type { Channel, Line } from "../../lib/pay-papers.ts";
import type { Fields } from "../chain/codec.ts";
import { Episode, type Worlds } from "../episode.ts";
import { NOISE } from "../moves/invent.ts";
import type { Order } from "../moves/move.ts";
import type { Verdict } from "../verdict/verdict.ts";
import type { Member } from "../world/accounts.ts";
import { CON } from "../world/prices.ts";
import type { Setting } from "../world/setting.ts";
import { AT, FILLING, KEYS, lessFee, lineOf, type PayCast, type Person, papers, purseOf, SHOP, USD } from "./cast.ts";
import { payContracts } from "./code.ts";
import { Customer } from "./customer.ts";
import { PayFiller } from "./fill.ts";
import { Hub } from "./hub.ts";
import { PayScene } from "./scene.ts";
import { buildPayStage, type PayStage } from "./stage.ts";
import { Till } from "./till.ts";
import { reservesOf } from "./views.ts";

/** Ann and Bob are customers and merchants of the hub. */
export const COALITIONS: readonly (readonly Member[])[] = [["ann"], ["ann", "bob"], ["hub"], ["hub", "ann"]];

/** Payments in shops, and one on the web. @param broken A rule that the contracts are without. */
export function payWorlds(broken?: string): Worlds {
  const contracts = payContracts(broken);
  let stage: PayStage | undefined;
  return {
    name: `pay-${hash("sha256", contracts.map(({ code }) => code).join()).slice(0, 8)}`,
    draw: (random) => ({ world: "pay", coalition: random.pick(COALITIONS) }),
    async begin(setting) {
      stage ??= await buildPayStage(contracts);
      await stage.reset();
      const episode = new PayEpisode(stage, setting);
      await openShop(episode.cast);
      return episode;
    },
  };
}

/** The customer has bought at the shop and Ann from Bob, and the shop has signed a refund. Nothing of it is on the chain. */
async function openShop({ scene, coalition }: PayCast): Promise<void> {
  const ask = (name: string, args: Fields) => scene.mine([{ from: AT.customer, name, args }]);
  const amount = 10n * USD;
  await ask("purse.pay", { line: SHOP, amount });
  if (coalition.has(AT.hub))
    await ask("till.show", { guarantee: papers.guarantee(KEYS.hub, SHOP, lessFee(amount)), amount });
  await ask("hub.accept", { ...papers.claim(KEYS.ann, purseOf(AT.ann), amount), line: lineOf(AT.bob) });
  await ask("till.giveBack", { to: AT.bob, amount: USD });
}

class PayEpisode extends Episode {
  readonly cast: PayCast;
  readonly #players: { readonly till: Till; readonly customer: Customer; readonly hub?: Hub };

  constructor({ evm, contracts, history }: PayStage, setting: Setting) {
    super();
    const scene = new PayScene(evm, contracts, history);
    const coalition = new Set(setting.coalition.map((member) => AT[member as Person]));
    this.cast = { scene, setting, coalition };
    const hub = coalition.has(AT.hub) ? {} : { hub: new Hub(scene) };
    this.#players = { till: new Till(scene), customer: new Customer(scene), ...hub };
  }

  filler(by: Member, order: Order, nth = 0, subject?: Fields): PayFiller {
    return new PayFiller(this.cast, by as Person, order, nth, subject);
  }

  /** Events, with who caused them, whose line or purse they are about, and what is at stake just then. */
  features(): ReadonlySet<string> {
    const { scene, coalition } = this.cast;
    const { till, hub } = this.#players;
    const features = new Set<string>();
    scene.on<Fields>("*", (about, { name, call }) => {
      if (NOISE.includes(name)) return;
      const { merchant } = { ...(about.line as Line), ...(call.args.line as Line) };
      const channel = (about.config ?? (about.voucher as Fields | undefined)?.channel) as Channel | undefined;
      const words = [
        coalition.has(call.from) ? "own" : "other",
        name,
        merchant === AT.merchant && `at the shop${till.isOff ? " that is off" : ""}`,
        channel?.payer === AT.customer && "of the customer",
        channel !== undefined && channel.receiver === AT.hub && "with the hub",
        about.amount === FILLING && "of all",
        channel !== undefined && hub?.isOff && "while the hub is off",
      ];
      features.add(words.filter(Boolean).join(" "));
    });
    return features;
  }

  /** Honest players take all that they can get. What they lack then is a find whatever it has cost, and if it is a unit. */
  async end(): Promise<Verdict> {
    const { scene } = this.cast;
    for (const player of Object.values(this.#players)) player.leave();
    await scene.run();
    const surpluses = await reservesOf(scene);
    for (const [name, player] of Object.entries(this.#players)) surpluses.push([name, await player.surplus()]);
    return { gain: 0n, others: new Map(surpluses.map(([name, units]) => [name, units * CON])) };
  }
}
