import { type Address, sameAddress } from "@conun/sdk";
import { expect } from "chai";
import { onNetwork } from "./lib/checks.ts";
import { endOf } from "./lib/network.ts";

/** Small, because both sides replay a task in the dispute about each of the liar's batches. */
const TASKS = Array.from({ length: 40 }, (_, task) => (task % 2 === 0 ? ["10000", "1229\n"] : ["1000", "168\n"]));
const RIGHT = TASKS.map(([, output]) => output);

describe("a map with one liar among three workers", function () {
  this.timeout(400_000);
  const { map, files, jobIn, network } = onNetwork(2, 1, TASKS);

  it("forty tasks, default checks: every file is right and final, and the liar is named wherever it has answered", async () => {
    const [liar] = network().forgers as [Address];
    // A lottery says who works.
    for (let [round, hasLied] = [0, false]; round < 3 && !hasLied; round++) {
      const { code, stderr } = await endOf(map(`plain-${round}`, "--final"));
      expect(code, stderr).to.equal(0);
      expect(await files(`plain-${round}`)).to.deep.equal({ texts: RIGHT, isMarked: false });
      const { batches, closed } = await (await jobIn(stderr)).state();
      expect(closed).to.equal(true);
      const answers = [...batches.values()].flatMap(({ assignments }) => assignments);
      // Where a batch is audited, the right result may be the first to come.
      const isAudited = answers.some(({ slot }) => slot > 0);
      hasLied =
        !isAudited && answers.some(({ owner, resultRoot }) => sameAddress(owner, liar) && resultRoot !== undefined);
      if (hasLied) expect(stderr).to.include(`${liar} returned wrong results`);
    }
  });
});
