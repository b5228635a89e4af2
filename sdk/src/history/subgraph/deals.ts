import * as z from "zod/mini";
import { big } from "./fields.ts";
import type { SubgraphView } from "./view.ts";

/** A job that has paid for work, and protocol fees on that. */
export interface Deal {
  /** Wei for 10^9 steps; the middle of a price that rises. */
  readonly stepPrice: bigint;
  /** Wei that left its budget. */
  readonly spent: bigint;
}

const DEALS = {
  text: `query Deals($block: Bytes!, $where: Job_filter!) {
    jobs(block: { hash: $block }, where: $where, first: 1000, orderBy: spent, orderDirection: desc) {
      minStepPrice maxStepPrice spent
    }
  }`,
  data: z.object({ jobs: z.array(z.object({ minStepPrice: big, maxStepPrice: big, spent: big })) }),
};

/**
 * The thousand jobs since a time that have spent most, so that no flood of small ones hides them. Left out are those that
 * pay by the task alone, and those without a budget of their own, which may pay no fees. So are jobs in pools,
 * whose prices face no competition.
 */
export async function askDeals(view: SubgraphView, since: number): Promise<Deal[]> {
  const where = { postedAt_gte: String(since), spent_gt: "0", budget_gt: "0", maxStepPrice_gt: "0", pool: 0 };
  const { jobs } = await view.ask(DEALS, { where });
  return jobs.map(({ minStepPrice, maxStepPrice, spent }) => ({
    stepPrice: (minStepPrice + maxStepPrice) / 2n,
    spent,
  }));
}
