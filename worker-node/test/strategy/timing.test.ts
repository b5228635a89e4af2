import { expect } from "chai";
import * as fc from "fast-check";
import {
  batchSeconds,
  chooseMode,
  fitsStepLimit,
  judgeTime,
  lookaheadFor,
  mustRelease,
  paceOf,
  secondsLeft,
} from "../../src/strategy/timing.ts";

describe("timing", () => {
  it("runs short batches first and claims long ones first", () => {
    expect(chooseMode(5, 20, [])).to.equal("run-first");
    expect(chooseMode(21, 20, [])).to.equal("claim-first");
    expect(chooseMode(5, 20, ["lost", "lost", "lost"])).to.equal("claim-first");
    expect(chooseMode(5, 20, ["lost", "lost", "won"])).to.equal("run-first");
    expect(chooseMode(5, 20, ["lost", "lost", "lost", ...Array<"won">(9).fill("won")])).to.equal("run-first");
    expect(lookaheadFor("run-first", 15, 1, 4)).to.be.lessThan(lookaheadFor("claim-first", 15, 1, 4));
    expect(lookaheadFor("claim-first", 15, 20, 4), "long tasks never wait").to.equal(0);
  });

  it("claims first what outlasts a turn or is of unknown duration, unless the claim would expire", () => {
    const mode = (taskSeconds: number, isKnown = true, commitTimeout = 300) =>
      paceOf(
        { batchSize: 1, taskCount: 9n, commitTimeout },
        { taskSeconds, isKnown, recent: [] },
        { cores: 8, longSeconds: 4, shortBatchSeconds: 20 },
      ).mode;
    expect([mode(3), mode(5), mode(0.3, false), mode(15, true, 10)]).to.deep.equal([
      ...["run-first", "claim-first"],
      ...["claim-first", "run-first"],
    ]);
  });

  it("claims a batch of unknown duration only if it can be finished at the step limit", () => {
    const fits = (commitTimeout: number, maxTaskSeconds: number, batchSize = 1) =>
      fitsStepLimit(
        { batchSize, commitTimeout, limits: { steps: 2n ** 40n, pages: 1n, outputBytes: 1n } },
        { stepsPerSecond: 3e9, cores: 8, maxTaskSeconds },
      );
    expect([fits(900, 300), fits(500, 300), fits(900, 60), fits(900, 300, 9)]).to.deep.equal([
      true,
      false,
      false,
      false,
    ]);
  });

  it("never claims first what would have to be released at once", async () => {
    await fc.assert(
      fc.property(
        fc.record({
          ahead: fc.integer({ min: 0, max: 500 }),
          seconds: fc.integer({ min: 0, max: 500 }),
          commitTimeout: fc.integer({ min: 2, max: 1000 }),
          now: fc.integer({ min: 0, max: 10_000 }),
        }),
        ({ ahead, seconds, commitTimeout, now }) => {
          const late = judgeTime({
            mode: "claim-first",
            ahead,
            seconds,
            commitTimeout,
            posting: { from: 0, to: 1e9 },
            now,
          });
          if (late !== undefined) return;
          expect(ahead + seconds).to.be.at.most(commitTimeout);
          expect(mustRelease({ left: ahead + seconds, deadline: now + commitTimeout, commitTimeout, now })).to.equal(
            false,
          );
        },
      ),
    );
  });

  it("takes a job that can be claimed for less than a minute, until the last quarter of that", () => {
    const short = {
      mode: "run-first",
      ahead: 0,
      seconds: 1,
      commitTimeout: 300,
      posting: { from: 100, to: 140 },
    } as const;
    expect(judgeTime({ ...short, now: 102 })).to.equal(undefined);
    expect(judgeTime({ ...short, now: 130 })?.reason).to.equal("posting-over");
  });

  it("gives back in time what it cannot finish", () => {
    const at = (now: number) => mustRelease({ left: 30, deadline: 100, commitTimeout: 40, now });
    expect(at(60)).to.equal(false);
    expect(at(66)).to.equal(true);
  });

  it("counts what a long task has already done, but no task that has not begun", () => {
    const machine = { taskSeconds: 200, cores: 1 };
    expect(secondsLeft({ tasks: 1, started: 0, done: 0 }, { ...machine, elapsed: 0 })).to.equal(200);
    expect(secondsLeft({ tasks: 1, started: 1, done: 0 }, { ...machine, elapsed: 150 })).to.equal(50);
    expect(secondsLeft({ tasks: 3, started: 1, done: 0 }, { ...machine, elapsed: 500 })).to.equal(400);
  });

  it("counts whole rounds of the cores", () => {
    expect(batchSeconds(5, 2, 2)).to.equal(6);
    expect(batchSeconds(1, 2, 8)).to.equal(2);
  });
});
