import { toHex } from "@conun/vm";
import { sha256 } from "@noble/hashes/sha2.js";
import { utf8ToBytes } from "@noble/hashes/utils.js";
import type { Client } from "../../client/client.ts";
import { signing } from "../../client/write.ts";
import type { Address, Hex } from "../../protocol/primitives.ts";
import { payError } from "../errors.ts";
import { type PayToken, tokenContract } from "../token.ts";
import { listUnder } from "./chain.ts";
import { MAX_ROWS } from "./format.ts";
import type { Receiver } from "./pay-code.ts";
import { deadEnds, type ListPayment, type RowProblem, receiverOf, refuseRows } from "./payment.ts";

export interface ListOptions {
  readonly token: PayToken;
  /** At most 100,000. */
  readonly payments: readonly ListPayment[];
  /** A payer pays one list under each key. Without it, the same addresses and amounts are paid once. */
  readonly key?: string | undefined;
  /** The client's account if left out. */
  readonly payer?: Address | undefined;
  readonly signal?: AbortSignal | undefined;
}

export interface PlannedRow extends Receiver, Omit<ListPayment, "to"> {
  /** Its place among the payments that were given. */
  readonly payment: number;
}

/** A list that is checked, and not yet paid by this call. */
export interface ListPlan {
  readonly payer: Address;
  readonly token: PayToken;
  readonly total: bigint;
  /** What the payer held when this was planned. */
  readonly balance: bigint;
  /** By their index in the list. */
  readonly rows: readonly PlannedRow[];
  readonly key: Hex;
  /** Digest of token, addresses and amounts. */
  readonly table: Hex;
  /** The list that was paid under this key before. */
  readonly paid: Hex | undefined;
}

const digest = (text: string): Hex => toHex(sha256(utf8ToBytes(text)));
const compare = <T>(a: T, b: T): number => (a < b ? -1 : a > b ? 1 : 0);

/** A key as the contract has it. */
export const listKey = (key: string): Hex => digest(`key ${key}`);

export const tooManyRows = (): Error =>
  payError("LIST_ROWS_INVALID", `A list has at most ${MAX_ROWS.toLocaleString("en")} rows.`, {
    hint: "Cut it into several.",
  });

/** @throws ConunError `LIST_ROWS_INVALID`, `PAY_CONTRACTS_MISSING`. */
export async function planList(client: Client, options: ListOptions): Promise<ListPlan> {
  const { token, payments, payer = signing(client).address, signal } = options;
  if (payments.length > MAX_ROWS) throw tooManyRows();
  const dead = deadEnds(client, token);
  const [rows, problems]: [PlannedRow[], RowProblem[]] = [[], []];
  for (const [payment, { to, amount, message }] of payments.entries()) {
    const receiver = amount > 0n ? receiverOf({ to, message }, dead) : "its amount is not above zero";
    if (typeof receiver === "string") problems.push({ line: payment + 1, text: receiver });
    else rows.push({ ...receiver, amount, message, payment });
  }
  refuseRows(problems, "payment");
  const total = rows.reduce((sum, { amount }) => sum + amount, 0n);
  if (total === 0n) throw payError("LIST_ROWS_INVALID", "The list pays nobody anything.");
  if (total >= 2n ** 128n) throw payError("LIST_ROWS_INVALID", "The amounts add up to more than a list can hold.");
  rows.sort((a, b) => compare(a.to, b.to) || compare(a.amount, b.amount));
  // Without the messages: it is public, and would confirm a guess. A table that was sorted or reworded is the same one.
  const table = digest([token.address.toLowerCase(), ...rows.map(({ to, amount }) => `${to} ${amount}`)].join("\n"));
  const key = options.key === undefined ? table : listKey(options.key);
  const [paid, [balance]] = await Promise.all([
    listUnder(client, { payer, key }, signal),
    tokenContract(client, token.address).read("balanceOf", [payer], { signal }),
  ]);
  return { payer, token, total, balance, rows, key, table, paid };
}
