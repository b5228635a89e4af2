import { con, exitCode } from "@conun/sdk";
import { expect } from "chai";
import { longTaskUser, mixedWhole, QUICK, SHORTEST } from "../lib/long-tasks.ts";
import { mixer, mixerInput, readMixed } from "../lib/programs.ts";
import { describeScenarios } from "../lib/scenario.ts";
import { useSimulation } from "../lib/simulation/mocha.ts";

useSimulation();

describeScenarios("long tasks whose budget is used up", con("1"), (stage) => {
  const { path, file, onlyOutput, balance, conun, ended, json, jobIn } = longTaskUser(stage);

  it("a run pauses when its budget is used up, and one command makes it go on", async () => {
    const [turns, before] = [90_000_000, await balance()];
    const task = [file("mixer.wasm", mixer), "--input", file("mixer.in", mixerInput(turns, 1))];
    const prices = ["--task-fee", "0.001", "--step-price", "0"];
    const command = conun(["job", "run", ...task, "--budget", "0.005", ...prices, ...SHORTEST, ...QUICK]);
    const jobId = await jobIn(command);
    await ended(command, 4);
    expect(command.out).to.equal("");
    expect(command.log).to.include("a second owner confirms each one");
    expect(command.log).to.match(/held by +the storage service/);
    expect(command.log).to.include("The run is paused").and.include(`conun job fund ${jobId} AMOUNT`);

    expect(await json(["job", "fund", jobId, "1", "--yes"])).to.include({ relayed: true });
    const { spent, refunded, checked } = await json(["job", "get", jobId, "--final", "--out", path("funded")]);
    expect([checked.segments.total > 1, checked.segments.confirmed], "with one owner").to.deep.equal([true, 0]);
    expect(readMixed(onlyOutput("funded"))).to.equal(mixedWhole(turns, 1));
    expect([BigInt(spent) + BigInt(refunded), await balance()]).to.deep.equal([con("1.005"), before - BigInt(spent)]);
  });

  it("with --no-relay, later commands do not give the run's key away either", async () => {
    const turns = 90_000_000;
    const task = [file("mixer.wasm", mixer), "--input", file("own.in", mixerInput(turns, 2))];
    const tooLittle = ["--budget", "0.005", "--task-fee", "0.001", "--step-price", "0"];
    const command = conun(["job", "run", ...task, ...tooLittle, "--no-relay", ...SHORTEST, ...QUICK]);
    const jobId = await jobIn(command);
    await ended(command, exitCode.budget);
    expect(command.log).to.match(/held by +you/);
    expect(await json(["job", "fund", jobId, "1", "--yes"])).to.include({ relayed: false });
    await json(["job", "get", jobId, "--out", path("own")]);
    expect(readMixed(onlyOutput("own"))).to.equal(mixedWhole(turns, 2));
  });
});
