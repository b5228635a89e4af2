import { existsSync } from "node:fs";
import { join } from "node:path";
import { type Conun, con } from "@conun/sdk";
import { expect } from "chai";
import { deriveRunKey } from "../../sdk/src/requester/segments/key.ts";
import { TestGroup } from "../../storage-node/test/group.ts";
import { forProofs } from "../lib/dispute/stage.ts";
import {
  BUDGET,
  expectRefunded,
  expectResults,
  FEE,
  followed,
  inputOf,
  JOB,
  PROGRAM,
  when,
  withRelay,
} from "../lib/long-runs.ts";
import { describeScenarios } from "../lib/scenario.ts";
import { useSimulation } from "../lib/simulation/mocha.ts";
import { until } from "../lib/until.ts";
import type { WorkerProcess } from "../lib/worker.ts";

useSimulation();

describeScenarios("long runs in trouble", con("1"), (stage) => {
  let conun: Conun;
  let worker: WorkerProcess;

  before(async () => {
    ({ conun, worker } = await withRelay(stage().market));
  });

  it("one service of a group drives a run", async () => {
    const { market } = stage();
    const group = new TestGroup({ relay: () => ({ rpc: market.node.url, deployment: market.deployment }) });
    try {
      const members = await group.add(2);
      const owner = await market.requester(con("10"), members[0].url);
      const inputs = [inputOf(2)];
      const job = await owner.map(PROGRAM, inputs, JOB);
      const run = await owner.startLongRun(job, { budget: 1n });
      const handed = { jobId: job.id, fromBlock: 0, key: await deriveRunKey(job, undefined) };
      expect(await members[1].client.relayRun(handed, { mayReceive: () => true })).to.equal(true);
      const hasKey = () => members.map(({ dataDir }) => existsSync(join(dataDir, "runs", `${job.id}.json`)));
      expect(hasKey()).to.deep.equal([true, false]);
      await members[0].stop();
      await members[1].client.relayRun(handed, { mayReceive: () => true });
      await members[0].start();
      await until("the first has given way", () => !hasKey()[0]);
      await run.topUp(BUDGET);
      expect(hasKey()).to.deep.equal([false, true]);
      await followed(run);
      await expectResults(run, inputs);
    } finally {
      await group.close();
    }
  });

  it("continues from the right checkpoint after a middle segment is refuted", async () => {
    const { market } = stage();
    const [before, inputs] = [await conun.balance(), [inputOf(4)]];
    const job = await conun.map(PROGRAM, inputs, { ...JOB, timeouts: { verify: 3_600 } });
    await job.wait({ until: ({ revealed }) => revealed === 1 });
    worker.signal("SIGSTOP");
    const [liar] = await market.staff(forProofs("mallory", { lies: true }));
    const run = await conun.startLongRun(job, { budget: BUDGET, maxUnconfirmed: 3, sample: true });
    const misled = await when(run, "a segment after the lie", ({ segments }) => segments === 3);
    const [, forged, descendant] = misled.tasks[0].segments;
    expect(misled.tasks[0].final).to.equal(false);

    const { games } = await forged.job.verify({ challenge: true });
    expect(games).to.have.length(1);
    await liar.kill();
    const { tasks } = await run.state();
    expect(tasks[0].segments.map(({ job }) => job.id)).to.deep.equal([job.id, forged.job.id]);
    worker.signal("SIGCONT");
    const bounded = await when(run, "three right segments", ({ segments }) => segments === 3);
    expect(bounded.tasks[0].segments[2].job.id).to.not.equal(descendant.job.id);
    expect((await descendant.job.state()).closed).to.equal(true);
    const { number } = await conun.client.provider.getBlock("latest");
    await until("three more blocks", async () => (await conun.client.provider.getBlockNumber()) > number + 2);
    expect((await run.state()).tasks[0].status, "no fourth unconfirmed segment").to.equal("suspended");

    await until("the end", async () => {
      const { status, tasks } = await run.state();
      const isWaiting =
        tasks[0].status === "ended" || tasks[0].segments.filter(({ result }) => result?.final === false).length === 3;
      if (isWaiting) await market.request("evm_increaseTime", 600);
      return status === "finished";
    });
    await expectResults(run, inputs);
    await followed(run, { drive: true });
    await expectRefunded(conun, run, before);
  });

  it("returns what is left after seven days without a top-up", async () => {
    const { market } = stage();
    const before = await conun.balance();
    const run = await conun.startLongRun(await conun.map(PROGRAM, [inputOf(2)], JOB), { budget: FEE });
    expect(await followed(run)).to.include({ status: "paused", left: FEE });
    await market.request("evm_increaseTime", 7 * 86_400 + 1);
    await when(run, "the refund", ({ left }) => left === 0n);
    // The first job is past its deadline, so the relay closes it too.
    await until("the first job is closed", async () => (await run.job.state()).closed);
    await expectRefunded(conun, run, before);
  });
});
