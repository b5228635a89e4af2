import { readFileSync } from "node:fs";
import { Conun, con } from "@conun/sdk";
import { expect } from "chai";
import { startForgers } from "../cli/src/local/forgers.ts";
import { at } from "../scripts/lib/workspace.ts";
import { Market } from "./lib/market.ts";
import { useSimulation } from "./lib/simulation/mocha.ts";

useSimulation();

const program = readFileSync(at("examples/primes/primes.wasm"));
/** There are 168 and 303 primes below these, and 39 and 62 below those. The forger reads half of each input. */
const inputs = () => ["1000", "2000"];
const step = { program, batchSize: 1, auditRate: 0, limits: { steps: 1_000_000n } };

describe("a pipeline whose only worker forges results", function () {
  this.timeout(300_000);
  let market: Market;
  let conun: Conun;

  before(async () => {
    // Time enough to challenge on a busy machine.
    market = await Market.open({ minWindow: 12 });
    const { signal } = new AbortController();
    const forgers = await startForgers(market.workplace, [await market.account()], {
      signal,
      onError: () => undefined,
    });
    market.defer(() => forgers.stop());
    const { node, deployment, storage } = market;
    const signer = await market.account();
    await market.give(signer.address, con(100));
    conun = await Conun.connect({ rpc: node.url, deployment, storage: storage.url, signer, pollingMs: 100 });
    market.defer(() => conun.close());
  });
  after(() => market?.stop().finally(() => market.remove()));

  const textsOf = async ({ job }) => (await job.gather({ check: false })).map((result) => result.text());
  const fatesOf = async ({ job }) =>
    [...(await job.state()).batches.values()].flatMap(({ assignments }) => assignments.map(({ status }) => status));

  it("hands corrected outputs on, and pays the forger in no step", async () => {
    const stages = await conun.runPipeline(inputs, [step, step], { budget: con(10), key: "challenged" });
    expect(await textsOf(stages[1])).to.deep.equal(["39\n", "62\n"]);
    expect(await Promise.all(stages.map(fatesOf))).to.deep.equal(Array(2).fill(["refuted", "refuted"]));
    expect(stages.map(({ spent, leftOut }) => [spent, leftOut])).to.deep.equal(Array(2).fill([0n, 0]));

    const again = await conun.runPipeline(inputs, [step, step], { budget: con(10), key: "challenged" });
    expect(again.map(({ job, leftOut }) => [job.id, leftOut])).to.deep.equal(stages.map(({ job }) => [job.id, 0]));
    expect(await textsOf(again[1])).to.deep.equal(["39\n", "62\n"]);
  });

  it("keeps the right results of a refuted batch that nobody computes again", async () => {
    // Half of an empty input is the same input.
    const options = { budget: con(10), key: "partly right", check: { share: 1 } };
    const [stage] = await conun.runPipeline(() => ["", "1000"], [{ ...step, batchSize: 2 }], options);
    const results = await stage.job.gather({ check: false });
    expect(results.map((one) => [one.check, one.code, one.text()])).to.deep.equal([
      ["recomputed", 2, ""],
      ["corrected", 0, "168\n"],
    ]);
    expect(await fatesOf(stage)).to.deep.equal(["refuted"]);
  });

  it("reads no step that could not be checked, and corrects a forgery that was paid when it resumes", async () => {
    const options = { budget: con(10), key: "paid", challenge: false };
    const broken = { run: () => Promise.reject(new Error("no engine")) };
    const error = await conun
      .runPipeline(inputs, [step, step], { ...options, check: { ...broken, tried: [] } })
      .catch((e) => e);
    expect(error).to.include({ code: "PIPELINE_STOPPED" });
    expect((await conun.pipelineJobs([step, step], options)).map(({ length }) => length)).to.deep.equal([1, 0]);

    const stages = await conun.runPipeline(inputs, [step, step], options);
    expect(await fatesOf(stages[0])).to.deep.equal(["paid", "paid"]);
    expect(await textsOf(stages[1])).to.deep.equal(["39\n", "62\n"]);
  });
});
