import { rejects } from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Executable } from "@conun/sdk/internal";
import { checkpointService } from "@conun/sdk/internal/node";
import { inputRegion, TrapReason } from "@conun/vm";
import { resumable } from "@conun/vm/internal";
import { createPool } from "@conun/vm/pool";
import { expect } from "chai";
import { id, Wallet } from "ethers";
import { pino } from "pino";
import { entryOf } from "../../../sdk/src/node/containers/checkpoints/copy-file.ts";
import { listFolder } from "../../../sdk/src/node/containers/checkpoints/listing.ts";
import { TaskCheckpoint } from "../../../sdk/src/node/containers/checkpoints/task-checkpoint.ts";
import { OutputSpool } from "../../../sdk/src/node/containers/output-spool.ts";
import { mixer, mixerInput } from "../../../test/lib/programs.ts";
import { PoolRuntime } from "../../src/runtime/pool-runtime.ts";
import { StoredCheckpoint } from "../../src/services/checkpoints/stored-checkpoint.ts";
import { UNLIMITED_STEPS } from "../../src/services/scheduler/sandboxed-run.ts";
import { SegmentedRun } from "../../src/services/scheduler/segmented-run.ts";
import { CheckpointStorage } from "../lib/checkpoint-storage.ts";

const MIB = 2 ** 20;

