import { randomUUID } from "node:crypto";
import { atomically } from "@conun/sdk/internal/database";
import type { PaymentPayload } from "@x402/core/types";
import type { Hold } from "./books.ts";
import { type Desk, headersOf } from "./desk.ts";
import { type Errand, onErrand } from "./facilitator.ts";
import { getGasBudget } from "./gas.ts";
import type { Offer } from "./offers.ts";
import { refOf } from "./outbox.ts";
import { authorizationOf, type TransferPayload } from "./payment.ts";
import { BRING, release } from "./release.ts";
import { type Holding, NoGasForNow, Refusal, type Terms } from "./types.ts";

/** Payments by x402's `exact` and `auth-capture`: a transaction brings each in before the work. */
export class Transfers {
  readonly #desk: Desk;
  /** Authorizations whose transaction is on its way. Once that is mined, the chain refuses them. */
  readonly #bringing = new Set<string>();
  /** Holds that a request has, or that are being released; all others in the books are left over. */
  readonly #taken = new Map<string, Promise<void> | undefined>();

  constructor(desk: Desk) {
    this.#desk = desk;
  }

  /** @throws Refusal, NoGasForNow */
  async hold(payment: PaymentPayload & { payload: TransferPayload }, offer: Offer, terms: Terms): Promise<Holding> {
    const { from: payer, nonce } = authorizationOf(payment.payload);
    if (!this.#desk.failed.allows(payer)) throw new NoGasForNow("Too many payments have failed on the chain.");
    const key = `${payer} ${nonce}`;
    if (this.#bringing.has(key)) throw new Refusal("authorization_in_use", "It pays for another request.");
    this.#bringing.add(key);
    const hold = { id: randomUUID(), scheme: offer.scheme, token: offer.token.address, payer, amount: offer.amount };
    const brought = await this.#bring(payment, hold).finally(() => this.#bringing.delete(key));
    const { books, client } = this.#desk;
    const stays = terms.escrow !== undefined && hold.scheme === "auth-capture";
    const call = stays ? (await client.tx?.record(refOf(hold.id, BRING)))?.data : undefined;
    return {
      escrow: call && { call, until: Number(payment.accepted.extra.captureDeadline) },
      giveBack: () => this.#release(hold).then(() => ({})),
      take: async (due, book) => {
        const isOver = stays || (hold.scheme === "exact" && due === hold.amount);
        try {
          atomically(books.database, () => {
            book();
            if (isOver) books.dropHold(hold.id);
            else books.putHold({ ...hold, due });
          });
        } finally {
          this.#taken.delete(hold.id);
        }
        if (!isOver) void this.#release({ ...hold, due });
        return headersOf({ ...brought, amount: String(due) });
      },
    };
  }

  async #bring(payment: PaymentPayload, hold: Hold) {
    const { facilitator, server, books, failed, excess, client } = this.#desk;
    const verified = await onErrand({}, () => facilitator.verify(payment, payment.accepted));
    if (!verified.isValid) throw new Refusal(verified.invalidReason);
    // An ordinary account exceeds the priced gas only with its first payments; a contract can do so every time.
    if (!excess.allows(hold.payer) && (await client.provider.getCode(hold.payer)) !== "0x") {
      throw new NoGasForNow("Contract wallets have used too much gas today. Pay from an ordinary account.");
    }
    const { priced, cap } = await getGasBudget(client, hold.scheme === "exact" ? "exact" : "auth-capture");
    const errand: Errand = { ref: refOf(hold.id, BRING), gasCap: cap };
    books.putHold(hold);
    this.#taken.set(hold.id, undefined);
    try {
      const bring = () => server.settlePayment(payment, payment.accepted, {}, undefined, undefined, "before-handler");
      const brought = await onErrand(errand, bring);
      if (!brought.success) throw new Refusal(brought.errorReason);
      const unpaid = (errand.receipt?.gasUsed ?? 0n) - priced;
      if (unpaid > 0n) excess.use(hold.payer, Number(unpaid) / Number(priced));
      return brought;
    } catch (error) {
      if (errand.wasReverted) failed.use(hold.payer);
      await this.#release(hold);
      throw error;
    }
  }

  /** Ends the holds that a crash or a failure has left. */
  async sweep(): Promise<void> {
    const left = this.#desk.books.holds().filter(({ id }) => !this.#taken.has(id));
    await Promise.all(left.map((hold) => this.#release(hold)));
  }

  /** Resolves when what is being released now is. */
  async idle(): Promise<void> {
    await Promise.all(this.#taken.values());
  }

  #release(hold: Hold): Promise<void> {
    const { client, books, onError } = this.#desk;
    const released = release(client, hold)
      .then(() => books.dropHold(hold.id))
      .catch(onError)
      .finally(() => this.#taken.delete(hold.id));
    this.#taken.set(hold.id, released);
    return released;
  }
}
