import { deriveSeed } from "@conun/sdk/storage";
import { taskSeed } from "@conun/vm";
import { expect } from "chai";
import { orderOf } from "../../src/gateway/order.ts";
import { Programs } from "../../src/gateway/programs.ts";

describe("the tasks of a gateway request", () => {
  it("are seeded by input and index, unless they name a seed", async () => {
    const programs = await Programs.open(undefined, {}, true);
    const program = { language: "javascript", source: "console.log(Math.random())" };
    const seeds = (...inputs) =>
      orderOf("map", Buffer.from(JSON.stringify({ program, inputs })), programs).tasks.map(({ seed }) => seed);
    const firsts = ["a", "b", { n: 1 }, { stdin: "c" }, { args: [1] }, { args: [2] }].flatMap((input) => seeds(input));
    expect(new Set(firsts.map(String)).size).to.equal(firsts.length);
    expect(seeds("a", { stdin: "a" }, { stdinBase64: btoa("a") })).to.deep.equal(
      [0, 1, 2].map((index) => deriveSeed({ stdin: Buffer.from("a") }, index)),
    );
    expect(seeds({ stdin: "a", seed: 7 }, { seed: 0 })).to.deep.equal([taskSeed(7), taskSeed(0)]);
  });
});
