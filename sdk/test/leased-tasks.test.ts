import { setTimeout as sleep } from "node:timers/promises";
import { MAX_CHECKPOINT_BYTES } from "@conun/vm/internal";
import { expect } from "chai";
import { useSimulation } from "../../test/lib/simulation/mocha.ts";
import { until } from "../../test/lib/until.ts";
import { chainTime } from "../src/client/time.ts";
import { claim, commit, type Job, NOBODY, release } from "../src/index.ts";
import { trustedPoolIn } from "../src/mailbox/trust.ts";
import { encodeExtension } from "../src/protocol/extension.ts";
import { tasksHeldAfterStop } from "../src/requester/children/stop.ts";
import { planBackups } from "../src/requester/pools/backup-plan.ts";
import { Settling } from "../src/requester/settle/settling.ts";
import { StatusReader } from "../src/status/reader.ts";
import { WaitingWatch } from "../src/status/waiting-watch.ts";
import { inTrustedLab, reportLeases } from "./support/leases.ts";
import { honest, numbers, poolScene, refusal } from "./support/pool-scene.ts";
import { printed, scriptedPool } from "./support/scripted-pool.ts";

useSimulation();

describe("the rules of a trusted lab", () => {
  it("cover its pool, and jobs with fraud proofs that name none, but no replicas or segments", () => {
    const poolOf = ({ pool = 0, trusted = true, outputBytes = 1, ...changes }) => {
      const spec = { resolver: `0x${"1".repeat(40)}`, replicas: 1, batchSize: 1, limits: { outputBytes }, ...changes };
      return trustedPoolIn({ trusted, pool: { id: 3 } }, { ...spec, extension: encodeExtension({ pool }) });
    };
    expect([{}, { pool: 3 }, { pool: 3, resolver: NOBODY }].map(poolOf)).to.eql([3, 3, 3]);
    const others = { trusted: false, pool: 4, resolver: NOBODY, replicas: 2, outputBytes: MAX_CHECKPOINT_BYTES };
    for (const [name, value] of Object.entries(others)) expect(poolOf({ [name]: value }), name).to.equal(undefined);
  });
});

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

    it("count as done once they are computed, and no longer occupy their machine", async () => {
      const job = await scene.post([{}], 7, { batchSize: 2 });
      await reportLeases(job, operators()[0], [0, 1, 3], [0, 3]);
      const { queue, machines } = await new StatusReader(job.client, { storage: [scene.bench.storage.url] }).read();
      const { tasks } = queue.flatMap(({ jobs }) => jobs).find(({ jobId }) => jobId === job.id);
      expect(tasks).to.eql({ total: 7, waiting: 2, running: 2, done: 3 });
      const held = machines.flatMap(({ running }) => running).filter(({ jobId }) => jobId === job.id);
      expect(held.map(({ tasks }) => tasks)).to.eql([2]);
    });

    it("are not probed for settlement on a validators' chain until their window may be over", async () => {
      const job = await scene.post([{}], 1, { batchSize: 1 });
      const before = await job.state();
      await claimFirst(job);
      const commits = [{ batch: 0n, slot: 0, commitment: `0x${"1".repeat(64)}` }];
      await commit(operators()[0], { jobId: job.id, commits });
      const state = await job.state();
      let probes = 0;
      const call = (request) => job.client.provider.call(request).finally(() => probes++);
      const client = { ...job.client, provider: { call }, deployment: { ...job.client.deployment, members: NOBODY } };
      const now = await chainTime(job.client);
      const settling = new Settling(client, {});
      const probesAfter = (seconds) =>
        settling.moveOn({ ...state, blockHash: `${seconds}` }, now + seconds).then(() => probes);
      await settling.moveOn(before, now);
      const { challengeWindow } = job.spec;
      expect([await probesAfter(0), await probesAfter(challengeWindow)]).to.eql([0, 0]);
      expect(await probesAfter(challengeWindow + 5)).to.equal(1);
      await new Settling(client, {}).moveOn(state, now);
      expect(probes, "at a first look").to.equal(2);
    });

    describe("when their job is cancelled", () => {
      let job: Job;
      let warnings: string[];
      let realFetch: typeof fetch;
      const cancel = (now = false) => job.cancel({ now, onWarning: (text) => warnings.push(text) });
      const silenceMailbox = () => {
        globalThis.fetch = (url, init) =>
          /\/v0\/(mailbox|stops)\//.test(url) ? Promise.reject(new TypeError("fetch failed")) : realFetch(url, init);
      };
      async function renewFor(seconds) {
        for (let passed = 0; passed < seconds; passed += 10) {
          await reportLeases(job, operators()[0], [0]);
          await sleep(10_000);
        }
      }
      beforeEach(async () => {
        job = await scene.post([{}], 2, { batchSize: 1 });
        warnings = [];
        realFetch = globalThis.fetch;
      });
      afterEach(() => {
        globalThis.fetch = realFetch;
      });

      it("are waited for through an outage of the mailbox and a long upload", async () => {
        await renewFor(10);
        silenceMailbox();
        const cancelling = cancel();
        await sleep(5_000);
        globalThis.fetch = realFetch;
        await renewFor(30);
        await claimFirst(job);
        expect([(await cancelling).running, warnings]).to.eql([1, []]);
      });

      it("are reported if they stay unclaimed", async () => {
        await renewFor(10);
        await Promise.all([cancel(), renewFor(120)]);
        expect(warnings.join()).to.include("have not claimed 1 of the running tasks");
      });

      for (const now of [false, true]) {
        it(`are ${now ? "not reported after a stop" : "reported"} if the mailbox stays silent`, async () => {
          silenceMailbox();
          await cancel(now);
          expect([(await job.state()).closed, /does not answer/.test(warnings.join())]).to.eql([true, !now]);
        });
      }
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
