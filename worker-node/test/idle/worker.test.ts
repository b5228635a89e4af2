import { join } from "node:path";
import { con, createPool, getJobState, type JobId, type JobState } from "@conun/sdk";
import { describeMachineState, StatusReader } from "@conun/sdk/internal/status";
import { expect } from "chai";
import { Disk } from "../../../test/chaos/fleet/disk.ts";
import { endless } from "../../../vm/test/lib/programs.ts";
import { whyCommand } from "../../src/commands/why.ts";
import { parseConfig } from "../../src/config/load.ts";
import type { ConfigInput } from "../../src/config/schema.ts";
import type { Reading } from "../../src/idle/reading.ts";
import { createLog } from "../../src/log.ts";
import { createWorker } from "../../src/node.ts";
import type { Worker } from "../../src/worker.ts";
import { Stage } from "../lib/stage.ts";
import { until } from "../lib/wait.ts";

const CALM: Reading = { inputIdle: 6000, fullScreen: false, onBattery: false, otherLoad: 0, temperature: undefined };
const NOTHING = { stdin: new Uint8Array(0) };
/** A job of one task that takes some seconds: a loop without end, until its steps are used up. */
const LONG = {
  ...{ program: endless, inputs: [NOTHING], batchSize: 1, commitTimeout: 600 },
  limits: { steps: 10n ** 10n, pages: 64n, outputBytes: 1024n },
  ...{ minStepPrice: con("0.1"), maxStepPrice: con("0.1") },
};

describe("idle: a worker whose owner comes back", function () {
  this.timeout(90_000);
  let stage: Stage;
  let reading: Reading;
  let worker: Worker;

  before(async () => {
    stage = await Stage.open();
    await stage.staff(1, 2);
  });
  beforeEach(() => {
    reading = CALM;
  });
  afterEach(() => worker.stop());
  after(() => stage?.close());

  async function hire(config: ConfigInput, isLocal = false, dataDir = stage.folder()): Promise<void> {
    worker = await createWorker(
      {
        ...{ operator: stage.wallet(2), rpc: stage.node.url, deployment: stage.deployment, log: createLog("silent") },
        ...{ dataDir, lockDir: stage.folder() },
        storage: [stage.storage.url],
        config: { ...config, work: { cores: 1, ...config.work } },
      },
      { isLocal, machine: () => ({ read: async () => reading, close: () => undefined }) },
    );
    await worker.start();
  }
  const after_ = (jobId: JobId, what: string, is: (state: JobState) => boolean) =>
    until(
      what,
      async () => {
        const state = await getJobState(stage.requester, { jobId });
        return is(state) ? state : undefined;
      },
      60,
    );
  const batchIs = (status: string) => (state: JobState) => state.batches.get(0n)?.status === status;

  it("its tasks stand still, go on where they were, and are paid", async () => {
    await hire({ run: { mode: "auto" } });
    const { jobId } = await stage.post(LONG);
    await until("a task runs", () => worker.status().cores.running > 0 || undefined);
    reading = { ...CALM, inputIdle: 0 };
    const { run } = await until("tasks stand still", () => (worker.status().run?.hold ? worker.status() : undefined));
    expect(run?.hold).to.include({ reason: "in-use" });
    expect(worker.status().claimed, "no stake depends on them").to.equal(undefined);
    reading = CALM;
    await after_(jobId, "the job is paid", batchIs("settled"));
    expect(worker.status().run?.heldSeconds).to.have.property("in-use");
  });

  it("what cannot be finished in time is given back at once", async () => {
    await hire({ run: { mode: "auto", idle_minutes: 90 }, work: { short_batch_seconds: 0, claim: "before" } });
    const { jobId } = await stage.post({ ...LONG, inputs: Array(4).fill(NOTHING), batchSize: 4 });
    await after_(jobId, "the batch is claimed", (state) => state.timeline.some(({ name }) => name === "BatchClaimed"));
    reading = { ...CALM, inputIdle: 0 };
    const state = await after_(jobId, "it is given back", ({ timeline }) =>
      timeline.some(({ name }) => name === "AssignmentReleased"),
    );
    expect(state.timeline.some(({ name }) => name === "ResultCommitted")).to.equal(false);
  });

  it("reports that and a clean stop, but keeps the owner's presence from an open network", async () => {
    const reader = new StatusReader(stage.requester, { storage: [stage.storage.url] });
    const state = async () => (await reader.read()).machines[0].state;
    reading = { ...CALM, inputIdle: 0 };
    await hire({ run: { mode: "auto" } }, true);
    await until("the owner is reported", async () => (await state()) === "owner-present" || undefined);
    await worker.stop();
    expect(await state()).to.equal("off");

    await createPool(stage.requester, { name: "open", members: [stage.wallet(1).address] });
    await hire({ run: { mode: "auto" } });
    await until("it is back", async () => (await state()) !== "off" || undefined);
    const answer = await fetch(`${stage.storage.url}/v0/heartbeats?operators=${worker.operator}&reports`);
    const report = JSON.parse((await answer.json()).workers[worker.operator.toLowerCase()].report.text);
    expect(worker.status().run.hold.reason).to.equal("in-use");
    expect(report).to.include({ state: "undisclosed" }).and.have.keys("state", "openSince", "jobs");
  });

  it("reports a full disk, which `why` names too", async function () {
    const stateDir = stage.folder();
    const disk = Disk.mount(stateDir);
    if (disk === undefined) return this.skip();
    using mounted = new DisposableStack();
    mounted.defer(() => disk.unmount());
    const reader = new StatusReader(stage.requester, { storage: [stage.storage.url] });
    const isShownAs = async (text) => describeMachineState((await reader.read()).machines[0]) === text || undefined;
    await hire({ run: { mode: "always" } }, true, stateDir);
    disk.fill();
    await until("the disk is reported", () => isShownAs("paused (its disk is full)"), 60);
    let why = "";
    const loaded = { config: parseConfig({}), stateDir, lockDir: stateDir, keyFile: join(stateDir, "none") };
    await whyCommand({ loaded, env: {}, out: { result: (_, text) => (why = text) } });
    expect(why).to.contain(`The disk of ${stateDir} is full`);
    disk.free();
    await until("it has room again", () => isShownAs("idle"), 60);
    await worker.stop();
  });
});
