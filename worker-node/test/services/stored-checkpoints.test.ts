import { rejects } from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { addPoolMember, con, createPool, setWorkerProfile } from "@conun/sdk";
import { checkpointService } from "@conun/sdk/internal/node";
import { expect } from "chai";
import { id, Wallet } from "ethers";
import { pino } from "pino";
import { entryOf } from "../../../sdk/src/node/containers/checkpoints/copy-file.ts";
import { listFolder } from "../../../sdk/src/node/containers/checkpoints/listing.ts";
import { TaskCheckpoint } from "../../../sdk/src/node/containers/checkpoints/task-checkpoint.ts";
import { OutputSpool } from "../../../sdk/src/node/containers/output-spool.ts";
import { FundedGroup } from "../../../storage-node/test/funded-group.ts";
import { JOB } from "../../../test/lib/long-runs.ts";
import { echo } from "../../../vm/test/lib/programs.ts";
import { StoredCheckpoint } from "../../src/services/checkpoints/stored-checkpoint.ts";

const MIB = 2 ** 20;

describe("checkpoints in a storage service", function () {
  this.timeout(120_000);
  const site = new FundedGroup();
  const { signal } = new AbortController();
  let folder: string;
  let member: Awaited<ReturnType<FundedGroup["start"]>>[number];
  let job: { id: string; hint: string; postedBlock: number; spec: object };
  let operator: Wallet;
  let name: string;

  before(async () => {
    folder = mkdtempSync(join(tmpdir(), "conun-stored-"));
    [member] = await site.start(1, { quotaBytes: 48 * MIB });
    const conun = await site.requester(member);
    const worker = await site.worker(1, member);
    await createPool(conun.client, { name: "lab" });
    await addPoolMember(conun.client, { pool: 1, owner: worker.owner.address });
    await setWorkerProfile(worker.operator, { profile: { publicKey: id("key") } });
    const posted = await conun.map(echo, ["a"], { ...JOB, keeper: false, budget: con(10), pool: 1 });
    job = { id: posted.id, hint: posted.hint, spec: posted.spec, postedBlock: 0 };
    operator = worker.operator.signer;
  });
  beforeEach(() => {
    name = randomBytes(32).toString("hex");
  });
  afterEach(async () => {
    member.onAsked = undefined;
    await (await checkpointService(job, operator)).free(name, signal);
  });
  after(async () => {
    await site.stop();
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
});
