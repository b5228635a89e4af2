import { con } from "@conun/sdk";
import { encodeExtension } from "@conun/sdk/protocol";
import { expect } from "chai";
import { parseConfig } from "../../src/config/load.ts";
import { policyOf } from "../../src/config/policy.ts";
import { createLog } from "../../src/log.ts";
import { TestedComputer } from "../../src/runtime/self-test/tested-computer.ts";
import { BatchRunner } from "../../src/services/work/batch-runner.ts";
import { ClaimCheck } from "../../src/services/work/claim-check.ts";
import { Drafts } from "../../src/services/work/drafts.ts";
import { Profit } from "../../src/services/work/profit.ts";
import { judgeContainerJob, judgeContainerProgram } from "../../src/strategy/container-policy.ts";
import { judgeJob, judgeMembership, judgeSample, policyForTimed } from "../../src/strategy/policy.ts";
import { rivalsIn } from "../../src/strategy/turns.ts";
import { account, jobOf, SELF, word } from "../lib/samples.ts";

const [GIB, HOUR] = [2 ** 30, 3600];
const limits = { steps: BigInt(HOUR * 1e6), pages: 32_768n, outputBytes: 1024n };
const poolJob = (changes = {}) =>
  jobOf({
    version: 2,
    extension: encodeExtension({ pool: 3 }),
    replicas: 1,
    maxReplicas: 1,
    batchSize: 1,
    limits,
    ...changes,
  });
const executable = { traits: { isDeterministic: false, stepsPerSecond: 1e6 } };
const ALLOWED = { containers: { pools: [3], requesters: [account(1)], memory_mib: 4096 } };

describe("the jobs of a pool", () => {
  it("are for its members, and only members take turns", () => {
    const job = { ...poolJob(), members: new Set([SELF.owner]) };
    const reasons = [SELF.owner, account(77)].map((owner) => judgeMembership(job, owner)?.reason);
    expect([...reasons, judgeMembership(poolJob(), SELF.owner)?.reason]).to.deep.equal([
      undefined,
      "not-in-pool",
      "preparing",
    ]);
    expect(rivalsIn(job, [SELF, { owner: account(77) }])).to.deep.equal([SELF]);
  });

  it("need the owner's consent if other members vote", () => {
    const job = poolJob({ replicas: 2, maxReplicas: 3, limits: { ...limits, pages: 16n } });
    const reason = (config) =>
      judgeJob(job, policyOf(parseConfig(config)), { now: 0, stepPrice: 1n, providerFee: 0 })?.reason;
    expect([{}, { accept: { pools: [4] } }, { accept: { pools: [3] } }].map(reason)).to.deep.equal([
      ...["pool-not-accepted", "pool-not-accepted", undefined],
    ]);
  });
});

