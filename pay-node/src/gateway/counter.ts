import { ConunError, formatCon } from "@conun/sdk";
import { Quota } from "@conun/sdk/internal/node";
import { payNodeError } from "../errors.ts";
import type { Caller } from "../http/admission.ts";
import { POINTS, QUOTAS } from "../http/limits.ts";
import { comeBack, Problem } from "../problem.ts";
import type { Allowance } from "../seller/allowance.ts";
import { InFlight, idempotencyKeyOf } from "../seller/idempotency.ts";
import { isPaying } from "../seller/payment.ts";
import type { Seller } from "../seller/seller.ts";
import { inToken } from "../seller/tokens.ts";
import type { Held, Sold, Terms } from "../seller/types.ts";
import { bodyOf, paidAnswer } from "./answer.ts";
import { SMALL_RESPONSE_BYTES } from "./limits.ts";
import type { Order } from "./order.ts";
import type { Part, Place, Queue } from "./queue.ts";
import type { Records } from "./records.ts";
import { mostOf, priceOf, type Tariff } from "./tariff.ts";

/** How things stand, as of some seconds ago. */
export interface Standing {
  tariff: Tariff;
  /** Wei of CON in the gateway's account. */
  funds: bigint;
  isStopping: boolean;
}

export interface CounterParts {
  readonly seller: Seller;
  readonly records: Records;
  readonly queue: Queue;
  readonly standing: Standing;
  /** Of jobs that bring nothing, and so cost gas that nobody pays for. */
  readonly failures: Allowance;
  readonly onError: (error: unknown) => void;
}

/** A job's budget holds two workers for each batch, and some more. */
const BUDGET_TIMES_PRICE = 3n;
const BUSY_SECONDS = 5;
const QUIET_MS = 60_000;

/** Strangers' programs that nobody takes do not end the sale of the owner's. */
export const originOf = ({ source }: Order): string => (source.isSent ? "sent" : "named");

/** Sells the results of orders. */
export class Counter {
  readonly #parts: CounterParts;
  readonly #inFlight = new InFlight();
  readonly #unread = new Quota(QUOTAS.responseBytes);
  #poorAt = Number.NEGATIVE_INFINITY;

  constructor(parts: CounterParts) {
    this.#parts = parts;
  }

  /** @throws Problem */
  async sell(request: Request, order: Order, caller: Caller): Promise<Response> {
    const { seller, queue, records } = this.#parts;
    const key = keyOf(request, order);
    const again = this.#paidBefore(request, order, key, caller);
    if (again !== undefined) return again;
    using _running = this.#inFlight.enter(request, order.subject);
    const { tariff } = this.#parts.standing;
    this.#requireRoom(order);
    this.#requireReaders(order.tasks.length * order.outputBytes, caller);
    const terms = this.#termsOf(order, tariff);
    if (!isPaying(request)) return (await seller.hold(request, terms)) as Response;
    using place = queue.place(order);
    const held = await seller.hold(request, terms);
    if (held instanceof Response) return held;
    await using _ = held;
    const part = await this.#compute(place, held, tariff);
    const body = bodyOf(order, part, seller.conun.client);
    records.addAnswer(held.id, key, body);
    return this.#answer(body, await take(held, order, part, tariff), caller);
  }

