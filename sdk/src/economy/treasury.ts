import { requireEvent } from "../client/actions/event.ts";
import type { Client } from "../client/client.ts";
import { eventsNamed } from "../client/events/logs.ts";
import { type ReadOptions, readContract } from "../client/read.ts";
import { type WriteOptions, type Written, writeContract } from "../client/write.ts";
import type { PaymentStatus, Purpose } from "../protocol/economy.ts";
import type { Address, Hex } from "../protocol/primitives.ts";
import { type Asset, getAsset } from "./assets.ts";

/** Money that somebody may spend. Times are unix seconds. */
export interface Budget {
  readonly id: bigint;
  /** Announces its payments. */
  readonly spender: Address;
  readonly asset: Asset;
  readonly purpose: Purpose;
  readonly from: number;
  readonly until: number;
  /** In the asset's least unit; zero once it is closed. */
  readonly limit: bigint;
  /** What was paid or announced. */
  readonly spent: bigint;
}

/** A payment of the treasury, public a week before it is made. */
export interface Payment {
  readonly id: bigint;
  readonly budget: bigint;
  readonly to: Address;
  readonly amount: bigint;
  readonly status: PaymentStatus;
  /** From when on anybody can have it made, in unix seconds. */
  readonly readyAt: number;
  /** Digest of the document that it rests on. */
  readonly digest: Hex;
  /** Where to read that document: a stranger's text. */
  readonly hint: string;
}

/** How many there are to show, the newest ones. */
interface Newest extends ReadOptions {
  /** 100 if left out. */
  readonly limit?: number | undefined;
}

const newest = (count: bigint, limit = 100): bigint[] => {
  const shown = Math.min(Number(count), limit);
  return Array.from({ length: shown }, (_, i) => count - 1n - BigInt(i));
};

/**
 * The treasury's budgets, the newest first.
 * @throws ConunError `DEPLOYMENT_UNKNOWN` where there is no treasury.
 */
export async function getBudgets(client: Client, { limit, ...options }: Newest = {}): Promise<readonly Budget[]> {
  const count = await readContract(client, "treasury", "budgetCount", {}, options);
  return Promise.all(
    newest(count, limit).map(async (id) => {
      const budget = await readContract(client, "treasury", "budget", { id }, options);
      const asset = await getAsset(client, { address: budget.asset, ...options });
      const times = { from: Number(budget.from), until: budget.until };
      return { ...budget, ...times, id, asset };
    }),
  );
}

/**
 * The treasury's payments with their documents, the newest first.
 * @param options `known`: the documents, as a subgraph names them for instance; past events are looked through only where
 * one is missing.
 * @example const due = (await getPayments(client)).filter(({ status }) => status === "announced");
 */
export async function getPayments(
  client: Client,
  {
    limit,
    known = [],
    ...options
  }: Newest & { readonly known?: readonly Pick<Payment, "id" | "digest" | "hint">[] | undefined } = {},
): Promise<readonly Payment[]> {
  const ids = newest(await readContract(client, "treasury", "paymentCount", {}, options), limit);
  const documents = new Map<bigint, Pick<Payment, "digest" | "hint">>(known.map((one) => [one.id, one]));
  const missing = ids.filter((id) => !documents.has(id));
  const span = { fromBlock: client.deployment.block, toBlock: options.block, signal: options.signal };
  if (missing.length > 0) {
    for await (const event of eventsNamed(client, "treasury", ["PaymentAnnounced"], [missing], span)) {
      documents.set(event.payment, event);
    }
  }
  return Promise.all(
    ids.map(async (id) => {
      const payment = await readContract(client, "treasury", "payment", { payment_: id }, options);
      const { digest, hint } = documents.get(id) as Pick<Payment, "digest" | "hint">;
      return { ...payment, id, budget: BigInt(payment.budget), digest, hint };
    }),
  );
}

/**
 * Announces a payment out of a budget; only its spender. It can be made a week later.
 * `digest` is that of the document that it rests on, `hint` says where to read it.
 * @throws ConunError ContractError `NotAllowed`, `BudgetNotOpen`, `BudgetExceeded`, `PaymentToItself`.
 * @example const { id } = await announcePayment(client, { budget: 0n, to, amount, digest, hint: "ipfs://bafy..." });
 */
export async function announcePayment(
  client: Client,
  parameters: WriteOptions & Pick<Payment, "budget" | "to" | "amount" | "digest" | "hint">,
): Promise<Written<"treasury"> & { readonly id: bigint }> {
  const { budget: id, to, amount, digest, hint } = parameters;
  const written = await writeContract(client, "treasury", "announce", { id, to, amount, digest, hint }, parameters);
  return { ...written, id: requireEvent(written.events, "PaymentAnnounced").payment };
}

/**
 * Makes a payment that was announced a week ago; anyone may call.
 * @throws ConunError ContractError `NoticeNotOver`, `PaymentLapsed`, `PaymentNotAnnounced`.
 */
export function makePayment(
  client: Client,
  parameters: WriteOptions & { readonly id: bigint },
): Promise<Written<"treasury">> {
  return writeContract(client, "treasury", "pay", { payment_: parameters.id }, parameters);
}

/**
 * Takes back a payment that was not made: its spender, the council within its term, anyone once it lapsed.
 * @throws ConunError ContractError `NotAllowed`, `PaymentNotAnnounced`.
 */
export function cancelPayment(
  client: Client,
  parameters: WriteOptions & { readonly id: bigint },
): Promise<Written<"treasury">> {
  return writeContract(client, "treasury", "cancel", { payment_: parameters.id }, parameters);
}
