// The real dispatcher, checks, accounts and review of a coordinator, without a chain or a port.
import { DatabaseSync } from "node:sqlite";
import type { Address } from "@conun/sdk";
import { parseConfig } from "../../../worker-node/src/config/load.ts";
import { ExposureReview } from "../../../worker-node/src/fleet/public/exposure-review.ts";
import { openPublicBooks, openPublicFleet, type PublicFleet } from "../../../worker-node/src/fleet/public/open.ts";
import { BURN_ADDRESS } from "../../../worker-node/src/fleet/public/pay/balance.ts";
import type { NodeShare } from "../../../worker-node/src/fleet/public/pay/store.ts";
import { openScheduler } from "../../../worker-node/src/fleet/scheduler.ts";
import { createLog } from "../../../worker-node/src/log.ts";
import { Computer, type Computes } from "../../../worker-node/src/runtime/computer.ts";
import type { Execute } from "../../../worker-node/src/runtime/execute.ts";
import { MIGRATIONS } from "../../../worker-node/src/store/migrations.ts";
import { jobOf, SELF } from "../../../worker-node/test/lib/samples.ts";
import { wait } from "./lapse.ts";
import type { Setting } from "./setting.ts";

type Chain = Pick<ConstructorParameters<typeof ExposureReview>[0], "market" | "results">;

/** Where the further tasks of the time-lapse are booked. */
const LAPSE_JOB = jobOf();

export class Coordinator {
  readonly cores: number;
  readonly computer: Computes;
  readonly fleet: PublicFleet;
  readonly #review: ExposureReview;
  readonly #setting: Setting;
  /** Wei for the further tasks since the last round. */
  readonly #furtherPay = new Map<Address, bigint>();
  /** As of the last round. */
  readonly #checksPassed = new Map<Address, number>();

  constructor(cores: number, setting: Setting, chain: Chain) {
    const { lapse, random: draw, work } = setting;
    const execute: Execute = (task, signal) => wait(work.msOf(task), signal).then(() => work.truth);
    const config = parseConfig({ work: { cores }, public: { enabled: true } });
    const database = new DatabaseSync(":memory:");
    for (const step of MIGRATIONS) database.exec(step);
    const shared = { config, database, draw, log: createLog("silent"), signal: new AbortController().signal };
    const scheduler = openScheduler({
      ...{ ...shared, execute, interpret: execute, alone: new Computer(execute, cores) },
      ...{ gate: { hold: undefined, workingMs: () => performance.now() }, onHubWrong: () => undefined },
    });
    const books = openPublicBooks(database, config.public, lapse.now);
    if (books === undefined) throw new Error("the coordinator has no books");
    this.cores = cores;
    this.computer = scheduler.computer;
    this.fleet = openPublicFleet(books, { ...shared, computer: this.computer, scheduler, isClosed: () => false });
    this.#review = new ExposureReview({ ...shared, ...this.fleet, ...chain, operator: SELF.operator });
    this.#setting = setting;
  }

  /** Credits shares as often again as the time-lapse asks. */
  repeat(shares: readonly NodeShare[]): void {
    const times = BigInt(Math.round(this.#setting.lapse.factor) - 1);
    for (const { node, pay } of shares) {
      if (node !== BURN_ADDRESS) this.#furtherPay.set(node, (this.#furtherPay.get(node) ?? 0n) + times * pay);
    }
  }

  round(): void {
    const { accounts, policy } = this.fleet;
    const shares = [...this.#furtherPay].map(([node, pay]) => ({ node, pay, tasks: 0, steps: 0n }));
    this.#furtherPay.clear();
    accounts.record(LAPSE_JOB, 0n, shares);
    accounts.credit(LAPSE_JOB.id, 0n, ({ pay }) => pay);
    this.#repeatChecks(shares);
    policy.round();
    this.#review.round();
  }

  /** Only checks of nodes that have earned something are repeated, so a new key's first checks are all real. */
  #repeatChecks(shares: readonly NodeShare[]): void {
    const { store } = this.fleet.accounts;
    const accounts = shares.flatMap(({ node }) => {
      const account = store.accounts.get(node);
      if (account === undefined || account.excludedAt !== undefined) return [];
      const further =
        (account.checksPassed - (this.#checksPassed.get(node) ?? account.checksPassed)) *
        (this.#setting.lapse.factor - 1);
      const checksPassed = account.checksPassed + Math.round(further);
      this.#checksPassed.set(node, checksPassed);
      return [{ ...account, checksPassed }];
    });
    store.apply({ accounts });
  }
}