  #paidBefore(request: Request, { subject }: Order, key: string | undefined, caller: Caller): Response | undefined {
    const { seller, records } = this.#parts;
    const byKey = key === undefined ? undefined : seller.sold(records.saleOf(key) ?? "");
    const sold = byKey ?? (isPaying(request) ? seller.soldTo(request, subject) : undefined);
    const bytes = sold && records.bytesOf(sold.id);
    if (sold === undefined || bytes === undefined) return undefined;
    this.#requireReaders(bytes, caller);
    return this.#answer(records.answerOf(sold.id) as string, sold, caller);
  }

  /** A response stays in memory until its client has read it. @throws Problem */
  #requireReaders(bytes: number, { key }: Caller): void {
    if (bytes <= SMALL_RESPONSE_BYTES || this.#unread.hasRoom(key)) return;
    throw comeBack(BUSY_SECONDS, "BUSY", "Too many large responses have not been read yet.");
  }

  #answer(body: string, sold: Sold, caller: Caller): Response {
    const bytes = Buffer.byteLength(body);
    caller.charge(bytes * POINTS.perResponseByte);
    if (bytes > SMALL_RESPONSE_BYTES) caller.hold(this.#unread, bytes);
    return paidAnswer(body, sold, this.#parts.seller.tokens);
  }

  #requireRoom(order: Order): void {
    const { queue, standing, failures, seller, onError } = this.#parts;
    if (standing.isStopping) throw comeBack(30, "STOPPING", "The gateway is being stopped.");
    if (!queue.hasRoom(order)) throw comeBack(BUSY_SECONDS, "BUSY", "The gateway is full.");
    if (!failures.allows(originOf(order))) throw comeBack(900, "JOBS_FAIL", "Too many jobs have failed of late.");
    const worth = ({ tasks, steps }: Order): bigint => mostOf({ ...standing.tariff, job: 0n }, tasks.length, steps);
    const needed = BUDGET_TIMES_PRICE * queue.unposted.reduce((sum, one) => sum + worth(one), worth(order));
    if (needed <= standing.funds) return;
    if (performance.now() - this.#poorAt >= QUIET_MS) {
      this.#poorAt = performance.now();
      const has = `${seller.address} has ${formatCon(standing.funds)} CON`;
      onError(payNodeError("GATEWAY_FUNDS_LOW", `${has}, and requests need ${formatCon(needed)}.`));
    }
    throw comeBack(60, "FUNDS_LOW", "The gateway cannot pay for a job of this size now.");
  }

  #termsOf({ tasks, steps, subject }: Order, tariff: Tariff): Terms {
    const most = mostOf(tariff, tasks.length, steps);
    return {
      prices: this.#parts.seller.tokens.map((token) => ({ token: token.address, amount: inToken(most, token) })),
      subject,
      description: `Computing on CONUN: ${tasks.length} x up to ${steps} steps`,
      addsGas: true,
      isPublic: true,
    };
  }

  /** Ends the payment where nothing was computed. @throws Problem */
  async #compute(place: Place, held: Held, tariff: Tariff): Promise<Part> {
    const part = await place.compute().catch(async (error: unknown) => {
      if (!isRefusedProgram(error)) return undefined;
      // Finding that out was work, which a stranger could ask for without end.
      const { headers } = await held.take(inToken(tariff.job, held.token));
      throw new Problem(422, "PROGRAM_REFUSED", `${error.message} ${error.hint}`, headers);
    });
    if (part?.results.some((one) => one !== undefined)) return part;
    const headers = { ...(await held.giveBack()), "retry-after": "60" };
    throw new Problem(502, "JOB_FAILED", "No worker produced a result. The payment is refunded.", headers);
  }
}

export const isRefusedProgram = (error: unknown): error is ConunError =>
  error instanceof ConunError && error.code === "PROGRAM_REFUSED";

/** Charges for the tasks that have a result, by their steps, however they ended: workers are paid for traps too. */
function take(held: Held, { steps: limit }: Order, { job, results }: Part, tariff: Tariff): Promise<Sold> {
  const done = results.filter((one) => one !== undefined);
  const steps = done.reduce((sum, one) => sum + one.steps, 0n);
  const used = priceOf(tariff, { tasks: done.length, steps, jobTasks: Number(job.spec.taskCount), limit });
  return held.take(inToken(used, held.token), done.length < results.length);
}

function keyOf(request: Request, { subject }: Order): string | undefined {
  const key = idempotencyKeyOf(request, subject);
  if (key !== undefined || !request.headers.has("idempotency-key")) return key;
  throw new Problem(400, "REQUEST_INVALID", "Idempotency-Key: send a UUID, or 16 to 255 characters.");
}
