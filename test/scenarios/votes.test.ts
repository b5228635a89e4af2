import { con, formatCon, getAccount, type Hex, type Job } from "@conun/sdk";
import { httpStorage } from "@conun/sdk/storage";
import { toHex } from "@conun/vm";
import { expect } from "chai";
import { inUnits, priceOf, spentOn, termsOf } from "../lib/bill.ts";
import { Hand, type Said, type Seat, say } from "../lib/dispute/hand.ts";
import { claiming, honestly } from "../lib/dispute/story.ts";
import { travel } from "../lib/dispute/time.ts";
import { Truth } from "../lib/dispute/truth.ts";
import { eventsOf, post, STAKE, whenEvents } from "../lib/market.ts";
import { mixed, mixerInput, readMixed } from "../lib/programs.ts";
import { describeScenarios, type Stage, settleExactly } from "../lib/scenario.ts";
import { useSimulation } from "../lib/simulation/mocha.ts";
import { until } from "../lib/until.ts";
import type { WorkerProcess } from "../lib/worker.ts";

useSimulation();

const LIMITS = { steps: 10_000_000n, memoryBytes: 2 ** 17, outputBytes: 64 };
const TURNS = 1000;

/** A job whose requester has two of three slots. */
interface Plot {
  readonly job: Job;
  readonly friends: readonly { readonly hand: Hand; readonly seat: Seat; readonly said: Said; readonly salt: Hex }[];
}

/** Every slot finds its worker: nobody waits for the time to fill, however busy the machine is. */
const FILLED = { fillTimeout: 600 };

describeScenarios(
  "a requester with two workers of its own",
  con("1000"),
  (stage) => {
    let hands: Hand[];
    let honest: WorkerProcess;

    before(async () => {
      const { market } = stage();
      const hire = () => Hand.hire(market, con("100"), market.node.url, market.deployment.market);
      hands = [await hire(), await hire()];
      [honest] = (await market.staff({ name: "ada" })) as [WorkerProcess];
    });

    /** Its workers commit first, to results that nobody computed, and an honest one fills the last slot. */
    async function plot({ market, requester }: Stage): Promise<Plot> {
      honest.signal("SIGSTOP");
      const options = { batchSize: 1, replicas: 2, retries: 1, limits: LIMITS };
      const job = await post(requester, [mixerInput(TURNS, 1)], options);
      const truth = await Truth.of(stage(), job);
      const friends = [];
      for (const [slot, hand] of hands.entries()) {
        const said = say([await claiming(truth, 0, { output: new Uint8Array([slot]) })]);
        const seat = await hand.claim(job, slot);
        friends.push({ hand, seat, said, salt: await hand.commit(seat, said) });
      }
      honest.signal("SIGCONT");
      await whenEvents(job, "ResultCommitted", 3, market);
      return { job, friends };
    }

    /** Whether storage has what the honest worker's reveal speaks of. */
    async function isStored({ market }: Stage, job: Job): Promise<boolean> {
      const turns = (await job.state()).batches.get(0n)?.assignments ?? [];
      const hint = turns.find(({ owner }) => owner === honest.owner)?.hint ?? "";
      const [cid = "", place] = hint.split(" ");
      expect(place, "the places are known before").to.equal(market.storage.url);
      return httpStorage({ url: market.storage.url }).has(cid);
    }

    it("pays a quorum's price for a root, and gets no outputs", async () => {
      const { market, requester } = stage();
      const { job, friends } = await plot(stage());
      for (const { hand, seat, said, salt } of friends) await hand.reveal(seat, said, salt, "");
      const shown = await whenEvents(job, "ResultRevealed", 3, market);
      const truth = say([await honestly(await Truth.of(stage(), job), 0)]);
      expect(shown.map(({ resultRoot }) => resultRoot)).to.include(toHex(truth.tree.root));
      const { spent } = await settleExactly(requester, job);
      const steps = Math.max(...shown.map(({ totalSteps }) => Number(totalSteps)));
      const price = priceOf(job.spec, 1, BigInt(steps));
      expect(spent, `${formatCon(spent)} CON were paid`).to.equal(spentOn(price, 2, await termsOf(stage())));
      expect((await job.state()).batches.get(0n)?.status).to.equal("refunded");
      expect(await isStored(stage(), job), "outputs of a result without a quorum").to.equal(false);
      expect((await getAccount(requester.client, { owner: honest.owner })).stake, "as each voter").to.equal(
        (STAKE - inUnits(price)) / 10n ** 12n,
      );
    });

    it("pays in full where its own are silent, and has the outputs then", async () => {
      const { market, requester } = stage();
      const { job } = await plot(stage());
      await whenEvents(job, "ResultRevealed", 1, market);
      expect(await isStored(stage(), job), "while others may still vote").to.equal(false);
      await travel(market, 60);
      const silent = await whenEvents(job, "AssignmentRefuted", 2, market);
      expect(silent.map(({ owner }) => owner)).to.have.members(hands.map(({ address }) => address));
      await until("the outputs are handed out", () => isStored(stage(), job), { context: () => market.logs });
      const [result] = await job.gather({ timeouts: { total: 240 } });
      expect(readMixed(result?.output as Uint8Array)).to.equal(mixed(TURNS, 1));
      expect((await eventsOf(job, "AssignmentPaid")).map(({ owner }) => owner)).to.deep.equal([honest.owner]);
      await settleExactly(requester, job);
    });
  },
  { chain: FILLED },
);
