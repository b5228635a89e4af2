import { expect } from "chai";
import { SEED } from "../../../worker-node/test/lib/seeded.ts";
import { Bench } from "./bench.ts";
import { FastChain, readWithLag } from "./fast-chain.ts";

/** Ten runs of the reader. Each part chooses between the two nodes in other sequences. */
export function describeLongReading(part: number): void {
  describe(`the reader of events, at length, part ${part} (seed ${SEED})`, function () {
    this.timeout(1_800_000);

    it("loses none of 1,000 in 10 runs with a block every 0.2 s, where one of two nodes lags by 30 s", async () => {
      const bench = await Bench.start();
      const chain = await FastChain.on(bench);
      try {
        const runs = await readWithLag(chain, 10, 1_000, SEED + part);
        expect(chain.happened).to.have.length(1_000);
        for (const numbers of runs) expect(numbers).to.deep.equal(chain.happened);
      } finally {
        await chain.stop();
        await bench.stop();
      }
    });
  });
}
