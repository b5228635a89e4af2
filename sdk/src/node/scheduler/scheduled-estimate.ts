// What a job would cost on a lab's scheduler, which bills time, reserves no budget and needs no gas.
import { NOBODY } from "../../protocol/primitives.ts";
import { worthIn } from "../../protocol/rates.ts";
import { weiOfThreadMicros } from "../../protocol/thread-hours.ts";
import type { Estimate } from "../../requester/plan/estimate.ts";
import { guaranteeOf } from "../../runtimes/guarantee.ts";
import { billedThreadsOf } from "../../scheduler/messages.ts";
import { limitsOf, termsOf, type Work } from "./task-terms.ts";

/** A WebAssembly task's time includes its start, which its steps leave out. The first ones also compile the program. */
const START_SECONDS = { job: 60, task: 1 } as const;

/** @param ofMarket The estimate for the same work on the market, which has run its trial. */
export function scheduledEstimate(ofMarket: Estimate, work: Work): Estimate {
  const { tasks, measured, price, readers, storesFiles } = ofMarket;
  const { resources } = termsOf(work);
  const costOf = (seconds: number): bigint => weiOfThreadMicros(billedThreadsOf(resources) * 1e6) * BigInt(seconds);
  const worstCase = costOf(resources.seconds);
  const atLimits = BigInt(tasks) * worstCase;
  const { budget = atLimits } = work.options;
  const most = budget < atLimits ? budget : atLimits;
  const expected = measured === undefined ? most : ofMarket.expected - ofMarket.fees - price.workersGas;
  const starts = costOf(START_SECONDS.job + START_SECONDS.task * tasks);
  const worth = Object.entries(price.worth).map(([currency, { hour }]) => [
    currency,
    { job: worthIn(expected, price.rates, currency), hour },
  ]);
  const suggestedBudget = measured === undefined ? atLimits : ofMarket.suggestedBudget + starts;
  const terms = { batchSize: 1, resolver: NOBODY, bond: 0n, auditRate: 0, budget: work.options.budget ?? 0n };
  const spec = { ...ofMarket.spec, ...terms, limits: limitsOf(termsOf(work), work.program.traits.isDeterministic) };
  return {
    ...{ tasks, batches: BigInt(tasks), spec, measured, storesFiles, ...(readers && { readers }) },
    ...{ worstCase, tiedUp: 0n, expected, fees: 0n, suggestedBudget, gas: { units: 0n, cost: 0n } },
    ...(measured === undefined && {
      unknown: "The tasks' time is not known before they run. Only the time used counts.",
    }),
    price: { ...price, workersGas: 0n, worth: Object.fromEntries(worth) },
    guarantee: guaranteeOf(spec, { isDeterministic: false, isPrivate: work.options.private }),
    auditShare: 0,
    odds: ofMarket.odds,
    notices: [],
  };
}
