import { expect } from "chai";
import { Bench } from "./support/bench.ts";
import { FastChain, readWithLag } from "./support/fast-chain.ts";

describe("the reader of events, at length", function () {
  this.timeout(1_800_000);

  it("loses none of 1,000 in 20 runs with a block every 0.2 s, where one of two nodes lags by 30 s", async () => {
    const bench = await Bench.start();
    const chain = await FastChain.on(bench);
    try {
      const runs = await readWithLag(chain, 20, 1_000);
      expect(chain.happened).to.have.length(1_000);
      for (const numbers of runs) expect(numbers).to.deep.equal(chain.happened);
    } finally {
      await chain.stop();
      await bench.stop();
    }
  });
});
