import { Conun, con } from "@conun/sdk";
import { expect } from "chai";
import { accuseByHand, stranger } from "../lib/dispute/affair.ts";
import { endOf, expectWhole } from "../lib/dispute/money.ts";
import { aiming } from "../lib/dispute/rival.ts";
import { describeDisputes, forProofs, postProvable, STAKE, WINDOW } from "../lib/dispute/stage.ts";
import { travel } from "../lib/dispute/time.ts";
import { eventsOf, type Market, post, whenEvents } from "../lib/market.ts";
import { mixed, mixerInput, readMixed, TURNS_A_SECOND } from "../lib/programs.ts";
import { expectSentOnce, reverted, transactionsOf } from "../lib/rpc/sent.ts";
import { RpcService, type ServiceFaults } from "../lib/rpc/service.ts";
import { settleExactly, stakeLost } from "../lib/scenario.ts";

/** Two nodes of which one lags, late receipts, errors of providers, and broadcasts of which nobody hears. */
const FAULTS: ServiceFaults = { lag: 3, receiptsAfterMs: 3_000, errorEvery: 29, timeoutEvery: 3 };

async function serviceOf(market: Market, faults = FAULTS): Promise<RpcService> {
  const service = await RpcService.open(market.node.url, faults);
  market.defer(() => service.stop());
  return service;
}

describeDisputes(
  "behind a service that misbehaves",
  (stage) => {
    it("a job is posted, worked on by a worker that is killed, and paid; nothing is sent twice", async () => {
      const { market, requester } = stage();
      const { url: rpc } = await serviceOf(market);
      const [worker] = await market.staff({ name: "patient", rpc, config: { work: ["cores = 1"] } });
      if (worker === undefined) throw new Error("nobody was hired");
      const signer = await market.account();
      await market.give(signer.address, con("100"));
      const { deployment, storage } = market;
      const conun = await Conun.connect({ rpc, deployment, signer, storage: storage.url, pollingMs: 100 });
      market.defer(() => conun.close());

      const inputs = [mixerInput(TURNS_A_SECOND, 1), mixerInput(TURNS_A_SECOND, 2)];
      const timeouts = { execute: 120, verify: 10 };
      const job = await post(conun, inputs, { batchSize: 1, timeouts });
      await whenEvents(await requester.attach(job.id), "BatchClaimed", 1, market);
      await worker.kill();
      await worker.start();
      const results = await job.gather({ timeouts: { total: 240 } });
      expect(results.map(({ output }) => readMixed(output))).to.deep.equal([
        mixed(TURNS_A_SECOND, 1),
        mixed(TURNS_A_SECOND, 2),
      ]);
      await settleExactly(conun, job);

      const chain = await requester.attach(job.id);
      for (const name of ["BatchClaimed", "ResultCommitted", "ResultRevealed", "AssignmentPaid"] as const) {
        expect(await eventsOf(chain, name), name).to.have.length(2);
      }
      expect(await stakeLost(requester, worker)).to.equal(0n);
      for (const account of [signer.address, worker.operator]) await expectSentOnce(market, account);
      expect(await worker.stop(), worker.log).to.equal(0);
    });

    it("a challenge is seen and answered in time, and won", async () => {
      const { market, requester } = stage();
      const { url: rpc } = await serviceOf(market);
      const honest = await market.hire({ ...forProofs("defender"), rpc, config: { work: ["cores = 1"] } });
      await honest.start();
      const job = await postProvable(stage());
      const [revealed] = await whenEvents(job, "ResultRevealed", 1, market);
      const seat = { job, batch: 0n, slot: Number(revealed?.slot), turn: Number(revealed?.turn) };
      const attack = await accuseByHand(market, await stranger(market), seat, 0);
      await attack.attack(aiming(6000));
      const { winner } = await endOf(requester.client, attack.id);
      expect([honest.owner, honest.operator]).to.include(winner);
      await expectWhole(requester.client, honest.owner, STAKE);
      // The game takes each move once: one that is sent again comes to nothing.
      const sent = await transactionsOf(market, honest.operator);
      expect(sent.length).to.be.above(5);
      expect(await reverted(market, sent)).to.deep.equal([]);
      await travel(market, WINDOW);
      await settleExactly(requester, job);
      expect(await honest.stop(), honest.log).to.equal(0);
    });
  },
  true,
);
