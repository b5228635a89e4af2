// How many requests a worker makes to its RPC address: with nothing to do, with one result that stands, in a market with
// 1,000 open jobs, and while it defends a result. On a chain with blocks of 2 s that is not the development chain. The
// market's contracts are used in each block of the last row. That is the part `public`; `local` has an idle worker on a
// development chain and on a network of one's own. Arguments: parts to run, both if none is named.
import { setTimeout as sleep } from "node:timers/promises";
import { approve, type Conun, con, getGameClock, type Job, type JobSpec, post } from "@conun/sdk";
import { accuseByHand, stranger } from "../test/lib/dispute/affair.ts";
import { forProofs, postProvable } from "../test/lib/dispute/stage.ts";
import { eventsOf, Market, post as postByVotes, STAKE } from "../test/lib/market.ts";
import { mixerInput, TURNS_A_SECOND } from "../test/lib/programs.ts";
import { RpcService } from "../test/lib/rpc/service.ts";
import { until } from "../test/lib/until.ts";
import type { WorkerProcess } from "../test/lib/worker.ts";
import { runParts } from "./lib/parts.ts";
import type { Bench, BenchContext, Row } from "./lib/report.ts";
import { local } from "./rpc/local.ts";

/** Base Sepolia's: one that is no development chain. */
const CHAIN = { chainId: 84_532, blockSeconds: 2 };
/** Seconds for which requests are counted; six polls. */
const SPAN = 96;
/** Seconds after a change before anything is counted. */
const CALM = 48;
const JOBS = 1_000;
const AT_ONCE = 50;
/** For busy machines: what is counted is not what they take. */
const TIMEOUT = { seconds: 900 };

export const run: Bench = (context) => runParts(context.args, Object.entries({ public: onPublic, local }), context);

async function onPublic(context: BenchContext): Promise<Row[]> {
  const market = await Market.open({ minWindow: 10, lotteryBlocks: 0 }, { answerFloor: 900, gameFloor: 1800 }, CHAIN);
  try {
    const service = await RpcService.open(market.node.url);
    market.defer(() => service.stop());
    const requester = await market.requester(con("10000"), market.storage.url, 500);
    const config = { work: ["cores = 1"], price: ['per_task = "0.000000000001"'] };
    const worker = await market.hire({ ...forProofs("worker"), stake: STAKE, rpc: service.url, config });
    await worker.start();
    return await measure(context, { market, requester, service, worker });
  } finally {
    await market.stop();
    market.remove();
  }
}

interface Parts {
  readonly market: Market;
  readonly requester: Conun;
  readonly service: RpcService;
  readonly worker: WorkerProcess;
}

async function measure({ log }: BenchContext, { market, requester, service, worker }: Parts): Promise<Row[]> {
  const count = async (name: string, goal: number | null, note: string): Promise<Row> => {
    await sleep(CALM * 1000);
    const before = new Map(service.asked);
    await sleep(SPAN * 1000);
    const asked = [...service.asked].map(([method, all]) => [method, all - (before.get(method) ?? 0)] as const);
    const total = asked.reduce((sum, [, some]) => sum + some, 0);
    const value = Math.round((total * 3600) / SPAN);
    log(`${name}: ${value} an hour (${asked.filter(([, some]) => some > 0).map((one) => one.join(" "))})`);
    return { name, value, unit: "requests/h", goal, note };
  };
  const rows = [await count("rpc_idle", 300, "nothing held, no open job; every half hour some 22 more")];
  const before = service.total;
  const job = await postProvable({ market, requester });
  const revealed = await until(
    "the result is revealed",
    async () => (await eventsOf(job, "ResultRevealed"))[0],
    TIMEOUT,
  );
  const value = service.total - before;
  rows.push({
    name: "rpc_job",
    value,
    unit: "requests",
    goal: null,
    note: "one batch, from its posting to its reveal",
  });
  rows.push(await count("rpc_one_job", null, "one result stands until its window ends"));
  await postCheap(requester, job);
  rows.push(await count("rpc_1000_jobs", null, "the same, and 1,000 open jobs that pay too little"));
  const seat = { job, batch: 0n, slot: revealed.slot, turn: revealed.turn };
  const { id } = await accuseByHand(market, await stranger(market), seat, 0);
  await until(
    "the worker has opened the game",
    async () => {
      return (await getGameClock(requester.client, { id })).state === "picking";
    },
    TIMEOUT,
  );
  rows.push(await count("rpc_defending", 1500, "one game in which the other side thinks"));
  const quiet = new AbortController();
  const stir = stirMarket(requester, job, quiet.signal);
  rows.push(await count("rpc_defending_lively", 1500, "the same, while a job is posted in each block"));
  quiet.abort();
  await stir;
  const inputs = Array.from({ length: 100 }, (_, i) => mixerInput(2 * TURNS_A_SECOND, i));
  await postByVotes(requester, inputs, { batchSize: 1 });
  rows.push(await count("rpc_working", null, "one batch of some seconds after another"));
  log(`the worker ended with ${await worker.stop()}`);
  return rows;
}

const QUICKLY = { simulate: false, gasLimit: 1_000_000n };

/** A job that pays less than the worker's floor. */
const cheap = ({ spec }: Job, index: number): JobSpec => ({
  ...spec,
  salt: `0x${(index + 1).toString(16).padStart(64, "0")}`,
  taskFee: 1n,
  minStepPrice: 0n,
  maxStepPrice: 0n,
  budget: con("1"),
});

/** Posts as many cheap jobs as there are to be. */
async function postCheap({ client }: Conun, job: Job): Promise<void> {
  await approve(client, { spender: client.deployment.market, amount: con("1") * BigInt(2 * JOBS) });
  for (let first = 0; first < JOBS; first += AT_ONCE) {
    const some = Array.from({ length: AT_ONCE }, (_, i) => cheap(job, first + i));
    await Promise.all(some.map((spec) => post(client, { spec, hint: job.hint, ...QUICKLY })));
  }
}

/** Posts one cheap job after another. */
async function stirMarket({ client }: Conun, job: Job, signal: AbortSignal): Promise<void> {
  for (let index = JOBS; index < 2 * JOBS && !signal.aborted; index++) {
    await post(client, { spec: cheap(job, index), hint: job.hint, ...QUICKLY });
  }
}
