import { getBonds } from "@conun/sdk";
import { expect } from "chai";
import { parseConfig } from "../src/config/load.ts";
import { DisputeBudget } from "../src/services/disputes/dispute-budget.ts";
import { Stage } from "./lib/stage.ts";

describe("a worker with little gas that finds many wrong results", () => {
  const config = parseConfig({});
  let stage: Stage;
  before(async () => {
    stage = await Stage.open();
  });
  after(() => stage.close());

  /** Challenges as long as the budget allows. @returns What is left once all have been played, beside what stops work. */
  async function challengeAll({ works, isBalanceStale }) {
    const resolver = stage.deployment.disputeGame;
    const budget = new DisputeBudget(stage.requester, config, resolver, works);
    await budget.refresh(new AbortController().signal);
    const { challenger: bond } = await getBonds(stage.requester, { resolver });
    const { defence, perChallenge } = budget.state(0n, 0n);
    const least = config.gas.min_balance + defence;
    const first = least + 4n * perChallenge;
    let running = 0;
    for (let round = 0; round < 10; round++) {
      const bound = BigInt(running) * bond;
      running += budget.state(isBalanceStale ? first : first - bound, bound, running).challenges;
    }
    return { running, spare: first - BigInt(running) * perChallenge - least };
  }

  for (const isBalanceStale of [false, true]) {
    it(`keeps gas for its work${isBalanceStale ? ", also before it has read its balance again" : ""}`, async () => {
      const { running, spare } = await challengeAll({ works: true, isBalanceStale });
      expect(running).to.be.within(2, 3);
      expect(spare > 0n).to.equal(true);
      expect(await challengeAll({ works: false, isBalanceStale }), "a watcher").to.deep.equal({
        running: 4,
        spare: 0n,
      });
    });
  }
});
