import { inputRegion, inputRoots, toHex } from "@conun/vm";
import { taskSeed, tasksRoot } from "@conun/vm/internal";
import { expect } from "chai";
import { picky } from "../../test/lib/programs.ts";
import { loadProgram } from "../src/requester/plan/program.ts";
import { seedingOf } from "../src/requester/submit/key.ts";

const INPUTS = ["1", "2", "3"];

describe("the same work under the same key", () => {
  const postedWith = async (args: readonly string[], inputs = INPUTS) => {
    const program = await loadProgram({ bytes: picky, name: "picky.wasm" }, undefined);
    const regions = inputs.map((text, task) =>
      inputRegion({ stdin: new TextEncoder().encode(text), args, seed: taskSeed(task) }),
    );
    const root = toHex(tasksRoot(inputRoots(regions)));
    const spec = { programId: program.id, taskCount: BigInt(inputs.length), tasksRoot: root };
    return seedingOf(spec as never, program, INPUTS, {});
  };

  it("is that of a job whose program found its name, and of one from before programs did", async () => {
    expect(await postedWith(["picky.wasm"])).to.equal("index");
    expect(await postedWith([])).to.equal("index");
  });

  it("is not that of other arguments or inputs", async () => {
    expect(await postedWith(["picky.wasm", "x"])).to.equal(undefined);
    expect(await postedWith([], ["1", "2", "4"])).to.equal(undefined);
    expect(await postedWith([], ["1", "2"])).to.equal(undefined);
  });
});
