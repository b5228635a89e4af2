import { con } from "@conun/sdk";
import { expect } from "chai";
import { echo } from "../../vm/test/lib/programs.ts";
import { blocksOf } from "../lib/documents.ts";
import { longTaskUser, mixedWhole } from "../lib/long-tasks.ts";
import { mixer, mixerInput, readMixed } from "../lib/programs.ts";
import { describeScenarios } from "../lib/scenario.ts";
import { useSimulation } from "../lib/simulation/mocha.ts";

useSimulation();

const TURNS = 90_000_000;
const GUIDE = blocksOf("docs/guides/pipelines.md").find(({ code }) => code.includes("checkpoints = true")).code;
const QUICK = "window = 1\naudit_rate = 0\ntask_fee = 0.001\nstep_price = 0";

describeScenarios("a pipeline with a long step", con("2"), (stage) => {
  const { file, onlyOutput, balance, conun, ended, json } = longTaskUser(stage);

  it("pauses within its budget, is cancelled, and goes on from its checkpoints", async () => {
    file("simulate.wasm", mixer);
    file("report.wasm", echo);
    file("scenarios/a", mixerInput(TURNS, 1));
    const text = GUIDE.replaceAll("[[step]]", `[[step]]\n${QUICK}`).replace("= true", "= true\nsegment_steps = 1");
    const pipeline = [file("pipeline.toml", text), "--yes"];
    const before = await balance();
    const paused = await ended(conun(["pipeline", "run", ...pipeline, "--budget", "0.005"]), 2);
    expect(paused.log).to.include("Step 1 is paused");
    expect(before - (await balance()) <= con("0.005")).to.equal(true);

    const { jobs } = await json(["pipeline", "cancel", ...pipeline]);
    const explained = await json(["pipeline", "explain", ...pipeline]);
    expect(before - (await balance())).to.equal(BigInt(explained.steps[0].spent));

    const resumed = await ended(conun(["pipeline", "run", ...pipeline, "--final", "--output", "json"]));
    const { steps, totalSpent } = JSON.parse(resumed.out);
    expect(readMixed(onlyOutput("simulated"))).to.equal(mixedWhole(TURNS, 1));
    expect([steps[0].jobId, BigInt(totalSpent)]).to.deep.equal([jobs[0], before - (await balance())]);
    expect(steps[0].evidence).to.match(/^0 of \d+ segments confirmed/);
    expect(resumed.log).to.include("warning: step 1: no second owner has confirmed");
    expect(await json(["pipeline", "run", ...pipeline])).to.include({ totalSpent });
  });

  it("does not map the outputs of a paused job", async () => {
    const { requester } = stage();
    const price = { taskFee: con("0.001"), stepPrice: 0n };
    const options = { checkpoints: { steps: 1n }, timeouts: { verify: 1 }, auditRate: 0, price, budget: con("0.005") };
    const job = await requester.map(mixer, [mixerInput(TURNS, 3)], options);
    expect(await requester.mapOutputs(job, echo).catch(({ code }) => code)).to.equal("RUN_OUT_OF_BUDGET");
    await job.cancel();
  });

  it("funds the segments of a job whose requester ended right after posting it", async () => {
    const { requester } = stage();
    const inputs = () => [mixerInput(TURNS / 3, 2)];
    const step = { checkpoints: { steps: 1n, sample: true }, timeouts: { verify: 1 }, auditRate: 0 };
    const key = `killed > ${(await requester.load(mixer)).id} 1`;
    const { spec, hint } = await requester.prepare(mixer, inputs(), { ...step, key, seed: 0, budget: con("1") });
    const posted = await requester.submit({ spec, hint });
    const [{ job }] = await requester.runPipeline(inputs, [{ ...step, program: mixer }], {
      key: "killed",
      budget: con("1"),
    });
    const [result] = await job.gather();
    expect([job.id, result.segments > 1, readMixed(result.output)]).to.deep.equal([
      posted.id,
      true,
      mixedWhole(TURNS / 3, 2),
    ]);
  });
});
