import { con } from "@conun/sdk";
import { expect } from "chai";
import { forProofs } from "../lib/dispute/stage.ts";
import { blocksOf } from "../lib/documents.ts";
import { longTaskUser, QUICK, SHORTEST } from "../lib/long-tasks.ts";
import { describeScenarios } from "../lib/scenario.ts";

const WALK = blocksOf("docs/guides/long-tasks.md").find(({ info }) => info === "c file=walk.c")?.code as string;

describeScenarios("long tasks", con("1"), (stage) => {
  const { file, json } = longTaskUser(stage);

  it("the guide's program goes on from its checkpoints, and prints what it prints without them", async () => {
    await stage().market.staff(forProofs("bob"));
    const task = [file("walk.c", WALK), "--input", file("walk.txt", "35000000")];
    const run = (...how: string[]) => json(["job", "run", ...task, "--budget", "5", ...how, ...QUICK, "--check", "0"]);
    const [cut, whole] = [await run(...SHORTEST), await run("--no-checkpoints")];
    expect(Buffer.from(whole.output.slice(2), "hex").toString()).to.match(/^walking 35000000 steps\n-?\d+\n$/);
    expect([cut.output, cut.segments > 1, whole.segments]).to.deep.equal([whole.output, true, undefined]);
    expect(cut.checked.segments).to.deep.equal({ total: cut.segments, confirmed: cut.segments });
  });
});
