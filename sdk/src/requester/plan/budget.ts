import { ConunError } from "../../errors/error.ts";
import { failure } from "../../errors/failure.ts";
import { CON, ceilDiv, formatCon, min } from "../../protocol/amounts.ts";
import type { Measurement } from "../local/measure.ts";
import type { CostEstimate } from "./cost.ts";
import { isSponsored } from "./plan.ts";
import { type Plan, planWithCost } from "./work.ts";

/** Whether a given budget would be refused by what is known so far. Further measuring can change that. */
export function mayBeTooSmall(...[options, work, chain, identity]: Parameters<typeof planWithCost>): boolean {
  if (options.budget === undefined) return false;
  try {
    requireEnough(planWithCost(options, work, chain, identity), work.measured);
    return false;
  } catch (error) {
    if (error instanceof ConunError) return true;
    throw error;
  }
}

/** Throws `BUDGET_TOO_SMALL` for a budget that would end before the job does. */
export function requireEnough({ spec, cost }: Plan, measured: Measurement | undefined): void {
  if (isSponsored(spec)) return;
  const { budget } = spec;
  if (budget < cost.worstCase) throw tooSmall(budget, cost, "one batch may cost in the worst case", cost.worstCase);
  if (measured !== undefined && !measured.cut && budget < cost.expected) {
    throw tooSmall(budget, cost, "the job will cost by the tasks measured here", cost.expected);
  }
}

/** Wei as CON with four significant digits, rounded up so that a budget copied from it is enough. */
export function roundedUp(wei: bigint): string {
  const unit = min(CON, 10n ** BigInt(Math.max(0, String(wei).length - 4)));
  return formatCon(ceilDiv(wei, unit) * unit);
}

function tooSmall(budget: bigint, cost: CostEstimate, what: string, needed: bigint): Error {
  return failure(
    "BUDGET_TOO_SMALL",
    `The budget of ${formatCon(budget)} CON is below the ${roundedUp(needed)} CON that ${what}.`,
    {
      hint: `Give ${roundedUp(cost.suggestedBudget)} CON: you pay only for what the job uses, and the unspent part is refunded. Or lower step limit, price, replicas or batch size.`,
      details: { budget, needed, suggestedBudget: cost.suggestedBudget },
    },
  );
}
