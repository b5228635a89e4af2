import { CON, describeError, getGasTariff, LOCAL_CHAIN_ID } from "@conun/sdk";
import type { GasTariff } from "@conun/sdk/internal";
import { steadyNow } from "@conun/sdk/internal";
import { gasInCon, hasMembers } from "@conun/sdk/protocol";
import { Component } from "../../../component.ts";
import type { Service, Shared } from "../../../services/service.ts";
import type { LiveFigures, PayoutProblem, PublicStatus } from "../../../services/status/extension-status.ts";
import { admittedOf } from "../../out.ts";
import type { NodeAccounts } from "../accounts.ts";
import { Crediting } from "./crediting.ts";
import { Payouts } from "./payouts.ts";
import { exclusionsOf, totalsOf } from "./report.ts";
import { minPayout } from "./schedule.ts";

const RUN_MS = 2_000;
const RETRY_MS = 10_000;
const UPKEEP_MS = 60_000;
/** Payouts count as blocked after failing or waiting for this long. */
const STUCK_MS = 300_000;
/** Blocks after which a public chain is taken to be final. Every endpoint still has their state. */
const PUBLIC_DEPTH = 64;
/** Wei of CON for a unit of gas on a public chain that names no price of CON: Base's usual. */
const ASSUMED_GAS_PRICE = CON / 2_000_000n;

interface Parts
  extends Pick<Shared, "account" | "client" | "costs" | "dataDir" | "log" | "market" | "notes" | "signal"> {
  readonly accounts: NodeAccounts;
  /** Undefined if the worker accepts no public nodes any more, and only pays what it owes. */
  readonly live: (() => LiveFigures) | undefined;
}

/** Credits and pays public nodes, beside the worker's rounds. */
export class NodePay extends Component<Parts> implements Service {
  readonly #isPublicChain = this.parts.client.chainId !== LOCAL_CHAIN_ID && !hasMembers(this.parts.client.deployment);
  readonly #finalBlock = async (): Promise<number> =>
    Math.max(0, (await this.parts.client.provider.getBlockNumber()) - (this.#isPublicChain ? PUBLIC_DEPTH : 0));
  readonly #crediting = new Crediting({ ...this.parts, finalBlock: this.#finalBlock });
  readonly #payouts = new Payouts({ ...this.parts, finalBlock: this.#finalBlock });
  #tariff: GasTariff | undefined;
  #runAt = 0;
  #upkeepAt = 0;
  /** When the first of the runs began that have not succeeded. */
  #tryingSince = Number.POSITIVE_INFINITY;
  #error: string | undefined;
  #loggedTodo: string | undefined;

  /** @throws ConunError `PAY_CONTRACTS_MISSING`. */
  async start(): Promise<void> {
    this.#crediting.noteAllotments();
    await this.#payouts.start();
    await this.#upkeep();
  }

  round(): void {
    const { accounts, log } = this.parts;
    this.#crediting.noteAllotments();
    accounts.isPayoutBlocked = this.#payouts.isBlocked || this.#isStuck;
    const problem = this.#problem;
    if (problem !== undefined && problem.todo !== this.#loggedTodo) log.warn({ hint: problem.todo }, problem.what);
    this.#loggedTodo = problem?.todo;
    if (steadyNow() >= this.#runAt) void this.#run();
  }

  status(): PublicStatus {
    const { accounts, live } = this.parts;
    return { ...totalsOf(accounts.store), live: live?.(), problem: this.#problem };
  }

  get #isStuck(): boolean {
    return steadyNow() > this.#tryingSince + STUCK_MS;
  }

  get #problem(): PayoutProblem | undefined {
    const { accounts, live } = this.parts;
    if (live === undefined && accounts.owed === 0n) return undefined;
    if (!this.#isStuck) return this.#payouts.problem;
    const what = `Payouts to public nodes are stuck: ${this.#error ?? "a transaction or request is still waiting."}`;
    return { what, todo: "Check the log, and run: conun-worker doctor" };
  }

  get #gasPrice(): bigint {
    if (this.#tariff !== undefined) return gasInCon(1n, this.#tariff);
    return this.#isPublicChain ? ASSUMED_GAS_PRICE : 0n;
  }

  async #run(): Promise<void> {
    const { accounts, dataDir, log, signal } = this.parts;
    this.#runAt = Number.POSITIVE_INFINITY;
    this.#tryingSince = Math.min(this.#tryingSince, steadyNow());
    try {
      for (const { seat } of admittedOf(dataDir, exclusionsOf(accounts.store))) accounts.admit(seat);
      if (steadyNow() >= this.#upkeepAt) await this.#upkeep();
      // In this order: a restored journal must have its credits before the payouts that were made for them.
      const [credits] = await Promise.allSettled([this.#crediting.run(this.#tariff)]);
      signal.throwIfAborted();
      await this.#payouts.run(this.#gasPrice, credits.status === "fulfilled");
      if (credits.status === "rejected") throw credits.reason;
      this.#tryingSince = Number.POSITIVE_INFINITY;
      this.#error = undefined;
      this.#runAt = steadyNow() + RUN_MS;
    } catch (error) {
      if (signal.aborted) return;
      const described = describeError(error);
      if (described.message !== this.#error) log.warn({ error: described }, "public nodes were not paid; trying again");
      this.#error = described.message;
      this.#runAt = steadyNow() + RETRY_MS;
    }
  }

  async #upkeep(): Promise<void> {
    const { accounts, client, costs } = this.parts;
    const { coinsPerCon } = costs.basis;
    accounts.age();
    this.#tariff = coinsPerCon === undefined ? undefined : await getGasTariff(client, coinsPerCon);
    accounts.minPayout = minPayout(this.#gasPrice);
    this.#upkeepAt = steadyNow() + UPKEEP_MS;
  }
}
