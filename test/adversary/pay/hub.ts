import { id } from "ethers";
import type { Claim, Line } from "../../lib/pay-papers.ts";
import { DAY } from "../world/prices.ts";
import { LATENCY, type Step } from "../world/scene.ts";
import { AT, DOLLAR, KEYS, LINES, lessFee, PEOPLE, POCKET, papers, purseOf } from "./cast.ts";
import type { Act, PayScene } from "./scene.ts";
import { accountOf, balanceOf, stateOf, unsettledOf } from "./views.ts";

const LONGEST_OFF = 7 * DAY;

/** An honest hub, as idle as it may be: it claims only when a purse is being emptied, and at the end. */
export class Hub {
  readonly #scene: PayScene;
  /** The highest voucher of each purse, and the total of each line, by their ids. */
  readonly #vouchers = new Map<string, Claim>();
  readonly #totals = new Map<string, bigint>();
  /** While it is off, and until it has done what is due: when it is back. */
  #backAt: number | undefined;
  #isLeaving = false;

  constructor(scene: PayScene) {
    this.#scene = scene;
    scene.open("hub.accept", (payment: Omit<Claim, "totalClaimed"> & { line: Line }) => this.#accept(payment));
    scene.open("hub.switchOff", () => {
      if (this.isOff) return undefined;
      return () => {
        this.#backAt = scene.now + LONGEST_OFF;
        this.#look();
        return [{ name: "HubOff", fields: { backAt: this.#backAt } }];
      };
    });
    scene.on("WithdrawInitiated", () => this.#look());
  }

  get isOff(): boolean {
    return this.#backAt !== undefined;
  }

  /** Claims everything, and ends its lines. */
  leave(): void {
    const scene = this.#scene;
    this.#isLeaving = true;
    this.#look();
    for (const line of LINES) {
      scene.plan(`hub ends ${line.till}`, scene.now, async () => {
        const { covered, paid, endsAt } = await accountOf(scene, line);
        if (covered === paid) return undefined;
        if (scene.now < endsAt) return endsAt;
        return { from: AT.hub, name: endsAt === 0 ? "lines.giveNotice" : "lines.withdraw", args: { line } };
      });
    }
  }

  /** What it has beyond its own money and all its vouchers, less what merchants have had of its promises. */
  async surplus(): Promise<bigint> {
    let due = [...this.#vouchers.values()].reduce((sum, { totalClaimed }) => sum + totalClaimed, POCKET);
    for (const line of LINES) {
      const [{ paid }, promised] = [await accountOf(this.#scene, line), this.#totals.get(papers.lineId(line)) ?? 0n];
      due -= paid < promised ? paid : promised;
    }
    return (await balanceOf(this.#scene, AT.hub)) - due;
  }

  async #accept({ voucher, signature, line }: Omit<Claim, "totalClaimed"> & { line: Line }): Promise<Act | undefined> {
    const { channel, maxClaimableAmount: signed } = voucher;
    const [purse, lineId] = [papers.channelId(channel), papers.lineId(line)];
    const phone = PEOPLE.find((name) => AT[name] === channel.payerAuthorizer);
    const payer = PEOPLE.find((name) => AT[name] === channel.payer);
    if (this.isOff || phone === undefined || payer === undefined || line.hub !== AT.hub) return undefined;
    if (purse !== papers.channelId(purseOf(AT[payer], AT[phone]))) return undefined;
    const claim = papers.claim(KEYS[phone], channel, signed);
    const amount = signed - (this.#vouchers.get(purse)?.totalClaimed ?? 0n);
    if (claim.signature !== signature || amount <= 0n) return undefined;
    const total = (this.#totals.get(lineId) ?? 0n) + lessFee(amount);
    const { balance, leaving } = await stateOf(this.#scene, channel);
    const { covered, endsAt } = await accountOf(this.#scene, line);
    // What is on its way out may be gone with the next block.
    if (signed > balance - leaving || total > covered || endsAt !== 0) return undefined;
    return () => {
      this.#vouchers.set(purse, claim);
      this.#totals.set(lineId, total);
      const guarantee = papers.guarantee(KEYS.hub, line, total, id(`${purse} ${signed}`));
      return [{ name: "Guaranteed", fields: { line, guarantee, amount, config: channel } }];
    };
  }

  #look = (): void => this.#scene.plan("hub claims", this.#scene.now + LATENCY, this.#duty);

  #duty: Step = async () => {
    const scene = this.#scene;
    if (scene.now < (this.#backAt ?? 0)) return this.#backAt;
    for (const claim of this.#vouchers.values()) {
      const { totalClaimed, leaving } = await stateOf(scene, claim.voucher.channel);
      if (totalClaimed < claim.totalClaimed && (leaving > 0n || this.#isLeaving))
        return { from: AT.hub, name: "channels.claim", args: { voucherClaims: [claim] } };
    }
    this.#backAt = undefined;
    if (!this.#isLeaving || (await unsettledOf(scene, AT.hub)) === 0n) return undefined;
    return { from: AT.hub, name: "channels.settle", args: { receiver: AT.hub, token: DOLLAR } };
  };
}
