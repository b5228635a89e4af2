import { parametersOf } from "@conun/contracts/internal/deploy";
import { con } from "@conun/sdk";
import { buildProgram } from "@conun/sdk/node";
import { CHUNK_BYTES } from "@conun/vm/internal";
import { expect } from "chai";
import { accuseByHand, stranger } from "../lib/dispute/affair.ts";
import { endOf, expectWhole } from "../lib/dispute/money.ts";
import { aiming } from "../lib/dispute/rival.ts";
import { forProofs, STAKE, WINDOW } from "../lib/dispute/stage.ts";
import { eventsOf } from "../lib/market.ts";
import { describeScenarios } from "../lib/scenario.ts";

/** More than the clock has room for where each takes the seconds in which the code is hashed. */
const REQUESTS = 80;
/** Each request looks at the chain for itself. */
const POLLING_MS = 2000;
const { answerFloor, gameFloor } = parametersOf.own.gameParameters;

describeScenarios(
  "numpy, with the clocks of a network of one's own",
  con("10000"),
  (stage) => {
    it("a worker answers many requests for code and wins a game, all at once", async () => {
      const { market } = stage();
      const requester = await market.requester(con("100"), undefined, POLLING_MS);
      const script = "import numpy\nprint(numpy.linalg.det([[1, 2], [3, float(input())]]).round())";
      const program = await buildProgram(script, { language: "python" });
      const worker = await market.hire(forProofs("honest"));
      await worker.start();
      const job = await requester.map(program, ["4"], { timeouts: { verify: WINDOW } });
      for await (const result of job.results({ final: false, check: false })) {
        expect(result.text()).to.equal("-2.0\n");
        break;
      }
      expect(worker.log).to.contain("fetching the job's engine");

      const [revealed] = await eventsOf(job, "ResultRevealed");
      const seat = { job, batch: 0n, slot: 0, turn: Number(revealed?.turn) };
      const game = await accuseByHand(market, await stranger(market), seat, 0);
      const asked = Array.from({ length: REQUESTS }, (_, n) =>
        job.requestData({ ...seat, kind: "code", index: 1000 * n }),
      );
      const [answers] = await Promise.all([Promise.all(asked), game.attack(aiming(1_000_000))]);
      for (const answer of answers) expect(answer).to.have.property("data").with.length(CHUNK_BYTES);
      const { winner, ending } = await endOf(requester.client, game.id);
      expect([worker.owner, worker.operator]).to.include(winner);
      expect(ending).to.equal("step");
      await expectWhole(requester.client, worker.owner, STAKE);
    }).timeout(1_800_000);
  },
  { games: { answerFloor, gameFloor }, staffed: true },
);
