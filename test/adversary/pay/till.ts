import { id } from "ethers";
import type { Address } from "../../../sdk/src/protocol/primitives.ts";
import type { Guarantee, Refund } from "../../lib/pay-papers.ts";
import type { Said } from "../chain/contracts.ts";
import { DAY } from "../world/prices.ts";
import { LATENCY, type Step } from "../world/scene.ts";
import { AT, KEYS, lessFee, POCKET, papers, SHOP } from "./cast.ts";
import type { Act, PayScene } from "./scene.ts";
import { type Account, accountOf, balanceOf } from "./views.ts";

/** How long it sells without seeing the chain, and how long it is away after it was cut off or has last sold so. */
const [LONGEST_BLIND, LONGEST_OFF] = [30 * DAY, 31 * DAY];

/** An honest till and its merchant, as idle as they may be: they collect only after notice, and at the end. */
export class Till {
  readonly #scene: PayScene;
  /** All that it has shown as paid, less fees; and the highest total that it holds. */
  #shown = 0n;
  #best: Guarantee | undefined;
  /** Refunds that it has signed, by their ids. */
  readonly #refunds = new Map<string, Refund>();
  /** While it is cut off, and until it has done what is due: what it saw last and when, and when it is back. */
  #away: { readonly seen: Account; readonly seenAt: number; backAt: number } | undefined;
  #hasStopped = false;
  #isLeaving = false;

  constructor(scene: PayScene) {
    this.#scene = scene;
    scene.open("till.show", ({ guarantee, amount }: { guarantee: Guarantee; amount: bigint }) =>
      this.#show(guarantee, amount),
    );
    scene.open("till.giveBack", ({ to, amount }: { to: Address; amount: bigint }) => {
      const left = [...this.#refunds.values()].reduce((sum, one) => sum - one.amount, this.#shown);
      return amount === 0n || amount > left ? undefined : () => this.#giveBack(to, amount);
    });
    scene.open("till.stop", () => (this.#hasStopped ? undefined : () => this.#stop()));
    scene.open("till.cutOff", () => (this.isOff ? undefined : () => this.#cutOff()));
    scene.on("LineNoticeGiven", () => this.#look());
  }

  get isOff(): boolean {
    return this.#away !== undefined;
  }

  leave(): void {
    this.#isLeaving = true;
    this.#look();
  }

  /** What the merchant has beyond all that was shown as paid. A refund that it has signed counts once, if it was paid. */
  async surplus(): Promise<bigint> {
    const own = this.#scene.events.get("LineRefunded")?.filter(({ fields }) => fields.line === papers.lineId(SHOP));
    const paid = [...this.#refunds.values()].filter((refund) => own?.some(({ fields }) => fields.id === refund.id));
    const due = paid.reduce((sum, { amount }) => sum - amount, this.#shown);
    return (await balanceOf(this.#scene, AT.merchant)) - POCKET - due;
  }

  async #show(guarantee: Guarantee, amount: bigint): Promise<Act | undefined> {
    const { now } = this.#scene;
    const { seen, seenAt } = this.#away ?? { seen: await accountOf(this.#scene, SHOP), seenAt: now };
    const best = this.#best !== undefined && this.#best.total >= guarantee.total ? this.#best : guarantee;
    const shown = this.#shown + lessFee(amount);
    if (this.#hasStopped || amount === 0n || shown > best.total || best.total > seen.covered) return undefined;
    if (seen.endsAt !== 0 || now - seenAt > LONGEST_BLIND) return undefined;
    const { total, payment, signature } = guarantee;
    if (papers.guarantee(KEYS.hub, SHOP, total, payment).signature !== signature) return undefined;
    return () => {
      [this.#shown, this.#best] = [shown, best];
      if (this.#away !== undefined) this.#away.backAt = now + LONGEST_OFF;
      return [{ name: "ShownAsPaid", fields: { line: SHOP, guarantee, amount: lessFee(amount) } }];
    };
  }

  /** The till signs for the takings, and the merchant for the case that these are collected. */
  #giveBack(to: Address, amount: bigint): Said[] {
    const what = { id: id(`refund ${this.#refunds.size}`), to, amount };
    this.#refunds.set(what.id, what);
    const [ofTill, ofMerchant] = [KEYS.till, KEYS.merchant].map((key) => papers.refund(key, SHOP, what));
    return [
      { name: "RefundSignedByMerchant", fields: { line: SHOP, what, signature: ofMerchant } },
      { name: "RefundSigned", fields: { line: SHOP, guarantee: this.#best, what, signature: ofTill } },
    ];
  }

  #stop(): Said[] {
    this.#hasStopped = true;
    const total = this.#best?.total ?? 0n;
    return [{ name: "ConsentSigned", fields: { line: SHOP, total, consent: papers.consent(KEYS.till, SHOP, total) } }];
  }

  async #cutOff(): Promise<Said[]> {
    const { now } = this.#scene;
    this.#away = { seen: await accountOf(this.#scene, SHOP), seenAt: now, backAt: now + LONGEST_OFF };
    this.#look();
    return [{ name: "TillCutOff", fields: { line: SHOP, backAt: this.#away.backAt } }];
  }

  #look = (): void => this.#scene.plan("till collects", this.#scene.now + LATENCY, this.#duty);

  #duty: Step = async () => {
    if (this.#away !== undefined && this.#scene.now < this.#away.backAt) return this.#away.backAt;
    const { covered, paid, endsAt } = await accountOf(this.#scene, SHOP);
    const guarantee = this.#best;
    if (guarantee !== undefined && paid < guarantee.total && paid < covered && (endsAt !== 0 || this.#isLeaving))
      return { from: AT.till, name: "lines.collect", args: { line: SHOP, guarantee } };
    this.#away = undefined;
    return undefined;
  };
}
