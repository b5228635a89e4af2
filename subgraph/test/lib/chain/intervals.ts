import type { MarketEvent } from "@conun/sdk/internal";
import { decodeExtension } from "@conun/sdk/protocol";
import type { Table } from "../tables.ts";
import { type Ledger, named, sum } from "./ledger.ts";

const LENGTHS = { HOUR: 3600, DAY: 86_400 } as const;

/** What happened in each hour and day, counted from the market's events and the times of their blocks. */
export function intervalTables({ market, timeOf }: Ledger): Table[] {
  const rows = Object.entries(LENGTHS).flatMap(([length, seconds]) => {
    const groups = Map.groupBy(market.filter(counts), ({ log }) => Math.floor(timeOf(log) / seconds));
    return [...groups].map(([number, events]) => {
      const id = `${length[0]?.toLowerCase()}${number}`;
      return [id, { length, start: number * seconds, ...figuresOf(events, market) }] as const;
    });
  });
  return [{ name: "marketIntervals", rows: new Map(rows) }];
}

/** Whether an event is part of an interval's figures. */
function counts({ name }: MarketEvent): boolean {
  return (
    ["JobPosted", "BatchClaimed", "BatchSettled", "BatchRefunded", "AssignmentRefuted"].includes(name) ||
    name === "AssignmentPaid"
  );
}

function figuresOf(events: readonly MarketEvent[], all: readonly MarketEvent[]) {
  const settled = named(events, "BatchSettled");
  const pooled = named(all, "JobPosted").filter(({ spec }) => decodeExtension(spec).pool !== 0);
  const open = settled.filter((event) => !pooled.some(({ jobId }) => jobId === event.jobId));
  const payouts = sum(named(events, "AssignmentPaid").map(({ earned }) => earned));
  const paid = sum([...settled, ...named(events, "BatchRefunded")].map((event) => event.paid));
  return {
    jobs: named(events, "JobPosted").length,
    batches: settled.length,
    tasks: sum(settled.map((event) => tasksOf(event, all))),
    steps: sum(settled.map(({ totalSteps }) => totalSteps)),
    payouts,
    fees: paid - payouts,
    activeOwners: new Set(named(events, "BatchClaimed").map(({ owner }) => owner)).size,
    medianStepPrice: lowerMedian(open.map((event) => threeDigits(priceOf(event, all)))),
    refutations: named(events, "AssignmentRefuted").length,
  };
}

type Settled = MarketEvent<"BatchSettled">;

/** Tasks of a batch that got a result. */
export function tasksOf({ jobId, batch }: Settled, all: readonly MarketEvent[]): bigint {
  const posted = named(all, "JobPosted").find((event) => event.jobId === jobId);
  if (posted === undefined) throw new Error(`${jobId} was not posted`);
  const { taskCount, batchSize } = posted.spec;
  const left = taskCount - batch * BigInt(batchSize);
  return left < BigInt(batchSize) ? left : BigInt(batchSize);
}

/** What the last claim before a settlement fixed. */
function priceOf({ jobId, batch, log }: Settled, all: readonly MarketEvent[]): bigint {
  const claims = named(all, "BatchClaimed").filter((event) => event.jobId === jobId && event.batch === batch);
  const last = claims.filter((event) => event.log.blockNumber <= log.blockNumber).at(-1);
  if (last === undefined) throw new Error(`batch ${batch} of ${jobId} was not claimed`);
  return last.stepPrice;
}

const threeDigits = (price: bigint): bigint => {
  const digits = String(price);
  return BigInt(digits.slice(0, 3) + "0".repeat(Math.max(0, digits.length - 3)));
};

function lowerMedian(prices: readonly bigint[]): bigint | undefined {
  return prices.toSorted((a, b) => Number(a - b))[Math.ceil(prices.length / 2) - 1];
}
