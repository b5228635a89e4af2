import { expect } from "chai";
import { useSimulation } from "../../test/lib/simulation/mocha.ts";
import { until } from "../../test/lib/until.ts";
import { claim, release } from "../src/index.ts";
import { tasksHeldAfterStop } from "../src/requester/children/stop.ts";
import { planBackups } from "../src/requester/pools/backup-plan.ts";
import { WaitingWatch } from "../src/requester/pools/waiting.ts";
import { StatusReader } from "../src/status/reader.ts";
import { inTrustedLab, reportLeases } from "./support/leases.ts";
import { honest, numbers, poolScene, refusal } from "./support/pool-scene.ts";
import { printed, scriptedPool } from "./support/scripted-pool.ts";

useSimulation();

describe("tasks that are leased and not claimed", function () {
  this.timeout(120_000);
  const scene = poolScene({ relay: () => ({ rpc: scene.bench.anvil.url, deployment: scene.bench.deployment }) });
  const operators = () => scene.workers.map(({ operator }) => operator);
  const claimFirst = ({ spec }) => claim(operators()[0], { spec, claims: [{ batch: 0n, slot: 0 }] });

  describe("in a trusted lab", () => {
    inTrustedLab(scene);

    it("count as running once, on each machine that has them", async () => {
      const job = await scene.post([{}, {}], 7, { batchSize: 2 });
      const [first, second] = operators();
      await claimFirst(job);
      await reportLeases(job, first, [0, 3]);
      await reportLeases(job, second, [3, 4]);
      const { queue, machines } = await new StatusReader(job.client, { storage: [scene.bench.storage.url] }).read();
      expect(queue[0].jobs[0].tasks).to.eql({ total: 7, waiting: 4, running: 3, done: 0 });
      const held = Object.fromEntries(machines.map(({ operator, running }) => [operator, running[0]?.tasks]));
      expect(held).to.eql({ [first.address]: 3, [second.address]: 1 });
      expect([(await job.explain(5)).stage, (await job.explain(6)).stage]).to.eql(["waiting", "claimed"]);
      expect(await tasksHeldAfterStop([job], undefined, () => false)).to.equal(3);
    });

    it("end the job's waiting", async () => {
      const job = await scene.post([{}], 2);
      const reasons = [];
      using stack = new DisposableStack();
      const watch = new WaitingWatch(job, { onQueued: (reason) => reasons.push(reason), onWarning: expect.fail });
      stack.defer(() => watch.stop());
      watch.see(await job.state());
      await until("it waits", () => reasons.length === 1);
      await reportLeases(job, operators()[0], [0]);
      await until("it runs", () => reasons.length === 2, { seconds: 20 });
      expect(reasons[1]).to.equal(undefined);
    });

    it("do not delay the backup of an offline worker's claim", async () => {
      const job = await scene.post([{}], 2, { batchSize: 1 });
      await claimFirst(job);
      const state = await job.state();
      const offline = new Set([operators()[0].address]);
      const plans = [[0n], [1n]].map((leased) => planBackups(state, [], { offline, owners: [], leased }));
      expect(plans.map(({ post }) => post)).to.eql([[], [0]]);
    });

    it("must end before a job is cancelled because its first tasks have failed", async () => {
      const { bench, conun, program, workers } = scene;
      const broken = { run: () => ({ ...printed(""), code: 1 }) };
      scene.lab = await scriptedPool(bench, conun, workers, [{ ...honest, stalls: () => "waiting" }, broken, broken]);
      await scene.trustedLab.adoptPool(scene.lab.pool);
      const options = { batchSize: 11, limits: { seconds: 60 }, pool: scene.lab.pool, trial: true };
      const job = await conun.submit(await conun.prepare(program, numbers(33), options));
      await reportLeases(job, operators()[0], [0]);
      const progress = await job.wait({ until: ({ revealed, settled }) => revealed + settled === 22 });
      expect(progress).to.include({ closed: false, claimed: 11 });
      await claimFirst(job);
      await release(operators()[0], { spec: job.spec, batch: 0n, slot: 0 });
      expect((await refusal(job.wait())).code).to.equal("TRIAL_FAILED");
    });
  });
});
