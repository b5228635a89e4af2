import { taskSeed } from "@conun/vm/internal";
import { expect } from "chai";
import { orderOf } from "../../src/gateway/order.ts";
import { Programs } from "../../src/gateway/programs.ts";

describe("the tasks of a gateway request", () => {
  it("get new seeds, which repeat them if a later request names them", async () => {
    const programs = await Programs.open(undefined, {}, true);
    const program = { language: "javascript", source: "console.log(Math.random())" };
    const order = (...inputs) => orderOf("map", Buffer.from(JSON.stringify({ program, inputs })), programs);
    const seeds = (...inputs) => order(...inputs).tasks.map(({ seed }) => seed);
    const firsts = ["a", "a", { n: 1 }, { stdin: "c" }, { stdin: "c" }].flatMap((input) => seeds(input, input));
    expect(new Set(firsts.map(String)).size).to.equal(firsts.length);
    const first = order("a");
    expect(seeds({ stdin: "a", seed: first.seeds[0] })).to.deep.equal([first.tasks[0].seed]);
    expect(seeds({ stdin: "a", seed: 7 }, { seed: 0 })).to.deep.equal([taskSeed(7), taskSeed(0)]);
  });
});
