import type { PaymentPayload, PaymentRequirements, SettleResponse } from "@x402/core/types";
import { ErrDepositBelowMinDeposit } from "@x402/evm/batch-settlement/server";
import { type Desk, headersOf } from "./desk.ts";
import { type Errand, onErrand } from "./facilitator.ts";
import { getGasBudget } from "./gas.ts";
import type { ChannelPayload } from "./payment.ts";
import { inToken } from "./tokens.ts";
import { type Holding, NoGasForNow, type PaymentHeaders, Refusal, type SellerToken } from "./types.ts";

/** Takings of so many times the gas of a deposit pay for one. */
const EARNED_TIMES_GAS = 10;

type Paying = PaymentPayload & { readonly payload: ChannelPayload };

/** Payments by x402's `batch-settlement`. */
export class Channels {
  readonly #desk: Desk;
  /** x402 has such a lock too, but lets go of it between a deposit and its voucher, and after some time. */
  readonly #busy = new Set<string>();

  constructor(desk: Desk) {
    this.#desk = desk;
  }

  /** @throws Refusal, NoGasForNow */
  async hold(payment: Paying, token: SellerToken): Promise<Holding> {
    const { channelConfig, voucher } = payment.payload;
    const leave = this.#enter(voucher.channelId);
    // x402 deposits after the work, when the payer may have moved the money away.
    const brought = async (): Promise<[Paying, string]> => {
      if (payment.payload.type !== "deposit") return [payment, ""];
      const { transaction } = await this.#deposit(payment, BigInt(payment.payload.deposit.amount), token);
      return [{ ...payment, payload: { type: "voucher", channelConfig, voucher } }, transaction];
    };
    try {
      const [held, transaction] = await brought();
      await onErrand({}, () => this.#verify(held));
      const charge = async (amount: bigint): Promise<PaymentHeaders> =>
        headersOf({ ...(await this.#settle(held, amount).finally(leave)), transaction });
      return {
        giveBack: () => charge(0n),
        take: (amount, book) => {
          const gas = Number(inToken(this.#desk.offers.gas.channel, token));
          this.#desk.free.use(channelConfig.payer, -Number(amount) / (EARNED_TIMES_GAS * Math.max(1, gas)));
          return this.#desk.channels.charging(voucher.channelId, book, () => charge(amount));
        },
      };
    } catch (error) {
      leave();
      throw error;
    }
  }

  /** Gives a payer back what is left in its channel. @throws Refusal, NoGasForNow */
  async refund(payment: Paying): Promise<PaymentHeaders> {
    const leave = this.#enter(payment.payload.voucher.channelId);
    return headersOf(await this.#sendForFree(payment).finally(leave));
  }

  #enter(channelId: string): () => void {
    if (this.#busy.has(channelId)) {
      const advice = "A channel pays for one request at a time: wait for the other one, or take another salt.";
      throw new Refusal("invalid_batch_settlement_evm_channel_busy", advice);
    }
    this.#busy.add(channelId);
    return () => this.#busy.delete(channelId);
  }

  #deposit(payment: Paying, amount: bigint, token: SellerToken): Promise<SettleResponse> {
    const least = this.#desk.offers.leastDeposit(token);
    if (amount < least) {
      const advice = `A deposit is at least ${least} of the token's smallest units: raise the client's spendControls.`;
      throw new Refusal(ErrDepositBelowMinDeposit, advice);
    }
    return this.#sendForFree(payment);
  }

  async #sendForFree(payment: Paying): Promise<SettleResponse> {
    const { free, client } = this.#desk;
    const errand: Errand = { gasCap: (await getGasBudget(client, "channel")).cap };
    const { payer } = payment.payload.channelConfig;
    if (!free.allows(payer)) throw new NoGasForNow("No more deposits and refunds are sent for now.");
    free.use(payer);
    try {
      return await onErrand(errand, () => this.#verify(payment).then(() => this.#settle(payment, 0n)));
    } finally {
      if (errand.receipt === undefined && errand.wasReverted !== true) free.use(payer, -1);
    }
  }

  async #verify(payment: Paying): Promise<void> {
    const { server } = this.#desk;
    const { isValid, invalidReason, extra } = await server.verifyPayment(payment, payment.accepted);
    if (!isValid) throw invalidReason === WITHDRAWAL_PENDING ? beingEmptied() : new Refusal(invalidReason);
    if (Number(extra?.withdrawRequestedAt) === 0 || payment.payload.type === "refund") return;
    await server.createPaymentCancellationDispatcher(payment, payment.accepted).cancel({ reason: "handler_failed" });
    throw beingEmptied();
  }

  async #settle(payment: Paying, amount: bigint): Promise<SettleResponse> {
    const requirements: PaymentRequirements = { ...payment.accepted, amount: String(amount) };
    const settled = await this.#desk.server.settlePayment(payment, requirements);
    if (!settled.success) throw new Refusal(settled.errorReason);
    return settled;
  }
}

/** x402 does not export this reason. */
const WITHDRAWAL_PENDING = "invalid_batch_settlement_evm_withdrawal_pending";

const beingEmptied = (): Refusal =>
  new Refusal("channel_withdrawal_pending", "This channel is being emptied: open one with another salt.");
