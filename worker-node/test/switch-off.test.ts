import { join } from "node:path";
import { close, getJobState, toUnits } from "@conun/sdk";
import { saveNetwork } from "@conun/sdk/node";
import { expect } from "chai";
import { type Program, start } from "../../test/lib/process.ts";
import { startSigner, type TestSigner } from "../../test/lib/signer.ts";
import { until } from "../../test/lib/until.ts";
import { readStatus } from "../src/services/status/status-file.ts";
import { endlessJob, eventsOf, loseAllNodes, stakeOf } from "./lib/power.ts";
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
    const env = { CONUN_CONFIG_DIR: folder, CONUN_DATA_DIR: folder, CONUN_WORK_CORES: "1", ...more };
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

  it("releases a long claim for the market's least penalty, also when a logout sends two signals", async () => {
    const before = await stakeOf(stage, OWNER);
    const { jobId, spec } = await stage.post(LONG);
    const worker = command(["start"]);
    await untilRunning(worker);
    expect(status()?.claimed).to.include({ batches: 1 });
    worker.signal("SIGTERM");
    expect(await worker.end("SIGHUP")).to.equal(0);
    const { timeline } = await getJobState(stage.requester, { jobId });
    const released = timeline.find((event) => event.name === "AssignmentReleased") ?? expect.fail(worker.log);
    expect(before - (await stakeOf(stage, OWNER)))
      .to.equal(released.penaltyUnits)
      .and.be.below(toUnits(spec.bond) / 100n);
    expect(worker.log).to.contain("it is safe to switch this machine off");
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

  it(`a fleet loses no stake when its nodes are killed one by one, the last one too (seed ${SEED})`, () =>
    loseAllNodes(stage, 3, seeded(SEED), "SIGKILL"));
});
