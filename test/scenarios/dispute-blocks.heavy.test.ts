import { con } from "@conun/sdk";
import { expect } from "chai";
import { isOnGeth } from "../lib/chosen-node.ts";
import { begun } from "../lib/dispute/affair.ts";
import { Hand } from "../lib/dispute/hand.ts";
import { LIES } from "../lib/dispute/lies.ts";
import { BOND, endOf, expectWhole, firstGame } from "../lib/dispute/money.ts";
import { defending } from "../lib/dispute/rival.ts";
import { describeDisputes, postProvable } from "../lib/dispute/stage.ts";
import { Truth } from "../lib/dispute/truth.ts";
import { mixerInput } from "../lib/programs.ts";
import { reverted, transactionsOf } from "../lib/rpc/sent.ts";
import { useSimulation } from "../lib/simulation/mocha.ts";

useSimulation();

const STAKE = con("100");
/** Lies that a step decides. */
const PLAYED = LIES.filter(({ unopened, verdict = "wrong" }) => verdict === "wrong" && unopened === undefined);

describeDisputes(
  "games whose moves share blocks",
  (stage) => {
    it("a watcher refutes all liars at once, and sends no move for nothing", async function () {
      this.timeout(1_200_000);
      const { market, requester } = stage();
      const { client } = requester;
      // One block a second, whoever sends what: geth does so by itself.
      if (!isOnGeth) await market.request("evm_setIntervalMining", 1);
      const watch = await market.hire({
        name: "watcher",
        watches: true,
        config: { watch: ["share = 1"] },
      });
      await watch.start();
      const liars = await Promise.all(PLAYED.map(() => Hand.hire(market, STAKE)));
      await Promise.all(
        PLAYED.map(async ({ manner, position = 0, tasks = 1, tell, what }, i) => {
          const liar = liars[i] as Hand;
          const inputs = Array.from({ length: tasks }, (_, task) => mixerInput(1000 + task, task + 1));
          const job = await postProvable(stage(), inputs);
          const said = await tell(await Truth.of(stage(), job));
          const seat = await liar.answer(job, said);
          const game = await firstGame(client, seat);
          await begun(market, liar.client, seat, game).defend(liar, defending(said, position, manner));
          const { ending, winner } = await endOf(client, game.id);
          expect([ending, winner], what).to.deep.equal(["step", watch.operator]);
          await expectWhole(client, liar.address, STAKE - BOND);
        }),
      );
      expect(await reverted(market, await transactionsOf(market, watch.operator))).to.deep.equal([]);
      expect(await watch.stop(), watch.log).to.equal(0);
    });
  },
  true,
);
