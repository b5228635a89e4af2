import { expect } from "chai";
import { describeDefaultMarket, INPUTS, OUTPUTS, PRIMES } from "../lib/default-market.ts";
import { useSimulation } from "../lib/simulation/mocha.ts";

useSimulation();

const SHORT_TASKS = 200;

describeDefaultMarket("contention at a block a second, with default options", ({ conun, outputs }) => {
  it("a job of many short tasks", async () => {
    const lines = Array.from({ length: SHORT_TASKS }, (_, task) => `${task}\n`).join("");
    await conun(["job", "map", PRIMES, "--lines", "-", "--out", "many"], lines);
    const found = outputs("many", SHORT_TASKS);
    expect([found[10], found[100], found[199]]).to.deep.equal(["4\n", "25\n", "46\n"]);
  });

  it("a job by votes", async () => {
    const votes = ["--votes", "--replicas", "2"];
    await conun(["job", "map", PRIMES, "--lines", "-", ...votes, "--out", "voted"], INPUTS);
    expect(outputs("voted", OUTPUTS.length)).to.deep.equal(OUTPUTS);
  });

  it("two commands with one key at the same time", async () => {
    const map = (out: string) => conun(["job", "map", PRIMES, "--lines", "-", "--out", out], INPUTS);
    await Promise.all([map("one"), map("other")]);
    for (const folder of ["one", "other"]) expect(outputs(folder, OUTPUTS.length)).to.deep.equal(OUTPUTS);
  });
});
