// The numpy engine with checkpoints is the largest program that the machine runs.
import { join } from "node:path";
import { parametersOf } from "@conun/contracts/internal/deploy";
import { con, type Job } from "@conun/sdk";
import type { JobOptions } from "@conun/sdk/internal";
import { buildProgram } from "@conun/sdk/node";
import { hasResumeSeed, isSuspended, leastSegmentSteps, MAX_CHECKPOINT_BYTES, resumable } from "@conun/vm/internal";
import { expect } from "chai";
import { accuseByHand, begun, stranger } from "../lib/dispute/affair.ts";
import { Hand, say } from "../lib/dispute/hand.ts";
import { BOND, endOf, expectWhole, firstGame } from "../lib/dispute/money.ts";
import { aiming, defending } from "../lib/dispute/rival.ts";
import { forProofs, STAKE, WINDOW } from "../lib/dispute/stage.ts";
import { forging } from "../lib/dispute/story.ts";
import { Truth } from "../lib/dispute/truth.ts";
import { when } from "../lib/long-runs.ts";
import { eventsOf } from "../lib/market.ts";
import { describeScenarios } from "../lib/scenario.ts";
import { until } from "../lib/until.ts";
import type { WorkerProcess } from "../lib/worker.ts";

const WEATHER = join(import.meta.dirname, "../../bench/long/programs/weather.py");
const STATE_BYTES = 2 ** 27;
const JOB = {
  resolver: "proofs",
  auditRate: 0,
  budget: con("1"),
  price: { taskFee: con("0.1"), stepPrice: 0n },
  limits: { steps: leastSegmentSteps(STATE_BYTES), memoryBytes: STATE_BYTES, outputBytes: MAX_CHECKPOINT_BYTES },
  bond: BOND,
  batchSize: 1,
  timeouts: { verify: WINDOW },
} as const satisfies JobOptions;
const PATIENCE = { seconds: 900 } as const;
const { answerFloor, gameFloor } = parametersOf.own.gameParameters;

describeScenarios(
  "a resumed numpy segment, with the clocks of a network of one's own",
  con("10000"),
  (stage) => {
    let worker: WorkerProcess;
    let segment: Job;
    /** A step between loading the checkpoint and saving the next one. */
    let middle: number;

    before("the second segment is posted", async function () {
      this.timeout(1_800_000);
      const { market, requester } = stage();
      const program = resumable((await buildProgram(WEATHER)).bytes);
      const job = await requester.map(program, ["1000000"], JOB);
      worker = await market.hire(forProofs("honest"));
      await worker.start();
      await until("the first checkpoint", async () => (await eventsOf(job, "ResultRevealed")).length > 0, PATIENCE);
      worker.signal("SIGSTOP");

      const run = await requester.startLongRun(job, { budget: con("1") });
      const posted = new AbortController();
      const driving = run.drive({ signal: posted.signal }).catch((error) => {
        if (!posted.signal.aborted) throw error;
      });
      const { jobs } = await when(run, "the second segment", (state) => state.jobs.length > 1);
      posted.abort();
      await driving;
      segment = await requester.attach(jobs[1].id);
    });

    it("the requester refutes a forged result by one step", async () => {
      const { market, requester } = stage();
      const truth = await Truth.of(stage(), segment);
      const { region, result, trace } = await truth.task(0);
      expect([hasResumeSeed(region), isSuspended(result)]).to.deep.equal([true, true]);
      middle = Math.floor((await trace.end()).steps / 2);
      const output = result.output.with(0, result.output[0] ^ 1);
      const said = say([await forging(truth, 0, { output }, middle)]);
      const liar = await Hand.hire(market, STAKE);
      const seat = await liar.answer(segment, said);

      const defence = firstGame(requester.client, seat).then((game) =>
        begun(market, requester.client, seat, game).defend(liar, defending(said, 0)),
      );
      const [{ games }] = await Promise.all([segment.verify({ challenge: true }), defence]);
      expect(games.map(({ end }) => [end?.won, end?.ending])).to.deep.equal([[true, "step"]]);
      expect(await liar.stake()).to.equal(STAKE - BOND);
    }).timeout(1_800_000);

    it("a worker defends the right result by one step", async () => {
      const { market, requester } = stage();
      worker.signal("SIGCONT");
      const revealed = await until("its result", async () => (await eventsOf(segment, "ResultRevealed"))[1], PATIENCE);
      const seat = { job: segment, batch: 0n, slot: revealed.slot, turn: Number(revealed.turn) };
      const game = await accuseByHand(market, await stranger(market), seat, 0);
      await game.attack(aiming(middle));
      const { winner, ending } = await endOf(requester.client, game.id);
      expect([worker.owner, worker.operator]).to.include(winner);
      expect(ending).to.equal("step");
      await expectWhole(requester.client, worker.owner, STAKE);
    }).timeout(1_800_000);
  },
  { games: { answerFloor, gameFloor } },
);
