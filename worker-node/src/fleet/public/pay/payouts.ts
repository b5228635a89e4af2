import { type Address, earlierClients, formatCon, getBalance, type Hex, withdraw, writeContract } from "@conun/sdk";
import { max, sleep } from "@conun/sdk/internal";
import { directLists } from "@conun/sdk/internal/node";
import { Component } from "../../../component.ts";
import type { Shared } from "../../../services/service.ts";
import type { PayoutProblem } from "../../../services/status/extension-status.ts";
import type { NodeAccounts } from "../accounts.ts";
import { totalOf } from "./balance.ts";
import { type Funds, readFunds, shortfall } from "./funds.ts";
import { type PayoutPlan, pauseMs, planPayout } from "./schedule.ts";
import type { NextPayout } from "./store.ts";

/** Between two reads of the owner's funds while nothing is to be paid. */
const IDLE_MS = 60_000;
const KINDS: ReadonlySet<string | undefined> = new Set(["transferFrom", "payout"]);

interface Parts extends Pick<Shared, "account" | "client" | "log" | "signal"> {
  readonly accounts: NodeAccounts;
  readonly finalBlock: () => Promise<number>;
}

const keyOf = (number: number): string => `conun/v1/node-payout/${number}`;

/**
 * Pays what is due through numbered payout lists. The contract takes one list for each number, and the next is planned only
 * when the accounts include all that the chain has. So no crash, failover or restored backup pays anything twice.
 */
export class Payouts extends Component<Parts> {
  #sendAt = 0;
  #readAt = 0;
  /** Why the owner's funds do not cover what is owed. */
  problem: PayoutProblem | undefined;
  /** Whether they do not even cover the next list. */
  isBlocked = false;

  /** Call it before anything is credited. @throws ConunError `PAY_CONTRACTS_MISSING`. */
  async start(): Promise<void> {
    const { payout } = this.parts.accounts.store;
    await (payout === undefined ? this.#beginNumbering() : this.#listOf(payout.payer, payout.number));
  }

  /**
   * @param gasPrice Wei of CON for a unit.
   * @param isCredited Whether all paid batches are credited. Until then, no list is booked that the journal lacks.
   */
  async run(gasPrice: bigint, isCredited = true): Promise<void> {
    const { accounts, client, signal } = this.parts;
    if (accounts.now() < this.#sendAt) return;
    const isIdle = !this.isBlocked && this.#next.list === undefined && this.#plan(gasPrice).payments.length === 0;
    if (isIdle && accounts.now() < this.#readAt) return;
    // An earlier run may have left them.
    while (client.tx?.pending().some(({ kind }) => KINDS.has(kind))) await sleep(client.pollingMs, signal);
    const rows = (await this.#bookPosted(isCredited)) ? await this.#payNext(gasPrice) : 0;
    this.#sendAt = accounts.now() + pauseMs(rows);
  }

  /** @returns How many nodes it paid. */
  async #payNext(gasPrice: bigint): Promise<number> {
    const { account, accounts, client, signal } = this.parts;
    const { operator } = account;
    if (this.#next.payer !== operator) await this.#beginNumbering();

    const { owner } = account.state;
    const funds = owner && (await readFunds(client, owner, operator, signal));
    const balance = await getBalance(client, { address: operator, signal });
    this.#readAt = accounts.now() + IDLE_MS;
    // The operator's own CON are for gas. Any more were taken for this list before a crash.
    const gasFunds = this.#next.gasFunds ?? balance;
    const taken = owner === operator ? 0n : max(0n, balance - gasFunds);
    const plan = this.#plan(gasPrice);
    const missing = totalOf(plan.payments) - taken;
    const isFunded = plan.payments.length > 0 && missing <= 0n;
    this.problem = shortfall(funds, operator, accounts.owed - taken);
    this.isBlocked = !isFunded && shortfall(funds, operator, missing) !== undefined;
    if (this.isBlocked || plan.payments.length === 0) return 0;

    accounts.store.apply({ payout: { ...this.#next, gasFunds, list: undefined, payments: plan.payments } });
    if (funds !== undefined && !isFunded) await this.#take(funds, missing);
    await this.#send(plan);
    await this.#bookPosted(false);
    return plan.payments.length;
  }

  get #next(): NextPayout {
    return this.parts.accounts.store.payout as NextPayout;
  }

  #plan(gasPrice: bigint): PayoutPlan {
    const { accounts } = this.parts;
    return planPayout(accounts.store.accounts.values(), gasPrice, this.#next.remainderAt, accounts.now());
  }

  async #take({ owner, allowance, balance }: Funds, value: bigint): Promise<void> {
    const { account, client, signal } = this.parts;
    if (balance < value) await withdraw(client, { owner, signal });
    if (allowance === undefined) return;
    // Gas is bought first, or it would be bought with the nodes' CON.
    await client.tx?.topUp?.(0n, signal);
    await writeContract(client, "token", "transferFrom", { from: owner, to: account.operator, value }, { signal });
  }

  async #send({ payments, isRemainder }: PayoutPlan): Promise<void> {
    const { accounts, client, log, signal } = this.parts;
    const { getPayToken, payDirectly } = await directLists();
    const token = await getPayToken(client, undefined, { signal });
    const remainderAt = isRemainder ? accounts.now() : this.#next.remainderAt;
    const { hash } = await payDirectly(client, { token, payments, key: keyOf(this.#next.number), signal }, (list) =>
      accounts.store.apply({ payout: { ...this.#next, list, remainderAt } }),
    );
    log.info({ nodes: payments.length, amount: formatCon(totalOf(payments)), tx: hash }, "paid public nodes");
  }

  /** Books the lists that the chain has. False if the last one may still be undone, or must wait for credits. */
  async #bookPosted(isCredited: boolean): Promise<boolean> {
    const { accounts, client, finalBlock, log, signal } = this.parts;
    for (;;) {
      const next = this.#next;
      if ((await this.#listOf(next.payer, next.number)) === undefined) return true;
      const list = await this.#listOf(next.payer, next.number, await finalBlock());
      if (list === undefined) return false;
      let { payments } = next;
      if (list !== next.list) {
        if (!isCredited) return false;
        log.warn({ list }, "the journal lacks a payout that the chain has: reading it from there");
        const [oldest = client] = await earlierClients(client);
        const { block } = oldest.deployment;
        payments = await (await directLists()).paidRows(
          { ...client, deployment: { ...client.deployment, block } },
          list,
          signal,
        );
      }
      accounts.bookPayout(next, payments);
    }
  }

  /** A new journal may have a key that has paid before. Those lists settled accounts that it never had. */
  async #beginNumbering(): Promise<void> {
    const payer = this.parts.account.operator;
    let used = -1;
    let free = 0;
    for (; await this.#listOf(payer, free); free = 2 * free + 1) used = free;
    while (free - used > 1) {
      const middle = Math.floor((used + free) / 2);
      if (await this.#listOf(payer, middle)) used = middle;
      else free = middle;
    }
    this.parts.accounts.store.apply({ payout: { payer, number: free, remainderAt: 0, payments: [] } });
  }

  async #listOf(payer: Address, number: number, block?: number): Promise<Hex | undefined> {
    const { client, signal } = this.parts;
    const { listKey, listUnder } = await directLists();
    return listUnder(client, { payer, key: listKey(keyOf(number)) }, signal, block);
  }
}
