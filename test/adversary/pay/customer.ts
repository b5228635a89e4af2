import type { Address } from "../../../sdk/src/protocol/primitives.ts";
import type { Line, Terms } from "../../lib/pay-papers.ts";
import type { Said } from "../chain/contracts.ts";
import type { Step } from "../world/scene.ts";
import { AT, FILLING, HELD, KEYS, POCKET, PURSE, papers, SHOP } from "./cast.ts";
import type { PayScene } from "./scene.ts";
import { balanceOf, stateOf } from "./views.ts";

/** An honest customer, who buys what, where and when the coalition likes. */
export class Customer {
  readonly #scene: PayScene;
  #total = 0n;
  #deposits = 0n;
  /** The payments into the escrow that it has signed, by their hashes. */
  readonly #ordered = new Map<string, Terms>();

  constructor(scene: PayScene) {
    this.#scene = scene;
    scene.open("purse.pay", ({ line, amount }: { line: Line; amount: bigint }) =>
      amount === 0n || this.#total + amount > 2n * FILLING ? undefined : () => this.#pay(line, amount),
    );
    scene.open("purse.fill", ({ amount, collector }: { amount: bigint; collector: Address }) => () => {
      const collectorData = papers.deposit(KEYS.customer, PURSE, amount, collector, this.#deposits++);
      return [{ name: "DepositSigned", fields: { config: PURSE, amount, collector, collectorData } }];
    });
    scene.open("purse.order", ({ paymentInfo, tokenCollector }: { paymentInfo: Terms; tokenCollector: Address }) => {
      if (paymentInfo.payer !== AT.customer || paymentInfo.operator === HELD.operator) return undefined;
      return () => {
        this.#ordered.set(papers.termsHash(paymentInfo), paymentInfo);
        const collectorData = papers.payment(KEYS.customer, paymentInfo, tokenCollector);
        return [{ name: "PaymentSigned", fields: { paymentInfo, tokenCollector, collectorData } }];
      };
    });
  }

  /** Takes back all that it can. */
  leave(): void {
    const scene = this.#scene;
    const from = AT.customer;
    const withdraw: Step = async () => {
      const { balance, totalClaimed, leaving, leavesAt } = await stateOf(scene, PURSE);
      if (leaving > 0n)
        return scene.now < leavesAt ? leavesAt : { from, name: "channels.finalizeWithdraw", args: { config: PURSE } };
      const amount = balance - totalClaimed;
      return amount > 0n ? { from, name: "channels.initiateWithdraw", args: { config: PURSE, amount } } : undefined;
    };
    scene.plan("customer withdraws", scene.now, withdraw);
    scene.planOnce("customer reclaims", HELD.authorizationExpiry, {
      from,
      name: "escrow.reclaim",
      args: { paymentInfo: HELD },
    });
  }

  /** What it has beyond what is left when all that it has signed for is taken. */
  async surplus(): Promise<bigint> {
    const signed = [...this.#ordered.values()].reduce((sum, { maxAmount }) => sum + maxAmount, this.#total);
    return (await balanceOf(this.#scene, AT.customer)) - (POCKET - signed);
  }

  /** It takes the voucher to the hub and the hub's answer to the till, as far as these are honest and there. */
  async #pay(line: Line, amount: bigint): Promise<Said[]> {
    this.#total += amount;
    const { voucher, signature } = papers.claim(KEYS.phone, PURSE, this.#total);
    const answers = await this.#scene.ask("hub.accept", { voucher, signature, line });
    const isAtShop = answers[0] !== undefined && papers.lineId(line) === papers.lineId(SHOP);
    const shown = isAtShop ? await this.#scene.ask("till.show", { ...answers[0]?.fields, amount }) : [];
    return [{ name: "VoucherSigned", fields: { config: PURSE, voucher, signature, amount } }, ...answers, ...shown];
  }
}
