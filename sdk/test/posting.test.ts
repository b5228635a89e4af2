import { expect } from "chai";
import { mixer, mixerInput } from "../../test/lib/programs.ts";
import { con, createPool } from "../src/index.ts";
import { Posting } from "../src/requester/posting/posting.ts";
import { Bench } from "./support/bench.ts";

const INPUTS = Array.from({ length: 40 }, (_, task) => mixerInput(10, task));
const errorOf = (work) =>
  work.then(
    () => expect.fail("it succeeded"),
    (error) => error,
  );

describe("posting a job", function () {
  this.timeout(60_000);
  let bench: Bench;
  let conun: Awaited<ReturnType<Bench["conun"]>>;
  before(async () => {
    bench = await Bench.start();
    conun = await bench.conun(0, { deployment: bench.deployment });
  });
  after(() => bench.stop());

  it("refuses a key whose job is outside the pool or can exceed the budget, and warns of other settings", async () => {
    const { pool } = await createPool(conun.client, { name: "lab", members: [] });
    const warnings = [];
    const options = {
      key: "a",
      budget: con("5"),
      price: { taskFee: con("0.01") },
      onWarning: (text) => warnings.push(text),
    };
    const map = (others) => conun.map(mixer, INPUTS, { ...options, ...others });
    const [job, meanwhile] = await Promise.all([map({}), errorOf(map({ pool }))]);
    for (const error of [meanwhile, await errorOf(map({ budget: con("0.3") }))])
      expect(error).to.deep.include({ code: "KEY_REUSED", details: { jobId: job.id } });
    expect([(await map({})).id, warnings]).to.eql([job.id, []]);
    expect((await map({ budget: con("4"), replicas: 2 })).id).to.equal(job.id);
    expect(warnings.join()).to.include("keeps the budget, replicas");
  });

  it("draws a seed for each job, repeats a given one, and finds the job of a key that had the seed 0", async () => {
    const prepare = (options) => conun.prepare(mixer, INPUTS, { budget: con("1"), ...options });
    const [first, second] = [await prepare(), await prepare()];
    expect(second.spec.tasksRoot).not.to.equal(first.spec.tasksRoot);
    expect((await prepare({ seed: first.seed })).spec.tasksRoot).to.equal(first.spec.tasksRoot);
    const old = await conun.map(mixer, INPUTS, { budget: con("1"), key: "old", seed: 0 });
    expect(old.seed).to.equal(0);
    expect((await conun.map(mixer, INPUTS, { budget: con("1"), key: "old" })).id).to.equal(old.id);
  });

  it("takes the results of an estimate only for a job with its seed", async () => {
    const { measured } = await conun.estimate(mixer, INPUTS);
    const prepare = (options) => conun.prepare(mixer, INPUTS, { budget: con("1"), measured, ...options });
    expect(measured.results).not.to.eql([]);
    expect(await prepare()).to.deep.include({ seed: measured.seed, tried: measured.results });
    expect((await prepare({ key: "other seed" })).tried).to.eql([]);
  });

  it("pays from the prepaid balance that the job was prepared with, unless submit says otherwise", async () => {
    await conun.deposit(con("2"));
    const before = await conun.balance();
    const prepare = () => conun.prepare(mixer, INPUTS, { budget: con("1"), prepaid: true });
    await conun.submit(await prepare());
    expect([await conun.prepaid(), await conun.balance()]).to.eql([con("1"), before]);
    await conun.submit(await prepare(), { prepaid: false });
    expect([await conun.prepaid(), await conun.balance()]).to.eql([con("1"), before - con("1")]);
  });

  it("refuses a budget that is too small before it uploads anything", async () => {
    const uploads = [];
    const hooks = { onProgramStored: (one) => uploads.push(one), onStored: (one) => uploads.push(one) };
    for (const [inputs, budget] of [
      [INPUTS, con("0.39")],
      [INPUTS.values(), 1n],
    ]) {
      const error = await errorOf(conun.map(mixer, inputs, { ...hooks, budget, price: { taskFee: con("0.01") } }));
      expect([error.code, uploads]).to.eql(["BUDGET_TOO_SMALL", []]);
    }
  });

  it("uploads all inputs that it has read ahead, if the budget suffices after all", async () => {
    const options = { budget: con("1"), price: { taskFee: con("0.01") }, taskCount: 1_000 };
    const prepared = await conun.prepare(mixer, INPUTS.values(), options);
    expect(await conun.isSameWork(prepared, mixer, INPUTS)).to.equal(true);
  });

  it("warns if a key makes a fast program pay for an assumed speed", async () => {
    const measured = { tasks: 1, maxSteps: 57n * 10n ** 9n, meanSteps: 57n * 10n ** 9n, seconds: 1, cut: false };
    const warningsOf = async (options) => {
      const warnings = [];
      await conun.map(mixer, [""], { ...options, measured, onWarning: (text) => warnings.push(text) });
      return warnings.join();
    };
    expect(await warningsOf({ key: "fast" })).to.include("about 19 times");
    expect(await warningsOf({ key: "priced", price: { stepsPerSecond: 57e9 } })).to.equal("");
    expect(await warningsOf({})).to.equal("");
  });

  it("without a key, pays once after a crash or beside another process, and again for other inputs", async () => {
    const saved = [];
    const store = {
      read: async () => saved[0],
      add: async (posting) => (saved[0] ??= posting),
      remove: async () => void saved.pop(),
    };
    const program = await conun.load(mixer);
    const posting = (stamp, inputs = INPUTS) =>
      new Posting(
        conun,
        { program, inputs: () => inputs, options: { budget: con("1") } },
        { store, stamp: () => stamp },
      );
    const before = await conun.balance();
    await errorOf(posting("a").post({}, { onSending: () => Promise.reject(new Error("crash")) }));
    const [{ jobId }] = saved;
    expect(await posting("a").resume()).to.nested.include({ kind: "posted", "job.id": jobId });
    expect(await posting("touched").resume()).to.nested.include({ kind: "found", "job.id": jobId });
    expect((await posting("a").post()).id).to.equal(jobId);
    expect(await conun.balance()).to.equal(before - con("1"));
    const other = posting("b", INPUTS.slice(1));
    expect(await other.resume()).to.eql({ kind: "changed", jobId });
    expect((await other.post()).id).to.not.equal(jobId);
  });
});
