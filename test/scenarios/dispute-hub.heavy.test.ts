import { createClient, demandChunk, setDefender } from "@conun/sdk";
import { expect } from "chai";
import { accuseByHand, stranger } from "../lib/dispute/affair.ts";
import { disputeEvents, endOf, expectWhole } from "../lib/dispute/money.ts";
import { aiming } from "../lib/dispute/rival.ts";
import { describeDisputes, forProofs, postProvable, STAKE, WINDOW } from "../lib/dispute/stage.ts";
import { travel } from "../lib/dispute/time.ts";
import { eventsOf, whenEvents } from "../lib/market.ts";
import { settleExactly } from "../lib/scenario.ts";
import { useSimulation } from "../lib/simulation/mocha.ts";
import { until } from "../lib/until.ts";

useSimulation();

describeDisputes(
  "a hub that defends results of others",
  (stage) => {
    it("answers for a worker that is gone, with the key that its owner named: it shows parts, and wins the game", async () => {
      const { market, requester } = stage();
      const { client } = requester;
      const owner = await market.account();
      const worker = await market.hire(forProofs("worker", { owner }));
      const hub = await market.hire({ name: "hub", watches: true, config: { defend: [`for = ["${owner.address}"]`] } });
      const { deployment, node } = market;
      const wallet = await createClient({ rpc: node.url, deployment, signer: owner, pollingMs: 30 });
      market.defer(() => wallet.close());
      await setDefender(wallet, { defender: hub.operator });

      const job = await postProvable(stage());
      await Promise.all([worker.start(), hub.start()]);
      await whenEvents(job, "ResultRevealed", 1, market);
      expect(await worker.kill()).to.equal("SIGKILL");

      const seat = { job, batch: 0n, slot: 0, turn: 0 };
      const fraud = await stranger(market);
      const { id } = await demandChunk(fraud, { ...seat, spec: job.spec, kind: "output" });
      const attack = await accuseByHand(market, fraud, seat, 0);
      await attack.attack(aiming(6000));
      const { winner, ending } = await endOf(client, attack.id);
      expect([winner, ending], "the hub paid the bond and gets both").to.deep.equal([hub.operator, "step"]);
      const shown = await until("the demand is answered", async () =>
        (await disputeEvents(client, id)).find((event) => event.name === "ChunkShown"),
      );
      expect(shown.payee).to.equal(hub.operator);

      await travel(market, WINDOW);
      await settleExactly(requester, job);
      expect((await eventsOf(job, "AssignmentPaid")).map((paid) => paid.owner)).to.deep.equal([worker.owner]);
      await expectWhole(client, worker.owner, STAKE);
      expect(await hub.stop(), hub.log).to.equal(0);
    });
  },
  true,
);
