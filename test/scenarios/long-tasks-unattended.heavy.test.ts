import { con } from "@conun/sdk";
import { expect } from "chai";
import { forProofs } from "../lib/dispute/stage.ts";
import { longTaskUser, mixedWhole, QUICK } from "../lib/long-tasks.ts";
import { mixer, mixerInput, readMixed } from "../lib/programs.ts";
import { describeScenarios } from "../lib/scenario.ts";
import { useSimulation } from "../lib/simulation/mocha.ts";

useSimulation();

describeScenarios("a long task that nobody attends", con("1"), (stage) => {
  const { path, file, onlyOutput, balance, conun, ended, json, jobIn, runOf, when, pass, firstWorker } =
    longTaskUser(stage);

  it("a task gives the same bytes after 100 segments, without its requester and its first worker", async function () {
    this.timeout(900_000);
    const { market } = stage();
    const [turns, before] = [1_850_000_000, await balance()];
    const task = [file("mixer.wasm", mixer), "--input", file("mixer.in", mixerInput(turns, 0x5eed))];
    const command = conun(["job", "run", ...task, "--budget", "5", "--segment-steps", "160000000", ...QUICK]);
    const jobId = await jobIn(command);
    await command.end("SIGKILL");
    expect(command.log).to.match(/per hour of a task.*buys about.*continues the tasks while this machine is off/s);

    const run = await runOf(jobId);
    await when(run, "five segments", ({ segments }) => segments >= 5);
    await firstWorker().kill();
    const { run: described } = await json(["job", "describe", jobId]);
    expect(described).to.include({ status: "running" });
    expect(Number(described.spent)).to.be.above(0);
    expect((await json(["job", "list"])).jobs[0]).to.include({ jobId, state: "running" });
    expect(await run.job.resultsOf(0n).catch((error) => error)).to.include({ code: "TASK_CONTINUES" });
    await pass(3_600); // whatever it held is given up
    await market.staff(forProofs("bob"));
    const { segments } = await when(run, "the end", ({ status }) => status === "finished", 600);
    expect(segments).to.be.at.least(100);

    const { spent, refunded } = await json(["job", "get", jobId, "--final", "--out", path("hundred")]);
    expect(readMixed(onlyOutput("hundred"))).to.equal(mixedWhole(turns, 0x5eed));
    expect([BigInt(spent) + BigInt(refunded), await balance()]).to.deep.equal([con("5"), before - BigInt(spent)]);
    expect((await ended(conun(["job", "explain", jobId, "0", "--replay"]))).out)
      .to.include(`ended after ${segments} segments`)
      .and.match(/saved a checkpoint[\s\S]*published result +matches the local run/);
  });
});
