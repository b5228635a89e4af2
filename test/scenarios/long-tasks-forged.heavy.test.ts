import { dirname } from "node:path";
import { con } from "@conun/sdk";
import { expect } from "chai";
import { forProofs } from "../lib/dispute/stage.ts";
import { longTaskUser, mixedWhole, SHORTEST } from "../lib/long-tasks.ts";
import { mixer, mixerInput, readMixed } from "../lib/programs.ts";
import { describeScenarios } from "../lib/scenario.ts";
import { useSimulation } from "../lib/simulation/mocha.ts";
import { until } from "../lib/until.ts";

useSimulation();

describeScenarios("a long task with a dishonest worker", con("1"), (stage) => {
  const { path, file, onlyOutput, conun, ended, json, jobIn, runOf, when, pass, firstWorker } = longTaskUser(stage);

  it("a forged middle segment is refuted, and the task ends correctly, also without a relay", async () => {
    const { market } = stage();
    const { url } = market.storage;
    const turns = 55_000_000;
    const task = [file("mixer.wasm", mixer), dirname(file("forged/task.in", mixerInput(turns, 2)))];
    const options = ["--budget", "1", ...SHORTEST, "--window", "3600", "--audit-rate", "0", "--yes", "--no-wait"];
    const posting = await ended(conun(["job", "map", ...task, ...options, "--sample-segments"], url));
    expect(posting.log).to.include("the tasks pause when this command ends");
    expect(posting.log).to.match(/^gas +up to [\d.]+ .*in addition to the budget/m);
    const run = await runOf(await jobIn(posting), url);
    expect(run.confirms).to.equal(false);
    await when(run, "the first checkpoint", ({ tasks }) => tasks[0].status === "suspended");
    await firstWorker().kill();
    const [liar] = await market.staff({ ...forProofs("mallory"), lies: true });

    const getting = conun(["job", "get", run.id, "--final", "--out", path("right")], url);
    await until("the liar gives up", () => liar.log.includes("the dispute is lost"), { seconds: 240 });
    await liar.kill();
    const { out } = await ended(conun(["job", "describe", run.id], url));
    expect(out).to.match(/^1 open dispute\. .*the last deadline is \d{4}-/m);
    const isRefuted = () => getting.log.includes("Refuted") || pass(60).then(() => false);
    await until("its time is over", isRefuted, { context: () => getting.log, seconds: 120 });
    const [, forged] = (await run.state()).jobs;
    const [attempt] = (await forged.state()).batches.get(0n).assignments;
    expect(attempt).to.include({ owner: liar.owner, status: "refuted" });
    await firstWorker().start();
    const { segments } = await when(run, "the last segment", ({ tasks }) => tasks[0].status === "ended");
    expect(segments).to.be.above(2);
    await pass(4_000);
    await ended(getting);
    expect(readMixed(onlyOutput("right"))).to.equal(mixedWhole(turns, 2));
    const audit = await json(["audit-job", run.id], url);
    expect(audit.results.map(({ verdict }) => verdict)).to.deep.equal(Array(segments).fill("right"));
  });
});
