/** One budget for all jobs of a stream. Amounts are wei. */
import { failure } from "../../errors/failure.ts";
import { formatCon } from "../../protocol/amounts.ts";

export const budgetUsedUp = (budget = 0n): Error =>
  failure("BUDGET_TOO_SMALL", `The budget of ${formatCon(budget)} CON is used up.`);

/** A job's part of the budget. */
export interface Hold {
  /** @param most What the job can cost in the end. Default: its whole budget. */
  charge(spent: bigint, most?: bigint): void;
}

export class StreamBudget {
  readonly #total: bigint | undefined;
  #spent = 0n;
  #most = 0n;

  constructor(total: bigint | undefined) {
    this.#total = total;
  }

  get spent(): bigint {
    return this.#spent;
  }

  /** What the jobs so far can cost in the end. */
  get most(): bigint {
    return this.#most;
  }

  /** What no job can spend; undefined without a budget. */
  get left(): bigint | undefined {
    return this.#total === undefined ? undefined : this.#total - this.#most;
  }

  hold(budget: bigint): Hold {
    let own = { spent: 0n, most: 0n };
    const charge: Hold["charge"] = (spent, most = budget) => {
      this.#spent += spent - own.spent;
      this.#most += most - own.most;
      own = { spent, most };
    };
    charge(0n);
    return { charge };
  }
}
