import { timedSeedAbi } from "@conun/contracts";
import { resolverDecision } from "@conun/contracts/internal/deploy";
import { claim, commit, con, createClient, getJobState, type Hex, type JobId } from "@conun/sdk";
import { expect } from "chai";
import { Contract, id, toQuantity, ZeroHash } from "ethers";
import { pino } from "pino";
import { itWithAnvil } from "../../test/lib/chosen-node.ts";
import { useSimulation } from "../../test/lib/simulation/mocha.ts";
import { Account } from "../src/chain/account.ts";
import { Audits } from "../src/chain/audits.ts";
import { ChainClock } from "../src/chain/clock.ts";
import { MarketView } from "../src/chain/market-view.ts";
import { Seeds } from "../src/chain/seeds.ts";
import { createWorker } from "../src/node.ts";
import type { Worker } from "../src/worker.ts";
import { type JobOptions, primesUpTo, Stage } from "./lib/stage.ts";
import { until } from "./lib/wait.ts";

useSimulation();

const [OWNER, OPERATOR, OTHER_OWNER, OTHER] = [1, 2, 3, 4];
const [TICK, TICKS] = [2, 4];
/** Seconds after which all may claim. Stake that is not an hour old is never drawn before. */
const LOTTERY = (TICKS - 1) * TICK;
/** Seconds that a worker waits at most for somebody to take an audit; and for which one can be taken. */
const [PATIENCE, FILL] = [600, 30 * 86_400];

describe("a worker where seeds age by the clock", function () {
  this.timeout(120_000);
  let stage: Stage;
  let worker: Worker | undefined;
  let log = "";

  const start = async (works: boolean): Promise<void> => {
    const dataDir = stage.folder();
    log = "";
    worker = await createWorker({
      ...{ operator: stage.wallet(OPERATOR), rpc: stage.node.url, deployment: stage.deployment, works },
      ...{ dataDir, lockDir: dataDir, log: pino({ level: "debug" }, { write: (line: string) => (log += line) }) },
      config: { work: { cores: 1 } },
    });
    await worker.start();
  };
  /** Blocks in no time. */
  const mine = (blocks: number) => stage.anvil.request("anvil_mine", toQuantity(blocks), "0x0");
  const timeOf = async (block: number) => (await stage.requester.provider.getBlock(block))?.timestamp ?? 0;
  const claimed = (jobId: JobId, slot: number) =>
    until(`slot ${slot} is claimed`, async () => {
      const { timeline } = await getJobState(stage.requester, { jobId });
      return timeline.find((event) => event.name === "BatchClaimed" && event.slot === slot)?.log.blockNumber;
    });

  /** A batch of somebody else that is drawn for an audit while the worker runs, if it is to; and the block of its seed. */
  const drawnBatch = async (works: boolean | undefined, changes: Partial<JobOptions> = {}) => {
    const provable = stage.provable({ auditRate: 1_000_000 });
    const { jobId, spec } = await stage.post({ inputs: primesUpTo(100), ...provable, ...changes });
    await stage.pass(LOTTERY);
    const client = await createClient({
      rpc: stage.node.url,
      signer: stage.wallet(OTHER),
      deployment: stage.deployment,
    });
    try {
      const slot = { batch: 0n, slot: 0 };
      await claim(client, { spec, claims: [slot] });
      if (works !== undefined) await start(works);
      const { receipt } = await commit(client, { jobId, commits: [{ ...slot, commitment: id("anything") as Hex }] });
      return { jobId, block: receipt.blockNumber };
    } finally {
      await client.close();
    }
  };

  before(async () => {
    stage = await Stage.open({}, { lotteryBlocks: TICKS, fillTimeout: FILL }, { seedTick: TICK, hardfork: "osaka" });
    await stage.staff(OWNER, OPERATOR, con("100"), con("1000"));
    await stage.staff(OTHER_OWNER, OTHER, con("100"), con("1000"));
  });
  afterEach(() => worker?.stop());
  after(() => stage?.close());

  itWithAnvil("waits for its turn in a job's lottery by the clock, however many blocks come", async () => {
    await start(true);
    const { jobId } = await stage.post({ inputs: primesUpTo(100), maxReplicas: 1 });
    const { postedBlock } = await getJobState(stage.requester, { jobId });
    await until("ten lotteries of blocks are made", async () => {
      await mine(TICKS);
      return (await stage.requester.provider.getBlockNumber()) > postedBlock + 10 * TICKS || undefined;
    });
    expect((await timeOf(await claimed(jobId, 0))) - (await timeOf(postedBlock))).to.be.at.least(LOTTERY);
    expect(log).to.not.match(/NOT_DRAWN_YET/);
  });

  itWithAnvil("and in that of an audit", async () => {
    const { jobId, block } = await drawnBatch(true);
    await mine(10 * TICKS);
    expect((await timeOf(await claimed(jobId, 1))) - (await timeOf(block))).to.be.at.least(LOTTERY);
    expect(log).to.not.match(/NOT_DRAWN_YET/);
  });

  itWithAnvil("has the seed of an audit that nobody takes kept before the chain forgets it", async () => {
    const { block } = await drawnBatch(false);
    const { provider } = stage.requester;
    const kept = () => new Contract(stage.deployment.seed, timedSeedAbi, provider).getFunction("kept")(block);
    expect(await kept(), "while there is time").to.equal(ZeroHash);
    const value = await until("it is kept", async () => {
      await stage.pass(PATIENCE);
      return (await kept()) === ZeroHash ? undefined : kept();
    });
    expect(value).to.equal((await provider.getBlock(block))?.hash);
  });

  itWithAnvil("stops offering an audit that expired while it was busy", async () => {
    const { jobId, block } = await drawnBatch(undefined);
    const client = stage.requester;
    const [owner, operator] = [OWNER, OPERATOR].map((index) => stage.wallet(index).address);
    const view = new MarketView(operator);
    view.apply((await getJobState(client, { jobId })).timeline, block, undefined);
    const clock = new ChainClock();
    const audits = new Audits(client, new Account(client, operator), clock, new Seeds(client));
    const openAfter = async (seconds) => {
      await stage.pass(seconds);
      const { number, timestamp } = await stage.anvil.request("eth_getBlockByNumber", "latest", false);
      clock.see(Number(timestamp));
      return [...(await audits.open(view.job(jobId), { owner }, Number(number), new AbortController().signal))];
    };
    expect(await openAfter(PATIENCE)).to.deep.equal([0n]);
    expect(await openAfter(FILL)).to.deep.equal([]);
  });

  itWithAnvil("begins the lottery of an audit beside an empty slot, also under a closed resolver", async () => {
    const { jobId } = await drawnBatch(undefined, { replicas: 2, maxReplicas: 2 });
    const { market, timelock, disputeGame } = stage.deployment;
    const { schedule, execute } = resolverDecision("disable", market, disputeGame as Hex);
    for (const data of [schedule(0), execute]) await stage.requester.tx?.send({ to: timelock, data, kind: "disable" });
    await stage.pass(FILL);
    await start(true);
    const block = await claimed(jobId, 2);
    const { timeline } = await getJobState(stage.requester, { jobId });
    const begun = timeline.find(({ name }) => name === "AuditLotteryBegun")?.log.blockNumber ?? block;
    // Its stake is old by now, so it may be drawn in the very next block, within the same second.
    expect(block).to.be.above(begun);
    expect(log).to.include("began the lottery of an audit");
    expect(log).to.not.match(/NOT_DRAWN_YET|RESOLVER_VOID/);
  });
});
