// What a job costs on chain: the gas of all its transactions, from posting to payment. Every slot that is touched was in
// use before, results are 32 bytes, hints are as long as real ones, approvals and staking are not counted; the chain holds
// no lotteries, but for `single_lottery` and `single_usual`. Values and goals are by the prices of `osaka`, with those of
// `amsterdam` beside them. Where the gas goes: docs/design/gas.md.
import type { Hardfork } from "../test/lib/hardfork.ts";
import { GasBench, type Steps, total } from "./gas/measure.ts";
import { measureSale } from "./gas/sale.ts";
import type { Bench, Report, Row } from "./lib/report.ts";

const gas = (name: string, value: number, goal: number | null, unit = "gas"): Row => ({
  name,
  value: Math.round(value * 100) / 100,
  unit,
  goal,
});

/** The total against its goal, then each transaction. */
const withSteps = (name: string, steps: Steps, goal: number | null): Row[] => [
  gas(name, total(steps), goal),
  ...numbered(steps).map(([step, used]) => gas(`${name}.${step}`, used, null)),
];

/** Steps that happen several times get numbers. */
function numbered(steps: Steps): Steps {
  const seen = new Map<string, number>();
  return steps.map(([step, used]) => {
    const count = (seen.get(step) ?? 0) + 1;
    seen.set(step, count);
    return [steps.filter(([other]) => other === step).length > 1 ? `${step}${count}` : step, used];
  });
}

/** Batches that one call takes along in `batch_marginal`; a worker sends up to 16. */
const TOGETHER = 10;

/** Measures all figures by the prices of one hardfork. */
export async function measureGas(
  hardfork: Hardfork,
  log: (line: string) => void = () => undefined,
  signal?: AbortSignal,
): Promise<Report> {
  const bench = await GasBench.start(hardfork);
  const note = (line: string): void => {
    signal?.throwIfAborted();
    log(`${hardfork}: ${line}`);
  };
  try {
    note("single tasks");
    const single = withSteps("single", await bench.single(), null);
    const prepaid = withSteps("single_prepaid", await bench.singlePrepaid(), 300_000);
    const long = withSteps("single_long", await bench.singleLong(), 380_000);
    const delivered = withSteps("single_delivered", await bench.singleDelivered(), null);
    note("a single task whose result can be challenged");
    const optimistic = withSteps("single_optimistic", await bench.singleOptimistic(), 320_000);
    note("a single task where a lottery is held");
    const drawn = withSteps("single_lottery", await onChainWithLottery(hardfork, (held) => held.single()), null);
    const usual = withSteps("single_usual", await onChainWithLottery(hardfork, (held) => held.singleUsual()), null);
    note("batches of one task");
    const together = withSteps("batch_marginal", await bench.marginal(TOGETHER), 114_000);
    const pairs = withSteps("batch_marginal_pair", await bench.marginal(2), null);
    const alone = withSteps("batch_marginal_alone", await bench.marginal(1), null);
    note("batches of many tasks");
    const hundred = await bench.batch(100, 3);
    const thousand = await bench.batch(1000, 1);
    const judged = await bench.batchOptimistic(1000);
    note("withdrawing");
    const withdraw = await bench.withdrawAfter(100);
    note("the sale, and rewards");
    const sale = await measureSale(hardfork);
    const [firstReward, laterReward] = await bench.rewards();
    return {
      rows: [
        ...single,
        ...prepaid,
        ...long,
        ...delivered,
        ...optimistic,
        ...drawn,
        ...usual,
        ...together,
        ...pairs,
        ...alone,
        gas("batch100x3", total(hundred) / 100, 12_000, "gas/task"),
        ...withSteps("batch100x3.batch", hundred, null),
        gas("batch1000", total(thousand) / 1000, 340, "gas/task"),
        ...withSteps("batch1000.batch", thousand, null),
        gas("batch1000_optimistic", total(judged) / 1000, 500, "gas/task"),
        ...withSteps("batch1000_optimistic.batch", judged, null),
        gas("withdraw100", total(withdraw), 60_000),
        gas("purchase", sale.coins, 150_000),
        gas("purchase_stablecoin", sale.dollars, 150_000),
        gas("purchase_claim", sale.claim, 90_000),
        gas("reward", firstReward, 120_000),
        gas("reward_later", laterReward, 120_000),
      ],
    };
  } finally {
    await bench.close();
  }
}

/** Lotteries as on a public network. */
async function onChainWithLottery(hardfork: Hardfork, measure: (bench: GasBench) => Promise<Steps>): Promise<Steps> {
  const bench = await GasBench.start(hardfork, 128);
  try {
    return await measure(bench);
  } finally {
    await bench.close();
  }
}

/** What a job, and a further batch by itself, are to stay below by `amsterdam`. */
const DEAR_GOALS: Readonly<Record<string, number>> = { single: 400_000, batch_marginal_alone: 400_000 };

export const run: Bench = async ({ log, signal }) => {
  const { rows } = await measureGas("osaka", log, signal);
  const dear = new Map((await measureGas("amsterdam", log, signal)).rows.map(({ name, value }) => [name, value]));
  return {
    rows: rows.map((row) => {
      const goal = DEAR_GOALS[row.name]?.toLocaleString("en");
      const values = { osaka: row.value, amsterdam: dear.get(row.name) as number };
      return { ...row, values, ...(goal === undefined ? {} : { note: `goal by amsterdam: ${goal}` }) };
    }),
  };
};