describe("a container job", () => {
  it("trusts invited users only if the owner says so, in the network's pool, and while they are active", () => {
    const reason = ({ invited = true, id = 3, state = "active", accounts = [account(1).toLowerCase()] }) => {
      const directory = { pool: { id }, users: [{ state, accounts }] };
      return judgeContainerJob(poolJob({}).spec, parseConfig({ containers: { invited } }), directory)?.reason;
    };
    expect(reason({})).to.equal(undefined);
    for (const change of [
      { invited: false },
      { id: 4 },
      { state: "revoked" },
      { state: "expired" },
      { accounts: [] },
    ]) {
      expect(reason(change)).to.equal("containers-off");
    }
  });

  it("needs a named pool, a named requester, one replica and no resolver", () => {
    const reason = (changes, config = ALLOWED) => judgeContainerJob(poolJob(changes).spec, parseConfig(config))?.reason;
    expect(reason({})).to.equal(undefined);
    const strangers = [{ requester: account(2) }, { extension: encodeExtension({ pool: 4 }) }];
    expect([reason({}, {}), ...strangers.map((one) => reason(one))]).to.deep.equal(Array(3).fill("containers-off"));
    const judged = [{ replicas: 2 }, { resolver: account(5) }, { extension: word(0) }];
    expect(judged.map((one) => reason(one))).to.deep.equal(Array(3).fill("not-deterministic"));
  });

  it("is declined with the name of the setting that it exceeds", () => {
    const config = parseConfig(ALLOWED);
    const machine = { platform: "linux/amd64", threads: 4, memoryBytes: 4 * GIB, gpuMemoryBytes: [8 * GIB] };
    const program = {
      platform: "linux/amd64",
      threads: 4,
      diskBytes: GIB,
      gpus: 1,
      gpuMemoryBytes: 8 * GIB,
      environment: {},
    };
    const judge = (changes, more = {}, disk = {}) => {
      const { spec } = poolJob({ limits: { ...limits, ...more } });
      return judgeContainerProgram(
        spec,
        { ...program, ...changes },
        { ...machine, ...disk },
        { config, policy: policyOf(config) },
      );
    };
    expect(judge({})).to.equal(undefined);
    expect(judge({ platform: "linux/arm64" }).detail).to.include("linux/arm64");
    expect(judge({ threads: 5 }).detail).to.include("work.cores");
    expect(judge({ gpuMemoryBytes: 9 * GIB }).detail).to.include("containers.gpus has 0");
    expect(judge({ diskBytes: 11 * GIB }).detail).to.include("containers.max_disk_gib");
    const disk = { inputs: 8 * GIB, freeBytes: 4 * GIB };
    expect(judge({ inputBytes: 9 * GIB }, {}, disk).detail).to.include("containers.input_cache_gib");
    expect(judge({ inputBytes: 5 * GIB }, {}, disk).reason).to.equal("disk-full");
    expect(judge({ inputBytes: 4 * GIB }, {}, disk)).to.equal(undefined);
    expect(judge({ inputBytes: 4 * GIB }, {}, { ...disk, hasRunOutOfDisk: true }).reason).to.equal("disk-full");
    expect(judge({}, { steps: 25n * limits.steps }).detail).to.include("containers.max_task_hours");
    expect(judge({}, { pages: 3n * limits.pages }).reason).to.equal("memory-too-large");
  });

  it("must pay for all its threads and GPUs, by the owner's prices and by their electricity", () => {
    const needs = { threads: 4, gpus: 1 };
    const sample = { seconds: HOUR, steps: limits.steps, outputBytes: 0 };
    /** 10^9 steps are 1,000 seconds. */
    const perHour = (amount: string) => (con(amount) * 1000n) / 3600n;
    const prices = { price: { per_hour: "1", per_gpu_hour: "10", per_billion_steps: "99" } };
    const policy = policyForTimed(policyOf(parseConfig(prices)), needs);
    const byFloor = (amount) =>
      judgeSample(poolJob().spec, policy, { sample, stepPrice: perHour(amount), providerFee: 0 });
    expect([byFloor("13.9")?.reason, byFloor("14.1")]).to.deep.equal(["too-cheap", undefined]);
    const basis = { perCoreHour: con("1"), coresPerGpu: 30, money: { currency: "CON", perCon: 1 } };
    const profit = new Profit({ costs: { basis }, preparer: { paceOf: () => ({ mode: "claim-first" }) } });
    const prepared = { job: poolJob(), needs, sample, taskSeconds: HOUR, providerFee: 0 };
    expect(["33.9", "34.1"].map((one) => profit.judge(prepared, perHour(one))?.reason)).to.deep.equal([
      "at-a-loss",
      undefined,
    ]);
  });

  it("is never run a second time", async () => {
    const task = { executable, index: 0n };
    const tested = new TestedComputer({
      soundness: { require: () => undefined, confirm: () => undefined, requireNoFault: () => undefined },
      computer: { run: ({ tasks }) => ({ outcomes: [], twice: tasks.filter(({ twice }) => twice).length }) },
    });
    const twice = async (one) => (await tested.run({ tasks: Array(100).fill(one), work: { job: poolJob() } })).twice;
    expect([await twice(task), (await twice({ index: 0n })) > 0]).to.deep.equal([0, true]);
    const runner = new BatchRunner({ preparer: { known: () => ({ material: { executable } }) } });
    expect(await runner.again(poolJob(), 0n).catch(({ message }) => message)).to.include("not deterministic");
  });

  it("keeps its claim through a pause unless that outlasts the deadline or far exceeds the work done", () => {
    const job = poolJob({ commitTimeout: 24 * HOUR });
    const stage = ({ worked, paused, resumesIn = 0 }) => {
      const drafts = new Drafts();
      const draft = drafts.add({ job, batch: 0n, tasks: 1, mode: "claim-first" });
      draft.hold({ slot: 0, turn: 0, deadline: 24 * HOUR, block: 9 });
      draft.run();
      new ClaimCheck({
        ...{ drafts, log: createLog("silent"), follower: { state: { block: 1 } }, account: { for: () => undefined } },
        ...{ clock: { now: () => (worked + paused) * HOUR }, computer: { cores: 1 } },
        gate: {
          hold: { reason: "paused", until: Date.now() + resumesIn * HOUR * 1000 },
          standsMs: paused * HOUR * 1000,
        },
        preparer: { known: () => ({ material: { executable }, taskSeconds: 15 * HOUR }) },
      }).round();
      return draft.stage;
    };
    expect(stage({ worked: 8, paused: 9 })).to.equal("running");
    expect(stage({ worked: 8, paused: 1, resumesIn: 16 })).to.equal("failed");
    expect(stage({ worked: 0.1, paused: 1 })).to.equal("failed");
  });
});
