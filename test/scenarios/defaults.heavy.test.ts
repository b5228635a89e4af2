import type { Hex } from "@conun/sdk";
import { expect } from "chai";
import { describeDefaultMarket, INPUTS, OUTPUTS, PRIMES } from "../lib/default-market.ts";
import { useSimulation } from "../lib/simulation/mocha.ts";

useSimulation();

describeDefaultMarket(
  "the market at a block a second, with the defaults that everybody has",
  ({ conun, outputs, write }) => {
    it("the quick start's job", async () => {
      const map = ["job", "map", PRIMES, "--lines", "-", "--name", "Primes", "--out", "results", "--output", "json"];
      const { jobId } = JSON.parse(await conun(map, INPUTS)) as { jobId: Hex };
      expect(outputs("results", OUTPUTS.length)).to.deep.equal(OUTPUTS);
      expect(await conun(["job", "list"])).to.include(jobId.slice(0, 10));
    });

    it("a pipeline", async () => {
      const step = `[[step]]\nprogram = ${JSON.stringify(PRIMES)}\n`;
      write("pipeline.toml", `lines = "limits.txt"\nbudget = 5\n${step}${step}`);
      write("limits.txt", INPUTS);
      await conun(["pipeline", "run", "pipeline.toml", "--out", "piped"]);
      expect(outputs("piped", OUTPUTS.length)).to.deep.equal(["39\n", "7702\n", "53911\n"]);
    });
  },
);