describe("checkpoints in a storage service", function () {
  this.timeout(120_000);
  const { signal } = new AbortController();
  let folder: string;
  let storage: CheckpointStorage;
  let member: CheckpointStorage["member"];
  let job: CheckpointStorage["job"];
  let operator: Wallet;
  let name: string;

  before(async () => {
    folder = mkdtempSync(join(tmpdir(), "conun-stored-"));
    storage = await CheckpointStorage.start({ quotaBytes: 48 * MIB });
    ({ member, job, operator } = storage);
  });
  beforeEach(() => {
    name = randomBytes(32).toString("hex");
  });
  afterEach(async () => {
    member.onAsked = undefined;
    await (await checkpointService(job, operator)).free(name, signal);
  });
  after(async () => {
    await storage?.[Symbol.asyncDispose]();
    rmSync(folder, { recursive: true });
  });

  const stored = () =>
    readdirSync(join(member.dataDir, "checkpoints")).map((one) => join(member.dataDir, "checkpoints", one));
  const listed = async () => (await checkpointService(job, operator)).list(name, signal);

  /** A machine that has never run the task. */
  function machine({ signer = operator, task = 0, secret = undefined, trusted = operator, stop = signal } = {}) {
    const home = mkdtempSync(join(folder, "machine-"));
    const roots = { "/checkpoint": join(home, "checkpoints", "task"), "/out": join(home, "out") };
    for (const path of [...Object.values(roots), join(home, "copies")]) mkdirSync(path, { recursive: true });
    const stdout = new OutputSpool(join(home, "stdout"), { outputBytes: MIB });
    const told = [];
    const store = new StoredCheckpoint({
      ...{ job, task, signal: stop, log: pino({ level: "silent" }) },
      service: () => checkpointService(job, signer),
      operators: async () => new Set([trusted.address.toLowerCase()]),
      hasAny: () => true,
      tell: (line) => told.push(line),
    });
    const parts = { name: () => name, folder: roots["/checkpoint"], key: "key", diskBytes: 2 ** 30, secret, store };
    const checkpoint = new TaskCheckpoint(parts);
    const state = join(roots["/checkpoint"], "state");
    const restored = async () => {
      await checkpoint.restore(roots, stdout);
      return existsSync(state) ? readFileSync(state, "latin1") : undefined;
    };
    return {
      checkpoint,
      restored,
      told,
      async save(seconds, content) {
        writeFileSync(state, content, "latin1");
        const [entry] = await listFolder(roots["/checkpoint"]);
        const entries = [await entryOf(roots, "/checkpoint", ...entry)];
        await checkpoint.draft({ seconds, entries, stdoutBytes: 0, warnings: [] }, roots, stdout);
        await checkpoint.keepDraft();
        await store.flush();
      },
      resume: () => checkpoint.find().then(restored),
    };
  }

  it("keep a task's two furthest copies through a restart, for that task alone", async () => {
    const first = machine();
    for (const seconds of [1, 2, 3]) await first.save(seconds, `state ${seconds}`);
    await member.stop();
    await member.start();
    expect((await listed()).map(({ progress }) => progress)).to.eql([3, 2]);
    expect(stored()).to.have.length(4);
    expect([await machine().resume(), await machine({ task: 1 }).resume()]).to.eql(["state 3", undefined]);
  });

  it("hide a private job's state, which has several parts", async () => {
    const [secret, state] = [id("secret"), "weights ".repeat(MIB + 1)];
    await machine({ secret }).save(1, state);
    for (const path of stored()) expect(readFileSync(path, "latin1")).not.to.contain("weights");
    expect((await machine({ secret }).resume()) === state).to.equal(true);
  });

  for (const secret of [undefined, id("secret")]) {
    it(`give the older copy if the newest ${secret ? "private one " : ""}is damaged`, async () => {
      const first = machine({ secret });
      for (const seconds of [1, 2]) await first.save(seconds, `state ${seconds}`);
      const path = join(member.dataDir, "checkpoints", (await listed())[0].id);
      const bytes = readFileSync(path);
      bytes[bytes.length - 1] ^= 1;
      writeFileSync(path, bytes);
      const second = machine({ secret });
      expect(await second.resume()).to.equal("state 1");
      expect(second.told.join()).to.contain("a stored checkpoint is skipped");
    });
  }

  it("give the older copy once if the program fails on the newest", async () => {
    const first = machine();
    for (const seconds of [1, 2]) await first.save(seconds, `state ${seconds}`);
    const { checkpoint, restored, resume } = machine();
    await resume();
    expect([await checkpoint.fallsBack(1000), await checkpoint.fallsBack(3)]).to.eql([false, true]);
    expect([await restored(), await checkpoint.fallsBack(2)]).to.eql(["state 1", false]);
  });

  it("do not offer an interrupted upload", async () => {
    const stop = new AbortController();
    const first = machine({ stop: stop.signal });
    await first.save(1, "whole");
    member.onAsked = (line) => /at=[1-9]/.test(line) && stop.abort();
    await first.save(2, "x".repeat(9 * MIB));
    expect(stop.signal.aborted).to.equal(true);
    expect(await machine().resume()).to.equal("whole");
  });

  it("count towards the service's quota until they are freed", async () => {
    const state = "x".repeat(20 * MIB);
    const [first, second] = [machine(), machine({ task: 1 })];
    await first.save(1, state);
    await second.save(1, state);
    expect(second.told.join()).to.match(/only on this machine .* quota of .* has room/);
    await (await checkpointService(job, operator)).free(name, signal);
    await second.save(2, state);
    expect((await listed()).map(({ task }) => task)).to.eql([1]);
  });

  it("are neither written nor freed by a stranger, nor taken from a former member", async () => {
    const signer = Wallet.createRandom();
    await machine().save(1, "own");
    await machine({ signer }).save(2, "forged");
    await rejects((await checkpointService(job, signer)).free(name, signal), { code: "STORAGE_DENIED" });
    expect([await machine().resume(), await machine({ trusted: signer }).resume()]).to.eql(["own", undefined]);
  });

  describe("of WebAssembly", () => {
    const limits = { steps: BigInt(UNLIMITED_STEPS), pages: 16, outputBytes: 1_024 };
    const region = inputRegion({ stdin: mixerInput(30_000_000, 7), args: ["confidential"] });
    const timeout = { code: "host-timeout" };
    let pool: Awaited<ReturnType<typeof createPool>>;
    let plain: Executable;
    let suspending: Executable;
    let expected: Uint8Array;
    let task = 100;

    before(async () => {
      pool = await createPool({ size: 1, lowPriority: false });
      const runtime = new PoolRuntime(pool, 60_000);
      [plain, suspending] = [await runtime.load(mixer, {}), await runtime.load(resumable(mixer), {})];
      expected = (await plain.run({ region, limits })).output;
    });
    beforeEach(() => task++);
    after(() => pool.stop());

    /** A run on a new machine, on which each segment takes ten seconds. */
    async function run({ isRepeated = false, execution = {}, ...parts } = {}) {
      let [segments, log] = [0, ""];
      const counted = { ...suspending, run: (segment) => suspending.run(segment).finally(() => segments++) };
      const segmented = new SegmentedRun({
        plain,
        resumable: async () => counted,
        isLong: false,
        segmentSteps: { least: 1_000_000n, perCheckpointByte: 0n },
        maxCheckpointBytes: MIB,
        secret: id("secret"),
        folder: join(folder, "snapshots"),
        workingMs: () => 10_000 * segments,
        ...parts,
      });
      const checkpoints = storage.storeOf(task, isRepeated);
      const onLog = (bytes) => (log += bytes);
      const result = await segmented.run({ region, limits, key: "first", checkpoints, onLog, ...execution });
      return { ...result, seconds: segmented.seconds, segments, log };
    }
    const interrupt = () => rejects(run({ execution: { timeoutSeconds: 20 } }), timeout);

    it("let another machine go on, with the output, steps and time of an undisturbed run", async () => {
      const whole = await run();
      await interrupt();
      for (const path of stored()) expect(readFileSync(path, "latin1")).not.to.match(/confidential|CONUNCK1/);
      const moved = await run({ isRepeated: true });
      expect(moved.log).to.contain("resumes from the checkpoint that it saved after 20 s");
      expect([whole.output, moved.output]).to.eql([expected, expected]);
      expect(moved).to.include({ code: 0, steps: whole.steps, seconds: whole.seconds, segments: whole.segments - 2 });
      expect(readdirSync(join(folder, "snapshots"))).to.eql([]);
    });

    it("count earlier time towards the same task's limit, and not towards a retry's", async () => {
      await interrupt();
      await rejects(run({ isRepeated: true, execution: { timeoutSeconds: 20 } }), timeout);
      const retried = await run({ isRepeated: true, execution: { key: "retry" } });
      expect([retried.output, retried.seconds]).to.eql([expected, 10 * retried.segments]);
    });

    it("are not made for a short task", async () => {
      const short = await run({ segmentSteps: { least: 10n ** 10n, perCheckpointByte: 0n } });
      expect([short.output, short.segments, short.seconds]).to.eql([expected, 0, undefined]);
    });

    it("are left out if the program or its state cannot be saved", async () => {
      for (const parts of [{ resumable: async () => undefined }, { maxCheckpointBytes: 0 }]) {
        const { output, log } = await run(parts);
        expect([output, log.includes("cannot")]).to.eql([expected, true]);
      }
    });

    it("do not lift the output limit of a task that has saved none", async () => {
      const segmentSteps = { least: 10n ** 10n, perCheckpointByte: 0n };
      const result = await run({ isLong: true, segmentSteps, execution: { limits: { ...limits, outputBytes: 4 } } });
      expect(result).to.include({ kind: "trapped", code: TrapReason.outputLimit });
    });
  });
});
