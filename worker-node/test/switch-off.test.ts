import { once } from "node:events";
import { join } from "node:path";
import { close, formatCon, fromUnits, getJobState, toUnits } from "@conun/sdk";
import { saveNetwork } from "@conun/sdk/node";
import { resumable } from "@conun/vm/internal";
import { expect } from "chai";
import { type Program, start } from "../../test/lib/process.ts";
import { mixer, mixerInput, TURNS_A_SECOND } from "../../test/lib/programs.ts";
import { startSigner, type TestSigner } from "../../test/lib/signer.ts";
import { until } from "../../test/lib/until.ts";
import { createLog } from "../src/log.ts";
import { createWorker } from "../src/node.ts";
import { readStatus } from "../src/services/status/status-file.ts";
import { endlessJob, eventsOf, loseAllNodes, MAX_TASK_SECONDS, openFleet, stakeOf } from "./lib/power.ts";
import { SEED, seeded } from "./lib/seeded.ts";
import { primesUpTo, Stage } from "./lib/stage.ts";

const [OWNER, OPERATOR] = [1, 2];
/** A task of minutes. */
const LONG = endlessJob(10n ** 12n);

describe("switching a machine off", function () {
  this.timeout(180_000);
  let stage: Stage;
  let signer: TestSigner;
  let folder: string;
  const programs: Program[] = [];

  before(async () => {
    stage = await Stage.open();
    await stage.staff(OWNER, OPERATOR, 10n ** 21n, 10n ** 21n);
    signer = await startSigner([stage.wallet(OPERATOR).privateKey]);
    folder = stage.folder();
    const network = {
      name: "local",
      rpc: [stage.node.url],
      storage: [stage.storage.url],
      deployment: stage.deployment,
    };
    await saveNetwork(network, { path: join(folder, "local-network.json") });
  });
  afterEach(() => Promise.all(programs.splice(0).map((program) => program.end("SIGKILL"))));
  after(async () => {
    await signer?.stop();
    await stage?.close();
  });

  function command(args: readonly string[], more: Record<string, string> = {}): Program {
    const env = {
      CONUN_CONFIG_DIR: folder,
      CONUN_DATA_DIR: folder,
      CONUN_WORK_CORES: "1",
      CONUN_WORK_MAX_TASK_SECONDS: `${MAX_TASK_SECONDS}`,
      ...more,
    };
    const program = start("worker-node/src/main.ts", [...args, "--signer", signer.url], {
      name: args[0] ?? "",
      folder,
      env,
    });
    programs.push(program);
    return program;
  }
  const status = () => readStatus(join(folder, "worker"));
  const untilRunning = (worker: Program) =>
    until("a batch runs", () => status()?.pid === worker.pid && status()?.drafts.running === 1, {
      seconds: 60,
      context: () => `${worker.log}${JSON.stringify(status()?.refusals)}`,
    });

  it("costs no stake in the middle of a long task where batches are claimed after they are computed", async () => {
    const before = await stakeOf(stage, OWNER);
    const { jobId, spec } = await stage.post(LONG);
    const worker = command(["start"], { CONUN_WORK_CLAIM: "after" });
    await untilRunning(worker);
    expect(await worker.end("SIGTERM")).to.equal(0);
    expect(worker.log).to.contain("it is safe to switch this machine off");
    expect(await eventsOf(stage, jobId)).to.not.include("BatchClaimed");
    expect(await stakeOf(stage, OWNER)).to.equal(before);
    await close(stage.requester, { spec });
  });

  it("hands a long claim back for free, also when a logout sends two signals", async () => {
    const before = await stakeOf(stage, OWNER);
    const { jobId, spec } = await stage.post(LONG);
    const worker = command(["start"]);
    await untilRunning(worker);
    await until("the stop is known to be free", () => status()?.stopCost === "0");
    expect(status()?.claimed).to.include({ batches: 1 });
    const told = command(["status"]);
    await told.ended;
    expect(told.out).to.contain("hands unfinished claims back at no cost in stake");
    worker.signal("SIGTERM");
    expect(await worker.end("SIGHUP")).to.equal(0);
    expect(await eventsOf(stage, jobId), worker.log).to.include("AssignmentReleased");
    expect(worker.log).to.contain("the release cost no stake");
    expect(worker.log).to.contain("it is safe to switch this machine off");
    expect(await stakeOf(stage, OWNER)).to.equal(before);
    await close(stage.requester, { spec });
  });

  it("leaves the batch of a stopped worker to another one, and the stake of the first unchanged", async () => {
    await using stack = new AsyncDisposableStack();
    async function hire(owner: number, modules = {}) {
      await stage.staff(owner, owner + 1);
      const dataDir = stage.folder();
      const place = {
        dataDir,
        lockDir: dataDir,
        log: createLog("silent"),
        config: { work: { cores: 1, max_task_seconds: MAX_TASK_SECONDS } },
      };
      const chain = { operator: stage.wallet(owner + 1), rpc: stage.node.url, deployment: stage.deployment };
      const worker = await createWorker({ ...place, ...chain }, modules);
      stack.defer(() => worker.stop());
      await worker.start();
      return worker;
    }
    // The first worker times the job by a slice, and then never gets through the whole task.
    const execute = (run) => (task, signal: AbortSignal) =>
      task.limits.steps < LONG.limits.steps
        ? run(task, signal)
        : once(signal, "abort").then(() => signal.throwIfAborted());
    const first = await hire(5, { execute });
    const before = await stakeOf(stage, 5);
    const inputs = [{ stdin: mixerInput(TURNS_A_SECOND, 1) }];
    const { jobId } = await stage.post({ ...LONG, program: mixer, inputs });
    await until("the batch is claimed", () => first.status().claimed);
    await first.drain();
    await hire(7);
    await until("the batch is paid", async () => (await eventsOf(stage, jobId)).includes("BatchSettled"));
    const { assignments } = (await getJobState(stage.requester, { jobId })).batches.get(0n);
    expect(assignments.map(({ owner, status }) => [owner, status])).to.deep.equal([
      [stage.wallet(5).address, "released"],
      [stage.wallet(7).address, "paid"],
    ]);
    expect(await stakeOf(stage, 5)).to.equal(before);
  });

  it("says beforehand what a hand-back costs when no other worker can claim the batch any more", async () => {
    const before = await stakeOf(stage, OWNER);
    const { jobId, spec } = await stage.post(LONG);
    const worker = command(["start"]);
    await untilRunning(worker);
    await stage.pass(3600);
    const told = await until("the stop has a price", () => BigInt(status()?.stopCost ?? 0) || undefined);
    expect(await worker.end("SIGTERM")).to.equal(0);
    const { timeline } = await getJobState(stage.requester, { jobId });
    const released = timeline.find((event) => event.name === "AssignmentReleased") ?? expect.fail(worker.log);
    expect(before - (await stakeOf(stage, OWNER)))
      .to.equal(released.penaltyUnits)
      .and.be.within(1n, toUnits(spec.bond) / 100n);
    expect(fromUnits(released.penaltyUnits)).to.be.at.most(told);
    expect(worker.log).to.contain(`the release cost ${formatCon(fromUnits(released.penaltyUnits))} CON of stake`);
    await close(stage.requester, { spec });
  });

  it("`finish` takes no new work, says until when a result needs the worker, and ends when none does", async () => {
    const before = await stakeOf(stage, OWNER);
    const worker = command(["start"]);
    await stage.post({ inputs: primesUpTo(1000), ...stage.provable({ challengeWindow: 3000 }) });
    await until("a result is open", () => status()?.commitments.some((one) => one.status === "revealed" && one.at));
    const finish = command(["finish"]);
    const keepOn = /eep this machine on until \S+Z; 1 result stays open.*start it again before .* 10 CON can be lost/;
    await until("it says until when", () => keepOn.test(finish.log), { seconds: 60, context: () => finish.log });
    const told = command(["status"]);
    await told.ended;
    expect(told.out).to.match(keepOn);

    const { jobId, spec } = await stage.post({ inputs: primesUpTo(10) });
    await stage.pass(3100);
    expect(await finish.ended).to.equal(0);
    expect(finish.out).to.match(/^It is safe to switch this machine off/);
    expect(await eventsOf(stage, jobId)).to.not.include("BatchClaimed");
    expect(spec.postingDeadline).to.be.above(status()?.chain.blockTime ?? 0);

    await command(["resume"]).ended;
    await until("it works again", async () => (await eventsOf(stage, jobId)).includes("BatchSettled"));
    expect(await worker.end("SIGINT")).to.equal(0);
    expect(await stakeOf(stage, OWNER)).to.equal(before);
  });

  it(`a fleet loses no stake when its nodes are killed in the middle of segments, the last one too (seed ${SEED})`, () =>
    loseAllNodes(stage, 3, seeded(SEED), "SIGKILL", {
      ...endlessJob(0n, 4),
      program: resumable(mixer),
      inputs: [1, 2, 3, 4].map((value) => ({ stdin: mixerInput(2 ** 31 - 1, value) })),
      limits: { steps: 3n * 10n ** 9n, pages: 2n, outputBytes: 2n ** 20n },
    }));

  it("a fleet hands a batch back for free when its nodes are gone and the time does not suffice", async () => {
    await using stack = new AsyncDisposableStack();
    await stage.anvil.request("anvil_setBalance", stage.wallet(10).address, `0x${(10n ** 20n).toString(16)}`);
    const { hub, nodes, seats } = await openFleet(stage, 9, stack);
    const before = await stakeOf(stage, 9);
    const { jobId } = await stage.post({ ...LONG, postingDeadline: hub.status().chain.blockTime + 100_000 });
    await until("a node runs a claimed task", () => hub.status().claimed && seats().some(({ running }) => running > 0));
    for (const node of nodes.values()) node.signal("SIGKILL");
    await until("the nodes are gone", () => seats().length === 0);
    const { due } = hub.status().claimed;
    await stage.pass(due - (await stage.requester.provider.getBlock("latest")).timestamp - 30);
    await until("it is handed back", async () => (await eventsOf(stage, jobId)).includes("AssignmentReleased"));
    expect(await stakeOf(stage, 9)).to.equal(before);
  });
});
