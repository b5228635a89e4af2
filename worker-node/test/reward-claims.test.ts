import { claimReward, getBalance, getClaimable, getJobState, monthOf, readContract } from "@conun/sdk";
import { expect } from "chai";
import { pino } from "pino";
import { useSimulation } from "../../test/lib/simulation/mocha.ts";
import { createWorker } from "../src/node.ts";
import { primesUpTo, Stage } from "./lib/stage.ts";
import { until } from "./lib/wait.ts";

useSimulation();

const MONTH = 2_592_000;

describe("rewards of past months", function () {
  this.timeout(300_000);
  let stage: Stage;

  before(async () => {
    stage = await Stage.open();
    await stage.staff(1, 2, 10n ** 18n, 1_000n * 10n ** 18n);
  });
  after(() => stage?.close());

  async function toMonth(month: bigint): Promise<void> {
    const now = (await stage.requester.provider.getBlock("latest"))?.timestamp ?? 0;
    await stage.pass(Number(month) * MONTH + 10 - now);
  }

  it("are claimed by the worker, for its owner", async () => {
    const { requester, node, deployment } = stage;
    const month = await readContract(requester, "rewards", "firstMonth", []);
    await toMonth(month);
    const worker = await createWorker({
      ...{ operator: stage.wallet(2), rpc: node.url, deployment, dataDir: stage.folder(), lockDir: stage.folder() },
      config: { work: { cores: 1 }, pay: { withdraw_above: "0" } },
      log: pino({ level: "silent" }),
    });
    try {
      await worker.start();
      const owner = stage.wallet(1).address as `0x${string}`;
      const { jobId } = await stage.post({ inputs: primesUpTo(100), ...stage.provable(), taskFee: 10n ** 15n });
      const status = async () => (await getJobState(requester, { jobId })).batches.get(0n)?.status;
      await until("the result is shown", async () => (await status()) === "revealed" || undefined);
      await stage.pass(31);
      await until("the job is paid", async () => (await status()) === "settled" || undefined);
      await until("what was earned is withdrawn", async () =>
        (await getBalance(requester, { address: owner })) > 0n ? true : undefined,
      );
      const before = await getBalance(requester, { address: owner });
      await toMonth(month + 1n);
      const after = await until("the reward is there", async () => {
        const balance = await getBalance(requester, { address: owner });
        return balance > before ? balance : undefined;
      });
      // Three tenths of the 3 % that were taken off its earnings, and for the only stake a tenth of all 5 % of fees.
      expect(Number(after - before)).to.be.closeTo(9e12 + 5e12, 9e9);
      const now = (await requester.provider.getBlock("latest"))?.timestamp ?? 0;
      expect(monthOf(now)).to.equal(month + 1n);
      expect(await getClaimable(requester, { owner, month })).to.deep.equal({ work: 0n, base: 0n });
      const again = await claimReward(requester, { owner, month }).catch((error) => error);
      expect(again).to.include({ errorName: "AlreadyClaimed" });
    } finally {
      await worker.stop();
    }
  });

  it("are claimed for less in their last month, where they are worth the gas that the chain asks for", async () => {
    const { requester, node, deployment } = stage;
    const month = monthOf((await requester.provider.getBlock("latest"))?.timestamp ?? 0);
    const worker = await createWorker({
      ...{ operator: stage.wallet(2), rpc: node.url, deployment, dataDir: stage.folder(), lockDir: stage.folder() },
      config: { work: { cores: 1 }, pay: { withdraw_above: "1000" }, watch: { coins_per_con: "1000" } },
      log: pino({ level: "silent" }),
    });
    try {
      await worker.start();
      const owner = stage.wallet(1).address as `0x${string}`;
      const { jobId } = await stage.post({ inputs: primesUpTo(100), ...stage.provable(), taskFee: 10n ** 15n });
      const status = async () => (await getJobState(requester, { jobId })).batches.get(0n)?.status;
      await until("the result is shown", async () => (await status()) === "revealed" || undefined);
      await stage.pass(31);
      await until("the job is paid", async () => (await status()) === "settled" || undefined);
      await toMonth(month + 1n);
      const left = async () => (await getClaimable(requester, { owner, month })).work;
      expect((await left()) > 0n).to.equal(true);
      const before = await getBalance(requester, { address: owner });
      await toMonth(month + 2n);
      await until("the reward is claimed", async () => (await left()) === 0n || undefined);
      expect((await getBalance(requester, { address: owner })) > before).to.equal(true);
    } finally {
      await worker.stop();
    }
  });
});
